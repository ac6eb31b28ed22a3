package site;

/** Words in a picture, where there is little room for them. */
final class Label {
    private static final int SHORTEST_PIECE = 8;

    private Label() {}

    /** A change of a node's memory: of a record its first fields, and where room is short only what is new. */
    static String change(String what, int widest) {
        var plain = what.replaceAll("\"(\\w+)\":", "$1:");
        return cut(plain.length() <= widest ? plain : plain.replaceFirst(": .+ → ", " becomes "), widest);
    }

    /** Drops whole fields from the end where it can. A long last word keeps its end, in which ids differ. */
    static String cut(String words, int widest) {
        if (words.length() <= widest) return words;
        int comma = words.lastIndexOf(',', widest - 2);
        if (comma >= widest / 2) {
            return words.substring(0, comma + 1) + "…";
        }
        int last = words.lastIndexOf(' ') + 1;
        int room = widest - 1 - last;
        int end = room < SHORTEST_PIECE || words.startsWith("{", last) ? 0 : room / 2;
        return words.substring(0, widest - 1 - end) + "…" + words.substring(words.length() - end);
    }
}
