package tools.measure;

import bench.process.Children;
import bench.process.Launcher;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** This repository as of another commit, so that one run of a benchmark can show what a change gains or costs. */
public record Checkout(String commit, Path folder) {
    /** Checks {@code commit} out in {@code folder}. A checkout that is there already is reused, with its builds. */
    public static Checkout of(String commit, Path folder) throws IOException {
        var checkout = new Checkout(commit, folder.toAbsolutePath());
        String repository = Repository.root().toAbsolutePath().toString();
        String clone = checkout.folder.toString();
        String hash = checkout.run(
                "git", "-C", repository, "rev-parse", "--verify", "--end-of-options", commit + "^{commit}");
        if (!Files.isDirectory(checkout.folder.resolve(".git"))) {
            checkout.run("git", "init", "--quiet", clone);
        }
        checkout.run("git", "-C", clone, "fetch", "--quiet", "--depth=1", repository, hash);
        checkout.run("git", "-C", clone, "switch", "--quiet", "--detach", hash);
        return checkout;
    }

    public Launcher launcher() {
        return new Launcher(folder);
    }

    /** Builds a script, which is given relative to the checkout, and returns its path. */
    public Path build(String script) throws IOException {
        Path path = folder.resolve(script);
        run(launcher().builder("build", path.toString()));
        return path;
    }

    private String run(String... command) throws IOException {
        return run(new ProcessBuilder(command));
    }

    private String run(ProcessBuilder command) throws IOException {
        Children.Finished finished = Children.run(command.redirectErrorStream(true));
        String output = finished.output().strip();
        if (finished.exitCode() != 0) {
            throw new UserError("--baseline " + commit + " cannot be built (" + output
                    + "). Give a commit of this repository that has what is to be measured.");
        }
        return output;
    }
}
