package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.limits.Bulkhead;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.web.servlet.ModelAndView;

/** Pages that are computed in the background. */
class SlowPagesTest {

    private static final Reader ANN = new Reader("ann", List.of(), ZoneOffset.UTC, Instant.EPOCH);
    private static final Reader BOB = new Reader("bob", List.of(), ZoneOffset.UTC, Instant.EPOCH);

    @AutoClose
    private final SlowPages pages = new SlowPages(new Bulkhead(Duration.ZERO));

    private final CompletableFuture<String> gate = new CompletableFuture<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final Supplier<ModelAndView> work = () -> new ModelAndView(runs.incrementAndGet() + gate.join());

    private String show(String address, Reader reader) {
        return pages.show(address, reader, "title", work).getViewName();
    }

    private boolean isReady(String address) {
        return "true".equals(pages.ready(address, ANN).getHeaders().getFirst("HX-Refresh"));
    }

    private String result(String address, Reader reader) {
        return Stream.generate(() -> show(address, reader))
                .filter(view -> !view.equals(SlowPages.WAITING))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void work_runs_once_while_its_reader_waits_and_again_after_it_was_shown() {
        assertThat(List.of(show("/a", ANN), show("/a", ANN))).containsOnly(SlowPages.WAITING);
        assertThat(isReady("/a")).isFalse();

        gate.complete(" done");

        while (!isReady("/a")) {
            Thread.yield();
        }
        assertThat(result("/a", BOB)).isEqualTo("2 done");
        assertThat(show("/a", ANN)).isEqualTo("1 done");
        assertThat(result("/a", ANN)).isEqualTo("3 done");
    }

    @Test
    void a_readers_second_page_is_not_begun_until_the_first_is_done_and_another_readers_is() {
        List.of("/a", "/b").forEach(address -> show(address, ANN));

        assertThat(List.of(isReady("/a"), isReady("/b"))).containsExactly(false, true);
        CompletableFuture<ModelAndView> bobs = new CompletableFuture<>();
        pages.show("/a", BOB, "title", () -> {
            bobs.complete(new ModelAndView("bob's"));
            return bobs.join();
        });
        assertThat(bobs).succeedsWithin(Duration.ofSeconds(30));
        gate.complete(" done");
        assertThat(result("/b", ANN)).endsWith("done");
    }

    @Test
    void a_readers_fourth_result_takes_the_place_of_the_oldest() {
        for (String address : List.of("/a", "/b", "/c", "/d")) {
            CompletableFuture<ModelAndView> page = new CompletableFuture<>();
            pages.show(address, ANN, "title", page::join);
            page.complete(new ModelAndView("kept"));
            while (!isReady(address)) {
                Thread.yield();
            }
        }
        gate.complete(" anew");

        assertThat(List.of(result("/b", ANN), result("/a", ANN))).containsExactly("kept", "1 anew");
    }

    @Test
    void a_failure_reaches_the_reader() {
        gate.completeExceptionally(new IllegalStateException("no database"));

        assertThatThrownBy(() -> result("/a", ANN)).hasMessageContaining("no database");
        assertThatThrownBy(() -> result("/b", ANN)).as("the next page is begun").hasMessageContaining("no database");
    }
}
