package dev.refundfence.http;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.annotation.Order;

/**
 * Tomcat's HTTP/1.1, with a deadline and a memory limit for requests that are not authenticated yet. Tomcat has no setting for either: its
 * timeouts start again with every byte, and it allocates about 150 KB for a request before any filter runs.
 *
 * <p>A request takes a slot at its first byte, or waits for one, and keeps it until it is {@linkplain #markAuthenticated authenticated} or
 * has ended. Its headers and body must arrive within {@code server.tomcat.connection-timeout}, or within {@link #CROWDED_DEADLINE} while
 * no slot is free. We only cut a connection whose client we are waiting for, to send or to read.
 * Thread-safe.
 */
public final class SlowClientProtocol extends Http11NioProtocol {

    /** With bodies of {@link RequestReader#MAX_BODY_BYTES}, these take about 45 MB. */
    static final int SLOTS = 200;

    static final int LARGE_BODY_SLOTS = 8;

    private static final Duration CROWDED_DEADLINE = Duration.ofSeconds(2);
    private static final long CHECK_INTERVAL_MILLIS = 100;
    private static final String EXCHANGE_ATTRIBUTE = Exchange.class.getName();

    private final Semaphore slots = new Semaphore(SLOTS, true);
    private final Semaphore largeBodySlots = new Semaphore(LARGE_BODY_SLOTS, true);
    // By connection ID. A connection without an exchange is idle.
    private final Map<String, Exchange> exchanges = new ConcurrentHashMap<>();
    private @Nullable Future<?> checks;

    /** Makes a server use this protocol. It comes first, so that the limits also apply in other customizers' valves. */
    @Order(0)
    public static final class Installer implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

        @Override
        public void customize(TomcatServletWebServerFactory factory) {
            factory.setProtocol(SlowClientProtocol.class.getName());
            factory.addEngineValves(new RequestValve());
        }
    }

    /** Frees the request's slot and lifts its deadline, so that an upload may take as long as it needs. Idempotent. */
    public static void markAuthenticated(ServletRequest request) {
        if (request.getAttribute(EXCHANGE_ATTRIBUTE) instanceof Exchange exchange) {
            exchange.releaseSlot();
        }
    }

    /**
     * Call this once, before holding more than {@link RequestReader#MAX_BODY_BYTES} of an unauthenticated body. Returns false if too many
     * other requests do so. The reservation ends with the request.
     */
    public static boolean tryReserveLargeBody(ServletRequest request) {
        return !(request.getAttribute(EXCHANGE_ATTRIBUTE) instanceof Exchange exchange)
                || exchange.tryAcquireLargeBodySlot();
    }

    @Override
    public void init() throws Exception {
        var handler = new LimitedHandler();
        setHandler(handler);
        getEndpoint().setHandler(handler);
        super.init();
    }

    @Override
    public void start() throws Exception {
        super.start();
        checks = getUtilityExecutor()
                .scheduleWithFixedDelay(this::cutSlowClients, 0, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop() throws Exception {
        if (checks != null) {
            checks.cancel(false);
        }
        super.stop();
    }

    private void cutSlowClients() {
        boolean isCrowded = slots.availablePermits() == 0 || largeBodySlots.availablePermits() == 0;
        boolean isFull = getMaxConnections() > 0 && getConnectionCount() >= getMaxConnections();
        for (SocketWrapperBase<?> connection : getEndpoint().getConnections()) {
            if (!(connection instanceof NioSocketWrapper socket)) {
                continue;
            }
            boolean awaitsReader = socket.interestOpsHas(SelectionKey.OP_WRITE);
            if (awaitsReader || socket.interestOpsHas(SelectionKey.OP_READ)) {
                Exchange exchange = exchanges.get(idOf(socket));
                if (exchange == null ? isFull && isLongIdle(socket) : exchange.isOverdue(isCrowded || isFull)) {
                    cut(socket, awaitsReader);
                }
            }
        }
    }

    private static boolean isLongIdle(NioSocketWrapper socket) {
        long lastUsed = Math.max(socket.getLastRead(), socket.getLastWrite());
        return System.currentTimeMillis() - lastUsed > CROWDED_DEADLINE.toMillis();
    }

    /** Ends the input instead of closing the socket, so that the request's own thread responds and cleans up, as after a disconnect. */
    private void cut(NioSocketWrapper socket, boolean endsOutputToo) {
        SocketChannel channel = socket.getSocket().getIOChannel();
        try {
            // Checked last, because Tomcat gives a closed connection's NioChannel to the next connection.
            if (channel != null && !socket.isClosed()) {
                channel.shutdownInput();
                if (endsOutputToo) {
                    channel.shutdownOutput();
                }
            }
        } catch (IOException closedMeanwhile) {
            getLog().debug("A slow connection has already ended", closedMeanwhile);
        }
    }

    private static String idOf(SocketWrapperBase<?> socket) {
        return socket.getServletConnection("http/1.1", "").getConnectionId();
    }

    /** Waits for the slot before Tomcat picks a processor, because a reused processor comes with all its buffers. */
    private final class LimitedHandler extends ConnectionHandler<NioChannel> {

        LimitedHandler() {
            super(SlowClientProtocol.this);
        }

        @Override
        public SocketState process(SocketWrapperBase<NioChannel> socket, SocketEvent event) {
            Exchange exchange = exchanges.computeIfAbsent(idOf(socket), _ -> new Exchange());
            SocketState state = SocketState.CLOSED;
            try {
                if (event == SocketEvent.OPEN_READ) {
                    exchange.acquireSlot();
                }
                state = super.process(socket, event);
                return state;
            } finally {
                // LONG means that the headers are incomplete, and Tomcat keeps its buffers.
                if (state != SocketState.LONG || socket.isClosed()) {
                    exchanges.remove(idOf(socket));
                    exchange.releaseSlot();
                }
            }
        }

        /** Tomcat calls this when it closes a connection, even between two parts of the headers. */
        @Override
        public void release(SocketWrapperBase<NioChannel> socket) {
            super.release(socket);
            Exchange exchange = exchanges.remove(idOf(socket));
            if (exchange != null) {
                exchange.releaseSlot();
            }
        }
    }

    private static final class RequestValve extends ValveBase {

        RequestValve() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            Exchange exchange = request.getConnector().getProtocolHandler() instanceof SlowClientProtocol protocol
                    ? protocol.exchanges.get(request.getServletConnection().getConnectionId())
                    : null;
            if (exchange == null) {
                getNext().invoke(request, response);
                return;
            }
            // An authenticated request just before this one has given the slot back.
            exchange.acquireSlot();
            request.setAttribute(EXCHANGE_ATTRIBUTE, exchange);
            try {
                getNext().invoke(request, response);
            } finally {
                exchange.releaseLargeBodySlot();
            }
        }
    }

    /** What a connection holds from the first byte of a request until it is idle or closed. */
    private final class Exchange {

        private final AtomicBoolean holdsSlot = new AtomicBoolean();
        private volatile long startedAtNanos;
        private boolean holdsLargeBodySlot;

        // The wait counts toward the deadline. Otherwise each 200 slow requests in the queue would delay the others by
        // a deadline.
        void acquireSlot() {
            if (!holdsSlot.get()) {
                startedAtNanos = System.nanoTime();
                slots.acquireUninterruptibly();
                holdsSlot.set(true);
            }
        }

        void releaseSlot() {
            if (holdsSlot.getAndSet(false)) {
                slots.release();
            }
        }

        boolean tryAcquireLargeBodySlot() {
            try {
                holdsLargeBodySlot =
                        largeBodySlots.tryAcquire(CROWDED_DEADLINE.minus(age()).toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            return holdsLargeBodySlot;
        }

        void releaseLargeBodySlot() {
            if (holdsLargeBodySlot) {
                holdsLargeBodySlot = false;
                largeBodySlots.release();
            }
        }

        boolean isOverdue(boolean isCrowded) {
            // For Tomcat, a timeout of zero or less means none.
            long deadlineMillis = isCrowded ? CROWDED_DEADLINE.toMillis() : getConnectionTimeout();
            return holdsSlot.get() && deadlineMillis > 0 && age().toMillis() > deadlineMillis;
        }

        private Duration age() {
            return Duration.ofNanos(System.nanoTime() - startedAtNanos);
        }
    }
}
