package dev.refundfence.client;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and restores the current thread's OpenTelemetry trace as a <a href="https://www.w3.org/TR/trace-context/">W3C</a>
 * {@code traceparent}, which contains only IDs. Does nothing if the OpenTelemetry API is not on the class path. Thread-safe.
 */
public final class TraceParent {

    static final String HEADER = "traceparent";

    private static final boolean HAS_OPEN_TELEMETRY = hasOpenTelemetry();

    private TraceParent() {}

    /** The current span's {@code traceparent}, of 55 characters; null outside a trace. */
    public static @Nullable String current() {
        return HAS_OPEN_TELEMETRY ? OpenTelemetry.current() : null;
    }

    /**
     * Runs {@code work} on this thread, inside the trace {@code traceParent}, a value from {@link #current}. A null or malformed value is
     * ignored.
     */
    public static void runIn(@Nullable String traceParent, Runnable work) {
        (HAS_OPEN_TELEMETRY && traceParent != null ? OpenTelemetry.wrap(traceParent, work) : work).run();
    }

    private static boolean hasOpenTelemetry() {
        try {
            Class.forName("io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator");
            return true;
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    /** Holds every use of OpenTelemetry, so that it is loaded only if that optional dependency is present. */
    private static final class OpenTelemetry implements TextMapGetter<String> {

        static @Nullable String current() {
            Map<String, String> headers = new HashMap<>();
            W3CTraceContextPropagator.getInstance()
                    .inject(Context.current(), headers, (carrier, name, value) -> headers.put(name, value));
            return headers.get(HEADER);
        }

        static Runnable wrap(String traceParent, Runnable work) {
            return W3CTraceContextPropagator.getInstance()
                    .extract(Context.current(), traceParent, new OpenTelemetry())
                    .wrap(work);
        }

        // The shop chooses OpenTelemetry's version, and older ones have no default for this method.
        @Override
        @SuppressWarnings("deprecation")
        public Iterable<String> keys(String traceParent) {
            return List.of(HEADER);
        }

        @Override
        public @Nullable String get(@Nullable String traceParent, String name) {
            return name.equals(HEADER) ? traceParent : null;
        }
    }
}
