package dev.refundfence.app.temporal;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Answers slowly enough for {@link Backpressure}. A pause is seen in the caller's stack, so none is measured or waited out. */
public final class SlowServer {

    /** How many requests a test must make. Those that are left after {@link #CHANCES} are still a backlog. */
    public static final int BACKLOG = 100;

    private static final int CHANCES = 40;
    private static final Duration ANSWER = Duration.ofMillis(160);

    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger answered = new AtomicInteger();
    private volatile boolean isSlow = true;

    public void request() {
        callers.add(Thread.currentThread());
        long end = System.nanoTime() + ANSWER.toNanos();
        while (isSlow && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
        answered.incrementAndGet();
    }

    /** Waits for a pause. Afterwards the server is fast, and its callers are interrupted. */
    public boolean seesACallerPause() {
        boolean seen = false;
        while (!seen && answered.get() < CHANCES) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            seen = callers.stream().anyMatch(SlowServer::pauses);
        }
        isSlow = false;
        callers.forEach(Thread::interrupt);
        return seen;
    }

    private static boolean pauses(Thread caller) {
        List<String> stack = Stream.of(caller.getStackTrace())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .toList();
        return stack.contains(Backpressure.class.getName() + ".relieve")
                && stack.getFirst().endsWith(".park");
    }
}
