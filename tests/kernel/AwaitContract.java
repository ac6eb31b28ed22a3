package kernel;

import static kernel.Conversation.repeat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The part of the contract that is about waiting: for answers, for each other, and for time to pass. */
interface AwaitContract {
    /**
     * Has a {@link Conversation} with a {@link ContractNode} that has had its {@code init}, then ends, and must not have said
     * more.
     *
     * @return the node's log
     */
    String talk(String conversation);

    // ---- what a node asks others ----

    @Test
    default void whileOneHandlerAwaitsOthersRun() {
        talk("""
            c1 -> n0 {'type':'ask','msg_id':7}
            n0 -> n1 {'type':'add','msg_id':#a,'amount':1}
            c2 -> n0 {'type':'add','msg_id':1,'amount':3}
            n0 -> c2 {'type':'add_ok','in_reply_to':1,'total':3}
            n1 -> n0 {'type':'add_ok','in_reply_to':#a,'total':5}
            n0 -> c1 {'type':'ask_ok','in_reply_to':7,'theirs':5,'ours':3}
            """);
    }

    @Test
    default void eachAnswerFindsWhoAskedForIt() {
        talk(repeat(50, """
            c1 -> n0 {'type':'ask','msg_id':%1$d}
            n0 -> n1 {'type':'add','msg_id':#a%1$d,'amount':1}
            """) + repeat(50, """
                n1 -> n0 {'type':'add_ok','in_reply_to':#a%1$d,'total':%1$d}
                n0 -> c1 {'type':'ask_ok','in_reply_to':%1$d,'theirs':%1$d,'ours':0}
                """));
    }

    @Test
    default void whatNobodyAnswersTimesOutAndALateAnswerIsIgnored() {
        talk("""
            c1 -> n0 {'type':'ask','msg_id':7,'timeout_millis':100}
            n0 -> n1 {'type':'add','msg_id':#a,'amount':1}
            n0 -> c1 {'type':'error','in_reply_to':7,'code':0,'text':'n1 did not reply within 100 ms'} after 100 ms
            n1 -> n0 {'type':'add_ok','in_reply_to':#a,'total':5}
            n1 -> n0 {'type':'add_ok','in_reply_to':#a,'total':6}
            c1 -> n0 {'type':'add','msg_id':8,'amount':1}
            n0 -> c1 {'type':'add_ok','in_reply_to':8,'total':1}
            """);
    }

    @Test
    default void onlyTheFirstAnswerOfWhoWasAskedCounts() {
        var log = talk("""
            c1 -> n0 {'type':'ask','msg_id':7}
            n0 -> n1 {'type':'add','msg_id':#a,'amount':1}
            n2 -> n0 {'type':'add_ok','in_reply_to':#a,'total':666}
            n1 -> n0 {'type':'add_ok','in_reply_to':99,'total':666}
            n1 -> n0 {'type':'add_ok','in_reply_to':'#a','total':666}
            n1 -> n0 {'type':'add_ok','in_reply_to':#a.0,'total':666}
            n1 -> n0 {'type':'add_ok','in_reply_to':null,'total':666}
            n1 -> n0 {'type':'add_ok','in_reply_to':#a,'total':5}
            n1 -> n0 {'type':'add_ok','in_reply_to':#a,'total':6}
            n0 -> c1 {'type':'ask_ok','in_reply_to':7,'theirs':5,'ours':0}
            """);
        assertFalse(log.contains("Exception"), log);
    }

    /** That a peer certainly did not do its part says nothing of what the handler did before. */
    @Test
    default void aPeersDefiniteErrorIsAnIndefiniteOneWhenLetThrough() {
        var definite = List.of(1, 10, 11, 12, 14, 20, 21, 22, 30);
        talk(Stream.concat(definite.stream(), Stream.of(0, 13, 1000, 4711))
                .map(code -> """
                    c1 -> n0 {'type':'ask','msg_id':7}
                    n0 -> n1 {'type':'add','msg_id':#a%1$d,'amount':1}
                    n1 -> n0 {'type':'error','in_reply_to':#a%1$d,'code':%1$d,'text':'no'}
                    n0 -> c1 {'type':'error','in_reply_to':7,'code':%2$d,'text':'n1 replied with error %1$d: no'}
                    """.formatted(code, definite.contains(code) ? 13 : code))
                .collect(Collectors.joining()));
    }

    @Test
    default void anAnswerThatIsNoneIsAnIndefiniteError() {
        talk("""
            c1 -> n0 {'type':'ask','msg_id':1}
            n0 -> n1 {'type':'add','msg_id':#a,'amount':1}
            n1 -> n0 {'type':'sub_ok','in_reply_to':#a}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':13,'text':'n1 sent a malformed reply: expected add_ok, got ...'}
            c1 -> n0 {'type':'ask','msg_id':2}
            n0 -> n1 {'type':'add','msg_id':#b,'amount':1}
            n1 -> n0 {'type':'add_ok','in_reply_to':#b}
            n0 -> c1 {'type':'error','in_reply_to':2,'code':13,'text':'n1 sent a malformed reply: ...'}
            c1 -> n0 {'type':'ask','msg_id':3}
            n0 -> n1 {'type':'add','msg_id':#c,'amount':1}
            n1 -> n0 {'type':'add_ok','in_reply_to':#c,'total':'x'}
            n0 -> c1 {'type':'error','in_reply_to':3,'code':13,'text':'n1 sent a malformed reply: ...'}
            """);
    }

    @Test
    default void whoseAnswerNobodyCouldReadIsNotAsked() {
        talk("""
            c1 -> n0 {'type':'fail','msg_id':1,'how':'indirect'}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':13,'text':'... must implement Request<...> directly...'}
            c1 -> n0 {'type':'fail','msg_id':2,'how':'type'}
            n0 -> c1 {'type':'error','in_reply_to':2,'code':13,'text':'... Typed must rename its field type...'}
            """);
    }

    /** A process looks at all its messages some time after the init. */
    @Test
    default void nobodyNeedsToKnowHowToReadWhatIsOnlyWritten() {
        talk("""
            c1 -> n0 {'type':'add_later','msg_id':1,'millis':600}
            n0 -> c1 {'type':'add_ok','in_reply_to':1,'total':1}
            c1 -> n0 {'type':'indirect','msg_id':2}
            n0 -> c1 {'type':'done','in_reply_to':2}
            """);
    }

    // ---- time ----

    @Test
    default void whoSleepsHoldsUpNobody() {
        talk("""
            c1 -> n0 {'type':'add_later','msg_id':1,'millis':100}
            n0 -> c1 {'type':'add_ok','in_reply_to':1,'total':1} after 100 ms
            c1 -> n0 {'type':'add_later','msg_id':2,'millis':3600000}
            c2 -> n0 {'type':'add','msg_id':1,'amount':5}
            n0 -> c2 {'type':'add_ok','in_reply_to':1,'total':6}
            """);
    }

    @Test
    default void whatIsToRunLaterHoldsUpNobody() {
        talk("""
            c1 -> n0 {'type':'remind','msg_id':1}
            n0 -> c1 {'type':'done','in_reply_to':1}
            n0 -> c1 {'type':'tick'} after 50 ms
            """);
    }

    @Test
    default void anInterruptedHandlerAwaitsLikeAnyOther() {
        talk("""
            c1 -> n0 {'type':'interrupt','msg_id':1}
            n0 -> c1 {'type':'done','in_reply_to':1} after 10 ms
            """);
    }

    @Test
    default void oneHandlerMayWaitForAnother() {
        talk("""
            c1 -> n0 {'type':'wait','msg_id':1}
            c2 -> n0 {'type':'wake'}
            n0 -> c1 {'type':'done','in_reply_to':1}
            """);
    }

    /** Each takes 30 ms and throws; 50 ms later there is the next. */
    @Test
    default void everyWaitsForItsTaskAndGoesOnWhenThatThrew() {
        var log = talk("""
            c1 -> n0 {'type':'start'}
            n0 -> c1 {'type':'tick'} after 50 ms
            n0 -> c1 {'type':'tick'} after 130 ms
            n0 -> c1 {'type':'tick'} after 210 ms
            """);
        assertTrue(log.contains("java.lang.IllegalStateException: a tick too many\n    at "), log);
    }

    /** 11 is definite, but may pass. */
    @Test
    default void retryPausesLongerAfterEachErrorThatMayPass() {
        talk("""
            c1 -> n0 {'type':'persist','msg_id':1}
            n0 -> n1 {'type':'add','msg_id':#a,'amount':1}
            n1 -> n0 {'type':'error','in_reply_to':#a,'code':11,'text':'busy'}
            n0 -> n1 {'type':'add','msg_id':#b,'amount':1} after 25-50 ms
            n1 -> n0 {'type':'error','in_reply_to':#b,'code':13,'text':'broken'}
            n0 -> n1 {'type':'add','msg_id':#c,'amount':1} after 50-100 ms
            n1 -> n0 {'type':'error','in_reply_to':#c,'code':0,'text':'slow'}
            n0 -> n1 {'type':'add','msg_id':#d,'amount':1} after 100-200 ms
            n1 -> n0 {'type':'error','in_reply_to':#d,'code':1000,'text':'odd'}
            n0 -> n1 {'type':'add','msg_id':#e,'amount':1} after 200-400 ms
            n1 -> n0 {'type':'add_ok','in_reply_to':#e,'total':5}
            n0 -> c1 {'type':'add_ok','in_reply_to':1,'total':5}
            """);
    }

    @Test
    default void retryEndsAtADefiniteError() {
        talk(IntStream.of(10, 14, 22, 30).mapToObj("""
            c1 -> n0 {'type':'persist','msg_id':1}
            n0 -> n1 {'type':'add','msg_id':#a%1$d,'amount':1}
            n1 -> n0 {'type':'error','in_reply_to':#a%1$d,'code':%1$d,'text':'no'}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':13,'text':'n1 replied with error %1$d: no'}
            """::formatted).collect(Collectors.joining()));
    }

    /** After 5 s a client has gone; a node waits for its answer however long that takes. */
    @Test
    default void aClientIsAnsweredOnlyWhileItWaits() {
        var log = talk("""
            c1 -> n0 {'type':'add_later','msg_id':1,'millis':4910}
            n1 -> n0 {'type':'add_later','msg_id':1,'millis':4950}
            n0 -> n1 {'type':'add_ok','in_reply_to':1,'total':2} after 4950 ms
            """);
        assertTrue(log.contains("dropped the reply to c1's add_later"), log);
    }
}
