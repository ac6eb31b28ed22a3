package score.plot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pictures' style sheet. GitHub shows each picture by itself, so each has a copy. */
public record PictureStyle(String css) {
    /** The colours that the book shares with the report and {@code play}. */
    public static final String PALETTE = "shared/bench/report/html/page/palette.css";

    private static final Pattern END = Pattern.compile("(<style>[^<]*</style>\\s*)?</svg>\\s*$");

    /** @param root the course's top folder */
    public static PictureStyle read(Path root) throws IOException {
        String pictures = Files.readString(root.resolve("docs/theme/pictures.css"));
        String palette = Files.readString(root.resolve(PALETTE)).strip();
        return new PictureStyle(pictures.replace("/* {{" + PALETTE + "}} */", palette));
    }

    /** Returns the picture with this style sheet in place of any earlier one. */
    public String embedIn(String svg) {
        return END.matcher(svg).replaceFirst(Matcher.quoteReplacement("<style>\n" + css + "</style>\n</svg>\n"));
    }
}
