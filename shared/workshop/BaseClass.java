package workshop;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import workshop.JavaText.Type;

/**
 * The class that a starter's node extends, where that is the previous stage's solution in the same file. The learner's
 * own code can take its place, and the rest of the starter stays.
 */
record BaseClass(JavaText starter, String name) {
    /** Returns nothing if {@code nodeClass} extends a class from outside the file, such as {@code Node}. */
    static Optional<BaseClass> of(JavaText starter, String nodeClass) {
        var declaration =
                Pattern.compile("\\bclass " + nodeClass + " extends (\\w+)").matcher(starter.text());
        if (!declaration.find()) {
            return Optional.empty();
        }
        return starter.topLevelType(declaration.group(1)).map(type -> new BaseClass(starter, type.name()));
    }

    /** Returns {@code code}, with the starter's imports and those of the starter's types that it does not declare. */
    String replacedBy(JavaText code) {
        var kept = new StringBuilder();
        List<Type> types = starter.topLevelTypes();
        for (int i = 0; i < types.size(); i++) {
            Type type = types.get(i);
            int end = i + 1 < types.size()
                    ? types.get(i + 1).javadocStart()
                    : starter.text().length();
            if (code.topLevelType(type.name()).isEmpty()) {
                kept.append(starter.text().substring(type.javadocStart(), end).strip())
                        .append("\n\n");
            }
        }
        int firstType = code.topLevelTypes().getFirst().javadocStart();
        String header = code.text().substring(0, firstType);
        return header.stripTrailing() + "\n" + importsMissingFrom(header) + "\n" + kept
                + code.text().substring(firstType);
    }

    private String importsMissingFrom(String header) {
        return starter.text()
                .lines()
                .filter(line -> line.startsWith("import ") && !header.contains(line))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
