package junit.install;

import java.util.List;
import java.util.stream.Collectors;
import junit.library.Contents;

/** A library that is ready to be installed. */
record Artifact(Coordinates coordinates, String description, List<Coordinates> dependencies, Contents contents) {
    String pom() {
        String dependencyElements = dependencies.stream()
                .map(dependency -> "<dependency>\n" + dependency.xml().indent(4) + "</dependency>\n")
                .collect(Collectors.joining());
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <project xmlns="http://maven.apache.org/POM/4.0.0">
                <modelVersion>4.0.0</modelVersion>
            %s    <description>%s</description>
                <dependencies>
            %s    </dependencies>
            </project>
            """.formatted(coordinates.xml().indent(4), description, dependencyElements.indent(8));
    }
}
