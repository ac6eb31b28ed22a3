package bench.checker;

import java.util.List;

/**
 * The consistency models that a history leaves possible.
 *
 * @param ruledOut the weakest that cannot hold, and with which all stronger ones are out
 * @param possible the strongest that nothing seen rules out, and nothing undecided might
 */
public record Models(List<String> ruledOut, List<String> possible) {
    public String inWords() {
        if (possible.isEmpty()) return "violates even " + String.join(", ", ruledOut);
        var left = String.join(", ", possible);
        return ruledOut.isEmpty()
                ? "consistent with " + left
                : "violates " + String.join(", ", ruledOut) + "; consistent with " + left;
    }
}
