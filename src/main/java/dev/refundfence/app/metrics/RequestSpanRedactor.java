package dev.refundfence.app.metrics;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.propagation.Propagator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Replaces Spring Boot's handler for the tracing spans of HTTP requests, to keep URLs and exception messages out of the spans. */
@Component
@Order(MicrometerTracingAutoConfiguration.RECEIVER_TRACING_OBSERVATION_HANDLER_ORDER)
class RequestSpanRedactor extends PropagatingReceiverTracingObservationHandler<ReceiverContext<?>>
        implements ObservationFilter {

    RequestSpanRedactor(Tracer tracer, ObjectProvider<Propagator> propagator) {
        super(tracer, propagator.getIfAvailable(() -> Propagator.NOOP));
    }

    /** Removes the URL and leaves the route's pattern, because a payment's id in the URL may be an email address. */
    @Override
    public Observation.Context map(Observation.Context context) {
        return context.removeHighCardinalityKeyValue("http.url");
    }

    /** Records only the exception's type. Its message may quote the request: Tomcat's quotes a password that is wrongly encoded. */
    @Override
    public void onError(ReceiverContext<?> context) {
        Throwable error = context.getError();
        if (error != null) {
            getRequiredSpan(context).error(new RuntimeException(error.getClass().getName()));
        }
    }
}
