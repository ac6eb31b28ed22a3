package browser;

import bench.process.Children;
import bench.process.Launcher;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A running {@code ./jbang play}, and a browser page that shows it. */
final class PlayPage implements AutoCloseable {
    private final Page page;
    private final Process server;
    private final String url;
    private int presses;

    PlayPage(Path root, Page page, String... arguments) {
        var command = new ArrayList<>(List.of("play", "--no-open"));
        command.addAll(List.of(arguments));
        this.page = page;
        try {
            server = Children.start(new Launcher(root).builder(command));
            url = server.inputReader().readLine();
            if (url == null) {
                throw new IOException(String.join(" ", command) + " printed no address");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        page.navigate(url);
        awaitReply();
    }

    /** Returns the beginning of the address of every request to this server. */
    String origin() {
        return url.substring(0, url.indexOf('?'));
    }

    /** Presses each button, and waits for the server's reply. */
    void press(String... buttons) {
        for (String name : buttons) {
            page.getByRole(
                            AriaRole.BUTTON,
                            new Page.GetByRoleOptions().setName(name).setExact(true))
                    .first()
                    .click();
            presses++;
            awaitReply();
        }
    }

    void partition(String groups) {
        page.getByLabel("Groups of nodes").fill(groups);
        press("Partition");
    }

    int presses() {
        return presses;
    }

    private void awaitReply() {
        page.locator("#board[aria-busy=false]").waitFor();
    }

    /** Returns the node that the picture shows as the leader. There must be exactly one. */
    String leader() {
        return page.locator(".server:has-text('leader')").getAttribute("data-node");
    }

    @Override
    public void close() {
        page.navigate("about:blank");
        server.destroy();
        server.onExit().join();
        Children.kill(List.of(server));
    }
}
