package dev.refundfence.app.metrics;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import org.springframework.stereotype.Component;

/**
 * Removes the URL from an HTTP request's tracing span, and leaves only the route's pattern. The URL is untrusted text and may be personal
 * data, because a payment's id may be an email address.
 */
@Component
class RequestUrlFilter implements ObservationFilter {

    @Override
    public Observation.Context map(Observation.Context context) {
        return context.removeHighCardinalityKeyValue("http.url");
    }
}
