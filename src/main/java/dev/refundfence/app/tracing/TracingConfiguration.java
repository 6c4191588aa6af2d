package dev.refundfence.app.tracing;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteAnswer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.opentracingshim.OpenTracingShim;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientInterceptor;
import io.temporal.opentracing.OpenTracingClientInterceptor;
import io.temporal.opentracing.OpenTracingOptions;
import io.temporal.opentracing.OpenTracingWorkerInterceptor;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** Exports traces as OpenTelemetry's standard environment variables say (docs/reference/metrics.md). */
@Configuration(proxyBeanMethods = false)
@ConditionalOnExpression(
        "environment['OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'] > '' or environment['OTEL_EXPORTER_OTLP_ENDPOINT'] > ''")
class TracingConfiguration {

    private static final Map<String, String> DEFAULTS = Map.of(
            "otel.service.name", "refund-fence",
            "otel.exporter.otlp.protocol", "http/protobuf",
            "otel.metrics.exporter", "none",
            "otel.logs.exporter", "none",
            // No baggage: a stranger's would be copied into the workflow's history.
            "otel.propagators", "tracecontext");

    /** Wrapped, because Temporal's starter would trace the worker a second time. */
    record Traces(AutoConfiguredOpenTelemetrySdk sdk) implements AutoCloseable {

        OpenTelemetry api() {
            return sdk.getOpenTelemetrySdk();
        }

        OpenTracingOptions forTemporal() {
            return OpenTracingOptions.newBuilder()
                    .setTracer(OpenTracingShim.createTracerShim(api()))
                    .build();
        }

        @Override
        public void close() {
            sdk.getOpenTelemetrySdk().close();
        }
    }

    @Bean
    Traces traces() {
        return new Traces(AutoConfiguredOpenTelemetrySdk.builder()
                .addPropertiesSupplier(() -> DEFAULTS)
                .disableShutdownHook()
                .build());
    }

    @Bean
    RequestSpans requestSpans(Traces traces) {
        return new RequestSpans(traces.api());
    }

    @Bean
    WorkflowClientInterceptor startSpans(Traces traces) {
        return new OpenTracingClientInterceptor(traces.forTemporal());
    }

    @Bean
    @Order(2) // The last interceptor is the outermost.
    WorkerInterceptor stepSpans(Traces traces) {
        return new OpenTracingWorkerInterceptor(traces.forTemporal());
    }

    /** Only our own words and numbers: what a provider or a caller wrote may be personal. */
    @Bean
    @Order(1)
    WorkerInterceptor stepResults() {
        return new WorkerInterceptorBase() {
            @Override
            public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
                return new ActivityInboundCallsInterceptorBase(next) {
                    @Override
                    public ActivityOutput execute(ActivityInput input) {
                        for (Object argument : input.getArguments()) {
                            describe(argument);
                        }
                        ActivityOutput output = super.execute(input);
                        describe(output.getResult());
                        return output;
                    }
                };
            }
        };
    }

    private static void describe(Object value) {
        switch (value) {
            case Fence fence ->
                Span.current().setAttribute("refund.attempt", fence.attempt().number());
            case ClaimAnswer claim -> result(claim.result());
            case CallReport call -> result(call.verdict());
            case WriteAnswer write -> result(write.result());
            case null, default -> {}
        }
    }

    private static void result(Enum<?> result) {
        Span.current().setAttribute("refund.result", result.name().toLowerCase(Locale.ROOT));
    }
}
