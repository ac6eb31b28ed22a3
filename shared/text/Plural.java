package text;

/** Makes an English noun agree with a number. */
public final class Plural {
    private Plural() {}

    /** Returns {@code 1 read} or {@code 2 reads}. */
    public static String count(long count, String noun) {
        return count + " " + noun(count, noun);
    }

    /** Returns {@code noun}, in the plural unless {@code count} is 1. Two names of operations have no plural. */
    public static String noun(double count, String noun) {
        if (count == 1 || noun.equals("cas") || noun.endsWith("_offsets")) {
            return noun;
        }
        if (noun.matches(".*[^aeiou]y")) {
            return noun.substring(0, noun.length() - 1) + "ies";
        }
        return noun + (noun.matches(".*(s|sh|o)") ? "es" : "s");
    }
}
