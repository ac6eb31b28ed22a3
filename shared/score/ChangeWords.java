package score;

import java.math.BigDecimal;
import java.math.MathContext;

/** Words the change between two values of a figure, so that it needs no sign: "57 % fewer", or "19 % slower". */
public final class ChangeWords {
    /** From this ratio on, a factor is easier to read than a percentage. */
    private static final int MIN_FACTOR = 2;

    private static final MathContext TWO_DIGITS = new MathContext(2);

    private ChangeWords() {}

    public static String of(Figure figure, double before, double after) {
        if (before == 0) {
            return "was 0";
        }
        if (after == 0) {
            return "none left";
        }
        if (after >= MIN_FACTOR * before) {
            BigDecimal factor = new BigDecimal(after / before, TWO_DIGITS).stripTrailingZeros();
            String times = factor.equals(BigDecimal.TWO) ? "twice" : factor.toPlainString() + " times";
            return times + (figure.isTime() ? " as long" : " as many");
        }
        String percent = Change.percent(before, after).replaceFirst("^[+-]", "") + " % ";
        if (figure.isTime()) {
            return percent + (after > before ? "slower" : "faster");
        }
        return percent + (after > before ? "more" : "fewer");
    }
}
