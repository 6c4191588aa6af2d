package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Waits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The example order service in a process of its own. */
final class ExampleShop implements AutoCloseable {

    /** Longer than the five minutes that the shop's outbox may wait after an outage. */
    private static final Duration PATIENCE = Duration.ofMinutes(12);

    /** With no items, the shop's own insert fails after the refund was requested. */
    record Return(String id, String order, long cents, int items) {}

    private final HttpClient http = HttpClient.newHttpClient();
    private final ProjectCopy project;
    private final ProcessBuilder recipe;
    private final Path log;
    private Process process;

    ExampleShop(ProjectCopy project, String jar, List<String> settings) throws IOException {
        this.project = project;
        log = project.folder().resolve(".cache/killed-shop.log");
        recipe = project.shell(". .cache/stack/caller.env; exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "
                        + jar + " " + String.join(" ", settings))
                .redirectOutput(Redirect.appendTo(log.toFile()));
        process = recipe.start();
    }

    /** Each kill comes at a random moment soon after a request has begun, which a customer then repeats. */
    void takeBackWhileKilled(List<Return> returns, int kills) throws IOException, InterruptedException {
        Random random = new Random();
        int share = returns.size() / kills;
        for (int first = 0; first < returns.size(); first += share) {
            List<Return> batch = returns.subList(first, Math.min(first + share, returns.size()));
            int doomed = first / share < kills ? 1 + random.nextInt(batch.size() - 1) : -1;
            for (int i = 0; i < batch.size(); i++) {
                if (i == doomed) {
                    var unanswered = http.sendAsync(put(batch.get(i)), HttpResponse.BodyHandlers.discarding());
                    Process victim = process;
                    CompletableFuture.runAsync(
                                    victim::destroyForcibly,
                                    CompletableFuture.delayedExecutor(1L << random.nextInt(11), TimeUnit.MILLISECONDS))
                            .join();
                    victim.waitFor();
                    unanswered.cancel(true);
                    process = recipe.start();
                }
                assertThat(send(put(batch.get(i))).statusCode())
                        .isEqualTo(batch.get(i).items() > 0 ? 200 : 500);
            }
        }
    }

    void takeBack(Return taken) throws IOException, InterruptedException {
        assertThat(send(put(taken)).statusCode()).isEqualTo(200);
    }

    String health() throws IOException, InterruptedException {
        URI health = URI.create("http://127.0.0.1:" + project.shopPort() + "/actuator/health");
        return send(HttpRequest.newBuilder(health).build()).body();
    }

    void awaitOutcome(Return taken) throws IOException, InterruptedException {
        Waits.await()
                .alias("the outcome of " + taken)
                .pollInterval(Duration.ofMillis(200))
                .atMost(PATIENCE)
                .until(() -> !outcomes(taken).equals("[]"));
    }

    /** What the listener has stored, as JSON. */
    String outcomes(Return taken) throws IOException, InterruptedException {
        return send(at(taken, "").build()).body();
    }

    private HttpRequest put(Return taken) {
        return at(
                        taken,
                        "?order=" + taken.order() + "&providerPaymentId=wallet-" + taken.order() + "/" + taken.order()
                                + "&paid=10000&cents=" + taken.cents() + "&items=" + taken.items())
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
    }

    private HttpRequest.Builder at(Return taken, String query) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + project.shopPort() + "/returns/" + taken.id() + query));
    }

    /** Waits while the shop is starting. */
    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        while (true) {
            try {
                return http.send(request, HttpResponse.BodyHandlers.ofString());
            } catch (IOException starting) {
                if (!process.isAlive()) {
                    throw new AssertionError(Files.readString(log), starting);
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        http.close();
    }
}
