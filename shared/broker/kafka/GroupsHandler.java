package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerStatus;
import broker.api.PartitionId;
import broker.api.Roster;
import broker.kafka.ConsumerGroup.Description;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsRequest;

/** Lists, describes and deletes consumer groups for an administrator. */
final class GroupsHandler {
    /** Earlier versions describe an unknown group as dead, without an error. */
    private static final short FIRST_VERSION_WITH_NOT_FOUND = 6;

    private static final String GROUP_TYPE = "classic";
    private static final String CONSUMER_PROTOCOL = "consumer";

    private final BrokerCore core;
    private final GroupCoordinator coordinator;

    GroupsHandler(BrokerCore core, GroupCoordinator coordinator) {
        this.core = core;
        this.coordinator = coordinator;
    }

    /** A client asks every broker, and each lists the groups that it coordinates. */
    ListGroupsResponseData list(ListGroupsRequestData request) {
        var reply = new ListGroupsResponseData();
        BrokerStatus status = core.status();
        if (!status.controller().equals(Optional.of(status.self().nodeId()))) {
            return reply;
        }
        coordinator.describeAll().forEach((id, group) -> {
            String state = group.state().toString();
            if (passes(request.statesFilter(), state) && passes(request.typesFilter(), GROUP_TYPE)) {
                reply.groups()
                        .add(new ListedGroup()
                                .setGroupId(id)
                                .setProtocolType(group.roster().protocolType())
                                .setGroupState(state)
                                .setGroupType(GROUP_TYPE));
            }
        });
        return reply;
    }

    private static boolean passes(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }

    DescribeGroupsResponseData describe(DescribeGroupsRequest request) {
        var reply = new DescribeGroupsResponseData();
        for (String id : new LinkedHashSet<>(request.data().groups())) {
            DescribedGroup group = describe(id, request.version());
            if (request.data().includeAuthorizedOperations()) {
                group.setAuthorizedOperations(Operations.ON_GROUP);
            }
            reply.groups().add(group);
        }
        return reply;
    }

    private DescribedGroup describe(String id, short version) {
        var reply = new DescribedGroup().setGroupId(id);
        try {
            Description group = coordinator.describe(id);
            Roster roster = group.roster();
            reply.setGroupState(group.state().toString())
                    .setProtocolType(roster.protocolType())
                    .setProtocolData(roster.assignor())
                    .setMembers(roster.members().stream()
                            .map(GroupsHandler::describe)
                            .toList());
        } catch (GroupIdNotFoundException e) {
            reply.setGroupState(GroupState.DEAD.toString());
            if (version >= FIRST_VERSION_WITH_NOT_FOUND) {
                reply.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage(e.getMessage());
            }
        } catch (ApiException e) {
            reply.setErrorCode(Errors.forException(e).code());
        }
        return reply;
    }

    private static DescribedGroupMember describe(Roster.Member member) {
        return new DescribedGroupMember()
                .setMemberId(member.id())
                .setGroupInstanceId(member.instanceId())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setMemberMetadata(member.subscription())
                .setMemberAssignment(member.assignment());
    }

    DeleteGroupsResponseData delete(DeleteGroupsRequestData request) {
        var reply = new DeleteGroupsResponseData();
        for (String id : new LinkedHashSet<>(request.groupsNames())) {
            var result = new DeletableGroupResult().setGroupId(id);
            try {
                coordinator.delete(id);
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code());
            }
            reply.results().add(result);
        }
        return reply;
    }

    OffsetDeleteResponseData deleteOffsets(OffsetDeleteRequestData request) {
        var reply = new OffsetDeleteResponseData();
        coordinator.deleteOffsets(request.groupId(), roster -> chooseOffsets(request, roster, reply));
        return reply;
    }

    /** Returns the partitions whose offsets may be deleted, and adds each partition's result to the reply. */
    private Set<PartitionId> chooseOffsets(
            OffsetDeleteRequestData request, Roster roster, OffsetDeleteResponseData reply) {
        if (!roster.members().isEmpty() && !roster.protocolType().equals(CONSUMER_PROTOCOL)) {
            throw Errors.NON_EMPTY_GROUP.exception();
        }
        List<PartitionId> existing = core.status().partitions().stream()
                .map(BrokerStatus.Partition::id)
                .toList();
        var chosen = new HashSet<PartitionId>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            var results = new OffsetDeleteResponseTopic().setName(topic.name());
            reply.topics().add(results);
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                var id = new PartitionId(topic.name(), partition.partitionIndex());
                var result = new OffsetDeleteResponsePartition().setPartitionIndex(id.partition());
                results.partitions().add(result);
                if (!existing.contains(id)) {
                    result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else if (roster.members().stream().anyMatch(member -> mayRead(member, id.topic()))) {
                    result.setErrorCode(Errors.GROUP_SUBSCRIBED_TO_TOPIC.code());
                } else {
                    chosen.add(id);
                }
            }
        }
        return chosen;
    }

    /** A subscription is a version number and then, in every version, the list of topics. */
    private static boolean mayRead(Roster.Member member, String topic) {
        try {
            var input = new BoundedReader(ByteBuffer.wrap(member.subscription()).position(Short.BYTES));
            return new ConsumerProtocolSubscription(input, (short) 0).topics().contains(topic);
        } catch (RuntimeException rebalancingOrMalformed) {
            return true;
        }
    }
}
