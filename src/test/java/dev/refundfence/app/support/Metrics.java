package dev.refundfence.app.support;

import dev.refundfence.services.Stack;
import java.util.Objects;
import org.springframework.web.client.RestClient;

/** Reads the application's Prometheus metrics. */
public record Metrics(RestClient application) {

    public static Metrics of(Stack stack) {
        return new Metrics(RestClient.create(stack.applicationManagementUrl()));
    }

    public String page() {
        return Objects.requireNonNull(
                application.get().uri("/actuator/prometheus").retrieve().body(String.class));
    }

    /** The sum of all series with this prefix. Labels must be in alphabetical order. */
    public double sum(String series) {
        return page().lines()
                .filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
