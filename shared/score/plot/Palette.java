package score.plot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each design a colour, a stroke and a shape of dot. The stroke and the shape serve readers who cannot tell the
 * colours apart. The plots of a page are drawn separately, so the page paints them all again with one palette.
 */
public final class Palette {
    /** Stands for the design of a line that belongs to none, such as a limit. It is grey, and has no dots. */
    static final String NO_DESIGN = "";

    /** The theme's {@code pictures.css} has the colours. With one more than strokes, 42 designs look different. */
    private static final int COLOURS = 7;

    /** @param shape a path relative to the dot's centre */
    private record Stroke(String dashes, String shape) {}

    private static final List<Stroke> STROKES = List.of(
            new Stroke("none", "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0z"),
            new Stroke(".55em .45em", "m-2.7-2.7h5.4v5.4h-5.4z"),
            new Stroke(".2em .3em", "m0-3.6l3.8 6.6h-7.6z"),
            new Stroke(".8em .35em .2em .35em", "m0-4l4 4-4 4-4-4z"),
            new Stroke("1.2em 1em", "m0 3.6l3.8-6.6h-7.6z"),
            new Stroke(".35em .5em", "m-1.3-4h2.6v2.7h2.7v2.6h-2.7v2.7h-2.6v-2.7h-2.7v-2.6h2.7z"));

    /** The attributes of {@link #attributes}, and for a dot the path that follows them. */
    private static final Pattern PAINTED =
            Pattern.compile("data-design=\"([^\"<>]+)\" style=\"[^\"]*\"(?:( d=\"M[^m\"]*)[^\"]*\")?");

    private final Map<String, Integer> places = new HashMap<>();

    /** Returns the attributes that mark an element for {@link #paint}. */
    static String attributes(String design) {
        return "data-design=\"" + Svg.escaped(design).replace("\"", "&quot;") + "\" style=\"\"";
    }

    /** Returns the plot in this palette. A design that the palette has seen before looks as it did then. */
    public String paint(String svg) {
        return PAINTED.matcher(svg).replaceAll(element -> Matcher.quoteReplacement(painted(element)));
    }

    private String painted(MatchResult element) {
        String design = element.group(1);
        places.putIfAbsent(design, places.size());
        int place = places.get(design);
        Stroke stroke = STROKES.get(place % STROKES.size());
        String path = element.group(2) == null ? "" : element.group(2) + stroke.shape + "\"";
        return "data-design=\"" + design + "\" style=\"color:var(--design-" + place % COLOURS + ");--dashes:"
                + stroke.dashes + "\"" + path;
    }
}
