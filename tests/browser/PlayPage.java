package browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;

/** A running {@code ./jbang play}, and a browser page that shows it. */
final class PlayPage implements AutoCloseable {
    private final Page page;
    private final PlayServer server;
    private int presses;

    PlayPage(Path root, Page page, String... arguments) {
        this.page = page;
        server = PlayServer.start(root, arguments);
        page.navigate(server.url());
        awaitReply();
    }

    /** Returns the beginning of the address of every request to this server. */
    String origin() {
        return server.url().substring(0, server.url().indexOf('?'));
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
        server.close();
    }
}
