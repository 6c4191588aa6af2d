package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Together;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.review.Reviews;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays {@link OutsideStory random interleavings} against the real store, four at a time. A run prints its first seed;
 * {@code -Dstories.from=N -Dstories.count=1} plays one again.
 */
@Tag("service")
class OutsideStoriesTest {
    private static final int THREADS = 4;
    // The tables are emptied after so many, because each story ends with a pass of the matcher over all of them.
    private static final int BATCH = 100;

    @Test
    void nothing_goes_out_on_top_and_the_books_end_as_the_truth() {
        play(Integer.getInteger("stories.count", 30));
    }

    @Test
    @Tag("long")
    @Tag("model")
    void so_it_is_in_ten_thousand_interleavings() {
        assertThat(play(Integer.getInteger("stories.count", 10_000)))
                .containsKeys(
                        "review refunded_outside",
                        "review exceeds_refundable",
                        "reply lost",
                        "dispute lost",
                        "return",
                        "excess");
    }

    private static Map<String, Integer> play(int count) {
        long from = Long.getLong("stories.from", System.currentTimeMillis());
        System.out.println("-Dstories.from=" + from);
        Map<String, Integer> tally = new ConcurrentHashMap<>();
        for (int done = 0; done < count; done += BATCH) {
            AtomicLong next = new AtomicLong(from + done);
            long end = from + Math.min(count, done + BATCH);
            try (StoreFixture store = StoreFixture.shared()) {
                Together.run(Collections.nCopies(THREADS, () -> {
                    for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
                        new OutsideStory(store, seed, word -> tally.merge(word, 1, Integer::sum)).play();
                    }
                    return end;
                }));
                assertThat(new BookAudit(store.transactions).differences()).isEmpty();
                assertThat(new Reviews(store.transactions).orphans(0, 10)).isEmpty();
            }
        }
        System.out.println(count + " interleavings without a violation: " + new TreeMap<>(tally));
        return tally;
    }
}
