package dev.refundfence.app.desk;

import dev.refundfence.app.limits.Bulkhead;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/**
 * Computes pages whose cost grows with the data in the background, and meanwhile shows a page that says so. A result is
 * shown once, so a reload computes it anew. An instance that does not have it computes its own. Thread-safe.
 */
@Controller
class SlowPages implements AutoCloseable {

    /** The view that is shown meanwhile. */
    static final String WAITING = "waiting";

    // Leaves time to render within 200 ms.
    private static final Duration WAIT = Duration.ofMillis(80);
    // Without JavaScript the reader fetches the result by hand.
    private static final Duration KEPT = Duration.ofMinutes(1);
    // The largest statement takes some 20 MB.
    private static final int MOST_OF_A_READER = 3;
    // These threads use the workers' connections.
    private static final int THREADS = 2;

    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("slow-page-", 1).factory());
    // Oldest first.
    private final Map<Key, CompletableFuture<ModelAndView>> pages = new LinkedHashMap<>();

    private final Bulkhead bulkhead;

    private record Key(String reader, ZoneId zone, String address) {}

    SlowPages(Bulkhead bulkhead) {
        this.bulkhead = bulkhead;
    }

    /** The result of {@code work}, or what it throws; else the waiting page, with {@code title}. */
    ModelAndView show(HttpServletRequest request, Reader reader, String title, Supplier<ModelAndView> work) {
        return show(request.getRequestURI() + "?" + request.getQueryString(), reader, title, work);
    }

    ModelAndView show(String address, Reader reader, String title, Supplier<ModelAndView> work) {
        Key key = new Key(reader.name(), reader.zone(), address);
        CompletableFuture<ModelAndView> page = start(key, work);
        try {
            ModelAndView done = page.get(WAIT.toMillis(), TimeUnit.MILLISECONDS);
            forget(key, page);
            // Two requests may get the same result, and each adds its own notice.
            return new ModelAndView(String.valueOf(done.getViewName()), done.getModel());
        } catch (ExecutionException failed) {
            forget(key, page);
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return waiting(title, key);
        } catch (TimeoutException notYet) {
            return waiting(title, key);
        }
    }

    /** The waiting page asks this, and loads itself again when its result is there. */
    @GetMapping("/desk/ready")
    synchronized ResponseEntity<Void> ready(@RequestParam String address, Reader reader) {
        return ResponseEntity.noContent()
                .header("HX-Refresh", "" + isReady(new Key(reader.name(), reader.zone(), address)))
                .build();
    }

    private boolean isReady(Key key) {
        CompletableFuture<ModelAndView> page = pages.get(key);
        return page == null || page.isDone();
    }

    private synchronized CompletableFuture<ModelAndView> start(Key key, Supplier<ModelAndView> work) {
        CompletableFuture<ModelAndView> running = pages.get(key);
        if (running != null) {
            return running;
        }
        Bulkhead.Permit permit =
                bulkhead.tryAcquire(Bulkhead.Principal.operator(key.reader()), Bulkhead.Work.SLOW_PAGE, Duration.ZERO);
        if (permit == null) {
            // Its waiting page asks again.
            return new CompletableFuture<>();
        }
        List<Key> own = pages.keySet().stream()
                .filter(other -> other.reader().equals(key.reader()))
                .toList();
        if (own.size() == MOST_OF_A_READER) {
            pages.remove(own.getFirst());
        }
        CompletableFuture<ModelAndView> page = CompletableFuture.supplyAsync(
                () -> {
                    try (permit) {
                        return work.get();
                    }
                },
                threads);
        pages.put(key, page);
        // Weak, so that the timer does not keep a result in memory that was shown or has made room.
        var weak = new WeakReference<>(page);
        Executor later = CompletableFuture.delayedExecutor(KEPT.toSeconds(), TimeUnit.SECONDS);
        var unused = page.whenComplete((done, failure) -> later.execute(() -> forget(key, weak.get())));
        return page;
    }

    private synchronized void forget(Key key, @Nullable CompletableFuture<ModelAndView> page) {
        pages.remove(key, page);
    }

    private static ModelAndView waiting(String title, Key key) {
        return new ModelAndView(WAITING, Map.of("title", title, "address", key.address()));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
