package dev.refundfence.app.metrics;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import org.springframework.stereotype.Component;

/** Removes the URL from a request's span, which keeps the route. Anybody can write the path, and a payment's id may be an email address. */
@Component
class RequestUrlFilter implements ObservationFilter {

    @Override
    public Observation.Context map(Observation.Context context) {
        return context.removeHighCardinalityKeyValue("http.url");
    }
}
