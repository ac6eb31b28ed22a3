package score.plot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pictures' style sheet. GitHub shows each picture by itself, so each has a copy. */
public record PictureStyle(String css) {
    private static final Pattern END = Pattern.compile("(<style>[^<]*</style>\\s*)?</svg>\\s*$");

    /** @param root the course's top folder */
    public static PictureStyle read(Path root) throws IOException {
        return new PictureStyle(Files.readString(root.resolve("docs/theme/pictures.css")));
    }

    /** Returns the picture with this style sheet in place of any earlier one. */
    public String embedIn(String svg) {
        return END.matcher(svg).replaceFirst(Matcher.quoteReplacement("<style>\n" + css + "</style>\n</svg>\n"));
    }
}
