package browser;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/** Serves the site's files on this machine. Only a page from a server enters the back/forward cache. */
record StaticHost(HttpServer server) implements AutoCloseable {
    static StaticHost of(Path book) {
        var anyPort = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        HttpServer httpServer = SimpleFileServer.createFileServer(anyPort, book, SimpleFileServer.OutputLevel.NONE);
        httpServer.start();
        return new StaticHost(httpServer);
    }

    String address(String page) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + page;
    }

    /** Playwright's own {@code goBack} waits for a load event, which a page from that cache does not send. */
    static void goBack(Page page) {
        String before = page.url();
        page.evaluate("setTimeout(() => history.back())");
        page.waitForCondition(() -> !page.url().equals(before));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
