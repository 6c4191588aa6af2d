package dev.refundfence.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the SDK's downloader against a local server that answers in place of Temporal's download site. */
class TemporalDownloadTest {
    private static final String SITE_PROPERTY = "io.temporal.testing.devServerDownloadBaseUrl";

    @TempDir
    Path folder;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer site;
    private volatile boolean blocked;

    @BeforeEach
    void startSite() throws IOException {
        Files.writeString(folder.resolve("temporal"), "the program");
        Path archive = folder.resolve("cli.tar.gz");
        ChildProcess.run(
                List.of("tar", "-czf", "" + archive, "-C", "" + folder, "temporal"),
                folder.resolve("tar.log"),
                Duration.ofMinutes(1));
        site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String url = "http://127.0.0.1:" + site.getAddress().getPort();
        serve("/cli", ("{\"archiveUrl\":\"" + url + "/archive\",\"fileToExtract\":\"temporal\"}").getBytes(UTF_8));
        serve("/archive", Files.readAllBytes(archive));
        site.start();
        System.setProperty(SITE_PROPERTY, url);
    }

    @AfterEach
    void stopSite() {
        System.clearProperty(SITE_PROPERTY);
        site.stop(0);
    }

    @Test
    void temporal_cli_is_downloaded_only_once() {
        assertThat(download()).isExecutable().hasContent("the program").isEqualTo(download());
        assertThat(requests).containsExactly("/cli/v" + TemporalDownload.VERSION, "/archive");
    }

    @Test
    void failed_download_is_not_retried_immediately() throws IOException {
        blocked = true;
        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(this::download)
                    .isInstanceOf(ServiceMissingException.class)
                    .hasMessageContainingAll("403", "PATH", "failed.log");
        }
        assertThat(requests).hasSize(1);

        blocked = false;
        Files.setLastModifiedTime(
                folder.resolve("cache/failed.log"), FileTime.from(Instant.now().minus(Duration.ofHours(2))));

        assertThat(download()).hasContent("the program");
    }

    private Path download() {
        return TemporalDownload.findOrDownload(line -> {}, folder.resolve("cache"));
    }

    private void serve(String path, byte[] body) {
        site.createContext(path, exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(blocked ? 403 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }
}
