package io.paddock.server.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigException;
import org.junit.jupiter.api.Test;

class HealthPagesTest {
    @Test
    void aServerIsLiveAtOnceAndReadyWhileItServes() throws ConfigException {
        HealthPages pages = new HealthPages();

        assertThat(status(pages, "/live")).isEqualTo(200);
        assertThat(status(pages, "/ready")).isEqualTo(503);

        ObservedServer server = new ObservedServer(ObservedServer.STANDALONE);
        pages.serve(server);
        assertThat(status(pages, "/ready")).isEqualTo(200);

        server.isServing = false;
        assertThat(status(pages, "/ready")).isEqualTo(503);
        assertThat(status(pages, "/live")).isEqualTo(200);
    }

    @Test
    void aServerThatIsNotReadyNamesTheReason() {
        HealthPages pages = new HealthPages();

        pages.explainWith(() -> "this server is catching up");

        assertThat(pages.page("/ready"))
                .contains(new Page(503, "text/plain;charset=utf-8", "not ready: this server is catching up\n"));
    }

    @Test
    void otherPathsAreNotHandled() {
        assertThat(new HealthPages().page("/metrics")).isEmpty();
    }

    private static int status(HealthPages pages, String path) {
        return pages.page(path).orElseThrow().status();
    }
}
