package workshop;

import bench.support.UserError;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import node.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import workshop.exercise.Exercise;

/**
 * A version of an exercise that the learner has kept: the folder {@code versions/EXERCISE/NAME} of a workspace. No
 * workspace's {@code pom.xml} compiles that folder, so an IDE never sees two classes of one name.
 *
 * @param name the name of the folder. The learner may have made it by hand, so it can hold any character.
 * @param file the node's source, which is named like the exercise's file
 * @param number its place in the order of keeping, from 1, or 0 if the folder does not record that
 */
public record KeptVersion(String name, Path file, int number) {
    /** Records the order of keeping, which the times of files would lose in a clone. */
    static final String METADATA_FILE = "kept.json";

    /** @param design the id of the course's design that the version began as a copy of */
    record Metadata(
            int version,
            int number,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> design) {
        static final int VERSION = 1;
    }

    /**
     * Returns the kept versions of an exercise, oldest first.
     *
     * @throws UserError if their folder cannot be read
     */
    public static List<KeptVersion> allOf(Workspace workspace, Exercise exercise) {
        Path parent = folderOf(workspace, exercise);
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        Path fileName = workspace.file(exercise).getFileName();
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.map(folder -> new KeptVersion(
                            folder.getFileName().toString(),
                            folder.resolve(fileName),
                            metadata(folder).path("number").asInt(0)))
                    .filter(version -> !version.name.startsWith(".") && Files.isRegularFile(version.file))
                    .sorted(Comparator.comparingInt(KeptVersion::number).thenComparing(KeptVersion::name))
                    .toList();
        } catch (IOException e) {
            throw Errors.input("cannot list the versions in " + parent + ": " + UserError.reason(e));
        }
    }

    static Path folderOf(Workspace workspace, Exercise exercise) {
        return workspace.folder().resolve("versions").resolve(exercise.id());
    }

    /** Returns the id of the course's design that this version began as, if its folder records one. */
    public Optional<String> design() {
        return metadata(file.getParent()).path("design").stringValueOpt();
    }

    private static JsonNode metadata(Path folder) {
        try {
            return TextFiles.readJson(folder.resolve(METADATA_FILE));
        } catch (IOException | JacksonException e) {
            return Json.MAPPER.missingNode();
        }
    }
}
