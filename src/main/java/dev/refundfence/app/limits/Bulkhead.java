package dev.refundfence.app.limits;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestAuthenticator;
import dev.refundfence.store.database.Databases;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much work each principal has in progress on this instance, so that connections, threads and memory are left
 * for the others (docs/explanation/security.md). Work beyond a principal's share waits behind that principal's own. Thread-safe.
 */
public final class Bulkhead implements ServletRequestListener {

    /** When a refused request may be sent again. */
    public static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private static final String PERMIT = Permit.class.getName();

    /** The kinds of work. Each has a share of its own, so that blocked writes stop no reads. */
    public enum Work {
        /** A request uses one connection at a time, so a third of its pool is left for the others. */
        READ(Databases.READ_CONNECTIONS * 2 / 3, "requests that read"),
        /** As for reads. */
        WRITE(Databases.WRITE_CONNECTIONS * 2 / 3, "requests that write"),
        /** A session holds a connection while the issuer is asked for its roles. A slow issuer must not take those of the callers. */
        SIGN_ON(2, "checks of roles"),
        /** An uploaded file that is checked or stored. */
        FILE(1, "file");

        private final int share;
        private final String noun;

        Work(int share, String noun) {
            this.share = share;
            this.noun = noun;
        }
    }

    /** Someone who is authenticated. The names come from the configuration, which bounds their number. */
    public record Principal(String kind, String name) {

        public static Principal caller(String scope) {
            return new Principal("caller", scope);
        }

        /** The same one at the API and at the desk. */
        public static Principal operator(String name) {
            return new Principal("operator", name);
        }

        /** As the sender of webhooks. */
        public static Principal provider(String name) {
            return new Principal("provider", name);
        }
    }

    /** One unit of a share. Any thread may close it, and more than once. */
    public static final class Permit implements AutoCloseable {
        private final Semaphore share;
        private final AtomicBoolean isHeld = new AtomicBoolean(true);

        private Permit(Semaphore share) {
            this.share = share;
        }

        @Override
        public void close() {
            if (isHeld.getAndSet(false)) {
                share.release();
            }
        }
    }

    private record Key(Principal who, Work work) {}

    private final Duration wait;
    private final Map<Key, Semaphore> shares = new ConcurrentHashMap<>();

    /** The answer to a sender whose share is in use. */
    public enum Refusal implements ProblemCode {
        /**
         * The sender has too many requests in progress, or its previous file is not stored yet. Nothing
         * was done, so wait as {@code Retry-After} says and send it again.
         */
        TOO_MANY_AT_ONCE;

        @Override
        public int status() {
            return 429;
        }

        @Override
        public String title() {
            return "Too many requests at once";
        }
    }

    /** {@code wait}: how long work waits for a permit before it is refused. */
    public Bulkhead(Duration wait) {
        this.wait = wait;
    }

    /** Like {@link #acquire}, for a request, before it uses the database. The end of the request closes the permit. */
    public Permit admit(Principal who, HttpServletRequest request) {
        // A request that is forwarded passes the security filters again.
        if (request.getAttribute(PERMIT) instanceof Permit held) {
            return held;
        }
        Permit permit = acquire(who, RequestAuthenticator.isRead(request) ? Work.READ : Work.WRITE);
        request.setAttribute(PERMIT, permit);
        return permit;
    }

    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        if (event.getServletRequest().getAttribute(PERMIT) instanceof Permit permit) {
            permit.close();
        }
    }

    /** Waits for a permit, in the order of arrival. Throws a {@link ProblemException} if none comes free in time. */
    public Permit acquire(Principal who, Work work) {
        Permit permit = tryAcquire(who, work);
        if (permit == null) {
            throw new ProblemException(
                    Refusal.TOO_MANY_AT_ONCE,
                    "nothing was done, because " + who.kind() + " " + who.name() + " already has " + work.share + " "
                            + work.noun + " in progress; wait a moment, then send the same request again",
                    RETRY_AFTER);
        }
        return permit;
    }

    /** Null if no permit comes free in time. */
    private @Nullable Permit tryAcquire(Principal who, Work work) {
        Semaphore share = shares.computeIfAbsent(new Key(who, work), key -> new Semaphore(work.share, true));
        try {
            return share.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS) ? new Permit(share) : null;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
