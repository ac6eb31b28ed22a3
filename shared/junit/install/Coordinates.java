package junit.install;

/** The name of a Maven artifact. */
record Coordinates(String group, String name, String version) {
    /** Reads {@code group:name:version}. */
    static Coordinates parse(String text) {
        String[] parts = text.split(":");
        return new Coordinates(parts[0], parts[1], parts[2]);
    }

    /** Returns the three elements that name this artifact in a pom. */
    String xml() {
        return """
            <groupId>%s</groupId>
            <artifactId>%s</artifactId>
            <version>%s</version>
            """.formatted(group, name, version);
    }

    @Override
    public String toString() {
        return group + ":" + name + ":" + version;
    }
}
