package puzzles;

import java.util.Optional;
import node.Message;

/**
 * A request that a client has made, and its reply so far.
 *
 * @param request as on its button, such as "send k1 10"
 */
record Exchange(Setup.Caller caller, String request, boolean isWaiting, Optional<Message> reply) {
    /** Returns the request's word at this index. Its name is word 0. */
    String word(int index) {
        return request.split(" ")[index];
    }

    String describe(Wording wording) {
        String outcome = reply.map(wording::describe).orElse(isWaiting ? "waiting" : "no reply");
        return caller.fullName() + ": " + request + " ⇒ " + outcome;
    }
}
