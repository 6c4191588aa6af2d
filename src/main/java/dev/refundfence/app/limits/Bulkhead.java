package dev.refundfence.app.limits;

import dev.refundfence.engine.db.Databases;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestAuthenticator;
import dev.refundfence.http.SlowClientProtocol;
import jakarta.servlet.ServletRequest;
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
 * Limits how much work each principal (an authenticated caller, operator or provider) has in progress on this instance, so that
 * connections, threads and memory are left for the others (docs/explanation/security.md). Work beyond the limit waits. Thread-safe.
 */
public final class Bulkhead implements ServletRequestListener {

    /** How long the sender of a rejected request is told to wait before sending it again. */
    public static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private static final String PERMIT_ATTRIBUTE = Permit.class.getName();

    /** The kinds of work. Each kind is limited separately, so that a principal's blocked writes do not hold up its reads. */
    public enum Work {
        /** Read requests. One principal may use two thirds of the read pool's connections, which leaves a third for the others. */
        READ(Databases.READ_CONNECTIONS * 2 / 3, "read requests"),
        /** Write requests. One principal may use two thirds of the write pool's connections. */
        WRITE(Databases.WRITE_CONNECTIONS * 2 / 3, "write requests"),
        /**
         * Refreshes of an operator's roles from single sign-on. Each holds a database connection while it waits for the identity provider.
         */
        ROLE_REFRESH(2, "role checks"),
        /** Uploads. A principal may have one file being received or stored. */
        UPLOAD(1, "upload");

        private final int limit;
        private final String nameInMessage;

        Work(int limit, String nameInMessage) {
            this.limit = limit;
            this.nameInMessage = nameInMessage;
        }
    }

    /** An authenticated caller, operator or provider. Unauthenticated senders get no entry, so the map of semaphores stays small. */
    public record Principal(String kind, String name) {

        public static Principal caller(String caller) {
            return new Principal("caller", caller);
        }

        /** An operator, whose requests to the API and to the web UI count against the same limit. */
        public static Principal operator(String name) {
            return new Principal("operator", name);
        }

        /** A provider, as the sender of webhooks. */
        public static Principal provider(String name) {
            return new Principal("provider", name);
        }
    }

    /** Permission to run one piece of work. Any thread may close it, and more than once. */
    public static final class Permit implements AutoCloseable {
        private final Semaphore semaphore;
        private final AtomicBoolean isHeld = new AtomicBoolean(true);

        private Permit(Semaphore semaphore) {
            this.semaphore = semaphore;
        }

        @Override
        public void close() {
            if (isHeld.getAndSet(false)) {
                semaphore.release();
            }
        }
    }

    private record SemaphoreKey(Principal who, Work work) {}

    private final Duration maxWait;
    private final Map<SemaphoreKey, Semaphore> semaphores = new ConcurrentHashMap<>();

    /** The HTTP problem for a principal that already has its maximum of work in progress. */
    public enum Rejection implements ProblemCode {
        /** Too many requests or uploads are in progress, so nothing was changed. Retry the same request. */
        TOO_MANY_CONCURRENT_REQUESTS;

        @Override
        public int status() {
            return 429;
        }

        @Override
        public String title() {
            return "Too many concurrent requests";
        }
    }

    public Bulkhead(Duration maxWait) {
        this.maxWait = maxWait;
    }

    /** Acquires a read or write permit for an HTTP request, which the limits for unauthenticated requests then no longer apply to. The permit is released when the request ends. */
    public Permit acquireForRequest(Principal who, HttpServletRequest request) {
        SlowClientProtocol.markAuthenticated(request);
        // A forwarded request passes the security filters again, and must not take a second permit.
        if (request.getAttribute(PERMIT_ATTRIBUTE) instanceof Permit held) {
            return held;
        }
        Permit permit = acquire(who, RequestAuthenticator.isReadOnly(request) ? Work.READ : Work.WRITE);
        request.setAttribute(PERMIT_ATTRIBUTE, permit);
        return permit;
    }

    /** Releases an HTTP request's permit, if it holds one. The request must not use the database afterwards. */
    public static void releaseForRequest(ServletRequest request) {
        if (request.getAttribute(PERMIT_ATTRIBUTE) instanceof Permit permit) {
            permit.close();
        }
    }

    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        releaseForRequest(event.getServletRequest());
    }

    /** Waits for a permit, in the order of arrival. Throws a {@link ProblemException} if none comes free in time. */
    public Permit acquire(Principal who, Work work) {
        Permit permit = tryAcquire(who, work);
        if (permit == null) {
            throw new ProblemException(
                    Rejection.TOO_MANY_CONCURRENT_REQUESTS,
                    "the request was not processed, because " + who.kind() + " " + who.name() + " already has "
                            + work.limit + " " + work.nameInMessage
                            + " in progress; wait a moment, then retry the same request",
                    RETRY_AFTER);
        }
        return permit;
    }

    /** Null if no permit comes free within {@code maxWait}, or the thread is interrupted. */
    private @Nullable Permit tryAcquire(Principal who, Work work) {
        Semaphore semaphore =
                semaphores.computeIfAbsent(new SemaphoreKey(who, work), key -> new Semaphore(work.limit, true));
        try {
            return semaphore.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS) ? new Permit(semaphore) : null;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
