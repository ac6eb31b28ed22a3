package broker.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import broker.api.GroupStore;
import broker.api.Roster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.junit.jupiter.api.Test;

class GroupCoordinatorTest {
    private Runnable duringWrite = () -> {};

    private final InvocationHandler store = (_, method, _) -> switch (method.getName()) {
        case "controllerTerm" -> OptionalLong.of(1);
        case "roster" -> Optional.empty();
        default -> {
            duringWrite.run();
            yield null;
        }
    };

    private final GroupCoordinator coordinator = new GroupCoordinator(
            (GroupStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {GroupStore.class}, store),
            () -> 0);

    @Test
    void aHeartbeatDoesNotWaitForAnotherGroupsWrite() throws InterruptedException {
        var heartbeat = new HeartbeatRequestData()
                .setGroupId("healthy")
                .setMemberId(join("healthy", "static").memberId())
                .setGenerationId(1);
        var errors = new ArrayList<Short>();
        duringWrite = () -> errors.add(CompletableFuture.supplyAsync(() -> coordinator.heartbeat(heartbeat))
                .join()
                .errorCode());

        join("other", "static");

        assertEquals(List.of(Errors.NONE.code()), errors);
    }

    @Test
    void aStaticMemberCanRejoinAFullGroup() throws InterruptedException {
        join("full", "static");
        for (int member = 1; member < Limits.MAX_MEMBERS_PER_GROUP; member++) {
            join("full", null);
        }
        assertThrows(GroupMaxSizeReachedException.class, () -> join("full", "another"));
        assertEquals(2, join("full", "static").generationId());
    }

    @Test
    void anAdminRequestThatHasChangedSomethingIsNotSentAgain() {
        var reported = new ArrayList<Errors>();
        for (List<Errors> results :
                List.of(List.of(Errors.NOT_CONTROLLER), List.of(Errors.NOT_CONTROLLER, Errors.NONE))) {
            ErrorCodes.attemptEach(results, ApiError::new, (_, error) -> reported.add(error.error()));
        }
        assertEquals(List.of(Errors.NOT_CONTROLLER, Errors.REQUEST_TIMED_OUT, Errors.NONE), reported);
    }

    private JoinGroupResponseData join(String group, String instanceId) throws InterruptedException {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setGroupInstanceId(instanceId)
                .setSessionTimeoutMs(10_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        return coordinator.join(new JoinGroupRequest(request, (short) 5), new Roster.Client("c", "/h"));
    }
}
