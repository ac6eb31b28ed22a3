package broker.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.Roster;
import broker.kafka.ConsumerGroup.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group's timeouts, on a clock that the test moves. Sessions last 10 s, and a rebalance at most 30 s. */
class ConsumerGroupTest {
    private static final Roster.Client CLIENT = new Roster.Client("c", "/h");

    private final AtomicLong nanos = new AtomicLong();
    private final List<Roster> saved = new ArrayList<>();
    private ConsumerGroup group = new ConsumerGroup(Roster.empty(0), saved::add, nanos::get);

    @Test
    void aSilentMemberIsRemovedAndCannotCommit() {
        Caller silent = settle(join(null));
        var newcomer = join(null);
        pass(10);
        assertFalse(newcomer.isDone());
        pass(1);
        assertEquals(2, settle(newcomer).generation());
        assertError(Errors.UNKNOWN_MEMBER_ID, () -> group.checkCommit(silent));
    }

    @Test
    void heartbeatsCannotHoldUpARebalanceForever() {
        Caller stuck = settle(join(null));
        var newcomer = join(null);
        for (int i = 0; i < 6; i++) {
            pass(5);
            assertError(Errors.REBALANCE_IN_PROGRESS, () -> group.heartbeat(stuck));
        }
        pass(1);
        Caller remaining = settle(newcomer);
        pass(10);
        group.checkCommit(remaining);
        assertEquals(1, group.size());
    }

    @Test
    void aLeaderThatDiesBeforeAssigningCausesAnotherRebalance() {
        Caller leader = settle(join(null));
        var follower = join(null);
        group.join(leader.memberId(), request(null), CLIENT);
        var assignment = group.sync(new Caller(follower.resultNow().memberId(), null, 2), Map.of());
        pass(11);
        assertEquals(Errors.REBALANCE_IN_PROGRESS, Errors.forException(assignment.exceptionNow()));
        pass(10);
        assertEquals(1, group.size(), "the follower has a whole session to join again");
    }

    @Test
    void aConsumerWithTheSameInstanceIdFencesItsPredecessor() {
        String predecessor = settle(join("host-1")).memberId();
        settle(join("host-1"));
        assertError(Errors.FENCED_INSTANCE_ID, () -> group.heartbeat(new Caller(predecessor, "host-1", 1)));
    }

    @Test
    void anUnusedInvitationExpires() {
        group.invite(request(null));
        pass(11);
        assertEquals(0, group.size());
    }

    @Test
    void theNextCoordinatorLetsAMemberGoOnAndKeepsANewcomerWaitingForIt() {
        Caller reader = settle(join(null));
        pass(9);
        failOver();
        pass(9);

        group.heartbeat(reader);
        group.checkCommit(reader);
        assertArrayEquals(new byte[] {1}, group.sync(reader, Map.of()).resultNow());
        var newcomer = join(null);
        assertFalse(newcomer.isDone());
        group.join(reader.memberId(), request(null), CLIENT);
        assertEquals(2, newcomer.resultNow().generationId());
    }

    @ParameterizedTest
    @CsvSource({"4096, STABLE", "4097, PREPARING_REBALANCE"})
    void aLargeAssignmentCostsARebalanceAfterAFailoverButNoCommit(int bytes, GroupState expected) {
        var reader = new Caller(join(null).resultNow().memberId(), null, 1);
        group.sync(reader, Map.of(reader.memberId(), new byte[bytes]));
        failOver();

        assertEquals(expected, group.describe().state());
        group.checkCommit(reader);
    }

    @Test
    void aMemberThatNeverFindsTheNextCoordinatorLeavesAnEmptyRoster() {
        settle(join(null));
        failOver();
        pass(11);

        assertEquals(List.of(), saved.getLast().members());
        assertTrue(group.isVacant());
    }

    @Test
    void noMemberLearnsOfAGenerationThatWasNotSaved() {
        ConsumerGroup.Store withoutMajority = _ -> {
            throw new BrokerException(Kind.OUTCOME_UNKNOWN, "no majority");
        };
        group = new ConsumerGroup(Roster.empty(0), withoutMajority, nanos::get);

        assertEquals(Errors.NOT_COORDINATOR, Errors.forException(join(null).exceptionNow()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1_800_000, 1_800_001})
    void aRebalanceLastsAtMostHalfAnHour(int asked) {
        assertEquals(
                1_800_000,
                new GroupMember("m", request(null).setRebalanceTimeoutMs(asked), CLIENT).rebalanceTimeoutMillis());
    }

    private void failOver() {
        group = new ConsumerGroup(saved.getLast(), saved::add, nanos::get);
    }

    private CompletableFuture<JoinGroupResponseData> join(String instanceId) {
        return group.join(group.invite(request(instanceId)), request(instanceId), CLIENT);
    }

    private Caller settle(CompletableFuture<JoinGroupResponseData> joined) {
        var caller = new Caller(
                joined.resultNow().memberId(), null, joined.resultNow().generationId());
        byte[] share = {1};
        assertArrayEquals(
                share, group.sync(caller, Map.of(caller.memberId(), share)).resultNow());
        return caller;
    }

    private void pass(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        group.advance();
    }

    private static JoinGroupRequestData request(String instanceId) {
        var request = new JoinGroupRequestData()
                .setGroupInstanceId(instanceId)
                .setSessionTimeoutMs(10_000)
                .setRebalanceTimeoutMs(30_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        return request;
    }

    private static void assertError(Errors expected, Executable request) {
        assertEquals(expected, Errors.forException(assertThrows(ApiException.class, request)));
    }
}
