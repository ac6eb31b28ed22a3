package kernel;

import static kernel.Conversation.repeat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract in the javadoc of {@link node.Node}, for whichever driver a node runs on. */
abstract class NodeContract implements AwaitContract {
    static final String INIT = """
        c0 -> n0 {'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0','n1','n2']}
        n0 -> c0 {'type':'init_ok','in_reply_to':1}
        """;

    /**
     * Has a {@link Conversation} with a {@link ContractNode}, which then ends and must not have said more.
     *
     * @return the node's log
     */
    abstract String talkFromTheStart(String conversation);

    @Override
    public final String talk(String conversation) {
        return talkFromTheStart(INIT + conversation);
    }

    // ---- init ----

    @Test
    void nothingIsDoneBeforeTheInit() {
        talkFromTheStart("""
            c1 -> n0 {'type':'add','msg_id':7,'amount':3}
            n0 -> c1 {'type':'error','in_reply_to':7,'code':11,'text':'not initialised yet'}
            c0 -> n0 {'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0']}
            n0 -> c0 {'type':'init_ok','in_reply_to':1}
            c1 -> n0 {'type':'add','msg_id':8,'amount':3}
            n0 -> c1 {'type':'add_ok','in_reply_to':8,'total':3}
            """);
    }

    @Test
    void anInitThatIsRefusedLeavesNoTrace() {
        talkFromTheStart("""
            c0 -> n0 {'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0',null]}
            n0 -> c0 {'type':'error','in_reply_to':1,'code':12,'text':'node_ids.1 is null in {...}'}
            c0 -> n0 {'type':'init','msg_id':2,'node_id':'n0','node_ids':['n0']}
            n0 -> c0 {'type':'init_ok','in_reply_to':2}
            """);
    }

    @Test
    void initTellsTheNodeWhoItIsBeforeAnythingElse() {
        talkFromTheStart("""
            c0 -> n0 {'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0','n1','n2']}
            c1 -> n0 {'type':'tell','what':'news'}
            c1 -> n0 {'type':'recall','msg_id':1}
            n0 -> c0 {'type':'init_ok','in_reply_to':1}
            n0 -> c1 {'type':'recall_ok','in_reply_to':1,'events':['n0 of [n0, n1, n2], beside [n1, n2]','c1 tells news']}
            """);
    }

    @Test
    void theSameInitAgainIsConfirmedAndAnotherRefused() {
        talk("""
            c1 -> n0 {'type':'init','msg_id':5,'node_id':'n0','node_ids':['n0','n1','n2']}
            n0 -> c1 {'type':'init_ok','in_reply_to':5}
            c1 -> n0 {'type':'init','msg_id':6,'node_id':'n1','node_ids':['n0','n1','n2']}
            n0 -> c1 {'type':'error','in_reply_to':6,'code':22,'text':'already initialised as n0 of [n0, n1, n2]'}
            c1 -> n0 {'type':'recall','msg_id':7}
            n0 -> c1 {'type':'recall_ok','in_reply_to':7,'events':['n0 of [n0, n1, n2], beside [n1, n2]']}
            """);
    }

    // ---- messages ----

    @Test
    void aRequestIsAnsweredOnceToWhoAskedForAnAnswer() {
        talk("""
            c1 -> n0 {'type':'add','msg_id':9,'amount':3}
            n0 -> c1 {'type':'add_ok','in_reply_to':9,'total':3}
            c1 -> n0 {'type':'add','amount':3}
            c2 -> n0 {'type':'add','msg_id':9,'amount':3}
            n0 -> c2 {'type':'add_ok','in_reply_to':9,'total':9}
            """);
    }

    @Test
    void aNoticeIsNotAnsweredEvenWhereAnAnswerIsAskedFor() {
        talk("""
            n1 -> n0 {'type':'tell','msg_id':4,'what':'news'}
            c1 -> n0 {'type':'recall','msg_id':5}
            n0 -> c1 {'type':'recall_ok','in_reply_to':5,'events':[...,'n1 tells news']}
            """);
    }

    @Test
    void messagesAreHandledInTheOrderTheyArrive() {
        var told = IntStream.rangeClosed(1, 20).mapToObj(i -> ",'c1 tells " + i + "'");
        talk(repeat(20, "c1 -> n0 {'type':'tell','what':'%d'}\n") + """
            c1 -> n0 {'type':'recall','msg_id':1}
            n0 -> c1 {'type':'recall_ok','in_reply_to':1,'events':[...%s]}
            """.formatted(told.collect(Collectors.joining())));
    }

    /** Each takes a total, lets go of its processor, and leaves a greater one. */
    @Test
    void oneHandlerRunsAtATime() {
        talk(repeat(50, """
            c1 -> n0 {'type':'add_later','msg_id':%1$d,'millis':1}
            c1 -> n0 {'type':'add','msg_id':%1$d,'amount':1}
            """) + repeat(100, """
                n0 -> c1 {'type':'add_ok','in_reply_to':...,'total':%d}
                """));
    }

    @Test
    void fieldsMayBeUnknownAndOptionalOnesMissing() {
        talk("""
            c1 -> n0 {'type':'add','msg_id':1,'amount':2,'amounts':[1],'Amount':7}
            n0 -> c1 {'type':'add_ok','in_reply_to':1,'total':2}
            c1 -> n0 {'type':'tell'}
            c1 -> n0 {'type':'tell','what':'hello'}
            c1 -> n0 {'type':'recall','msg_id':2}
            n0 -> c1 {'type':'recall_ok','in_reply_to':2,'events':[...,'c1 tells nothing','c1 tells hello']}
            """);
    }

    // ---- any JSON ----

    @Test
    void anyJsonComesBackAsItWent() {
        var values = Stream.of(
                "12345678901234567890123456789012345678901234567890",
                "-9007199254740993",
                "0.1",
                "1.10",
                "-0.1000",
                "1E+400",
                "[[1,[2,[]]],{},[[],null]]",
                "null",
                "true",
                "'\\uD83D\\uDE80'",
                "'\\uD800'",
                "'\\u00E9\\u4E2D'",
                "'\\u0000\\n\\'\\\\'",
                "{'b':1,'a':2,'\\u00FC':3}");
        talk(values.map("""
            c1 -> n0 {'type':'echo','msg_id':1,'value':%1$s}
            n0 -> c1 {'type':'echo_ok','in_reply_to':1,'value':%1$s}
            """::formatted).collect(Collectors.joining()) + """
            c1 -> n0 {'type':'echo','msg_id':2,'value':{'ü':['🚀',1e400]}}
            n0 -> c1 {'type':'echo_ok','in_reply_to':2,'value':{'\\u00FC':['\\uD83D\\uDE80',1E+400]}}
            """);
    }

    @Test
    void aMessageMayHave10Megabytes() {
        talk("""
            c1 -> n0 {'type':'echo','msg_id':1,'value':'%1$s'}
            n0 -> c1 {'type':'echo_ok','in_reply_to':1,'value':'%1$s'}
            """.formatted("x".repeat(10_000_000)));
    }

    /** JSON may have 500 levels, of which a message and its body are two; nodes pass on what clients sent with some more. */
    @Test
    void clientsMayNest400LevelsAndNodesAllThatJsonMayHave() {
        talk("""
            c1 -> n0 {'type':'echo','msg_id':1,'value':%1$s}
            n0 -> c1 {'type':'echo_ok','in_reply_to':1,'value':%1$s}
            c1 -> n0 {'type':'echo','msg_id':2,'value':[%1$s]}
            n0 -> c1 {'type':'error','in_reply_to':2,'code':12,'text':'nested more than 400 levels deep'}
            n1 -> n0 {'type':'echo','msg_id':3,'value':%2$s}
            n0 -> n1 {'type':'echo_ok','in_reply_to':3,'value':%2$s}
            """.formatted(nested(399), nested(498)));
    }

    /** A number may have 10,000 characters, and a node may write it with some more than the client did. */
    @Test
    void clientsMaySendNumbersThatNodesCanPassOn() {
        talk("""
            c1 -> n0 {'type':'echo','msg_id':1,'value':%1$se5}
            n0 -> c1 {'type':'echo_ok','in_reply_to':1,'value':%2$s}
            n1 -> n0 {'type':'echo','msg_id':2,'value':%2$s}
            n0 -> n1 {'type':'echo_ok','in_reply_to':2,'value':%2$s}
            c1 -> n0 {'type':'echo','msg_id':3,'value':[%1$s1e5]}
            n0 -> c1 {'type':'error','in_reply_to':3,'code':12,'text':'a number has more than 9900 digits'}
            """.formatted("1".repeat(9_900), "1." + "1".repeat(9_899) + "E+9904"));
    }

    static String nested(int levels) {
        return "[".repeat(levels) + "]".repeat(levels);
    }

    // ---- errors ----

    @Test
    void anUnknownTypeIsError10() {
        talk("""
            c1 -> n0 {'type':'dance','msg_id':1}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':10,'text':'no handler for type \\'dance\\''}
            c1 -> n0 {'type':'Add','msg_id':2,'amount':1}
            n0 -> c1 {'type':'error','in_reply_to':2,'code':10,'text':'no handler for type \\'Add\\''}
            c1 -> n0 {'type':5,'msg_id':3}
            n0 -> c1 {'type':'error','in_reply_to':3,'code':10,'text':...}
            c1 -> n0 {'msg_id':4}
            n0 -> c1 {'type':'error','in_reply_to':4,'code':10,'text':...}
            """);
    }

    @Test
    void aBodyThatDoesNotFitIsError12() {
        var misfits = Stream.of("'x'", "'3'", "1.5", "[1]", "true");
        talk("""
            c1 -> n0 {'type':'add','msg_id':1}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':12,'text':'amount is missing in {\\'type\\':\\'add\\'}'}
            """ + misfits.map("""
                c1 -> n0 {'type':'add','msg_id':2,'amount':%s}
                n0 -> c1 {'type':'error','in_reply_to':2,'code':12,'text':'amount is not an integer in {...}'}
                """::formatted).collect(Collectors.joining()) + """
            c1 -> n0 {'type':'add','msg_id':2,'amount':3000000000}
            n0 -> c1 {'type':'error','in_reply_to':2,'code':12,'text':...}
            c1 -> n0 {'type':'add','msg_id':3,'amount':null}
            n0 -> c1 {'type':'error','in_reply_to':3,'code':12,'text':'Add.amount is null (...<Integer>) in {...}'}
            c1 -> n0 {'type':'add','msg_id':4,'amount':1}
            n0 -> c1 {'type':'add_ok','in_reply_to':4,'total':1}
            """);
    }

    @Test
    void anErrorOfTheHandlersOwnIsTheAnswer() {
        var log = talk("""
            c1 -> n0 {'type':'fail','msg_id':1,'how':'abort'}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':14,'text':'not now'}
            """);
        assertFalse(log.contains("not now"), log);
    }

    @Test
    void aHandlerThatThrowsIsError13AndTheNodeLivesOn() {
        var log = talk("""
            c1 -> n0 {'type':'fail','msg_id':1,'how':'exception'}
            n0 -> c1 {'type':'error','in_reply_to':1,'code':13,'text':'java.lang.IllegalStateException: broken'}
            c1 -> n0 {'type':'fail','msg_id':3,'how':'overflow'}
            n0 -> c1 {'type':'error','in_reply_to':3,'code':13,'text':'java.lang.StackOverflowError'}
            c1 -> n0 {'type':'fail','msg_id':4,'how':'initialiser'}
            n0 -> c1 {'type':'error','in_reply_to':4,'code':13,'text':'a static initialiser threw ...'}
            c1 -> n0 {'type':'fail','msg_id':5,'how':'initialiser'}
            n0 -> c1 {'type':'error','in_reply_to':5,'code':13,'text':'java.lang.NoClassDefFoundError: ...'}
            c1 -> n0 {'type':'fail','msg_id':6,'how':'circle'}
            n0 -> c1 {'type':'error','in_reply_to':6,'code':13,'text':'java.lang.IllegalStateException: and round'}
            c1 -> n0 {'type':'add','msg_id':7,'amount':1}
            n0 -> c1 {'type':'add_ok','in_reply_to':7,'total':1}
            """);
        var thrown = "java.lang.IllegalStateException: broken";
        assertTrue(log.contains(thrown + "\n    at kernel.ContractNode.fail(ContractNode.java:"), thrown);
        assertTrue(log.contains("java.lang.StackOverflowError\n    at "), "the overflow's trace");
    }

    @Test
    void aRequestWhoseNumberIsNoneIsLogged() {
        var log = talk("""
            c1 -> n0 {'type':'add','msg_id':'x','amount':1}
            c1 -> n0 {'type':'add','msg_id':2,'amount':1}
            n0 -> c1 {'type':'add_ok','in_reply_to':2,'total':2}
            """);
        assertTrue(log.contains("msg_id is not a 64-bit integer: \"x\""), log);
    }
}
