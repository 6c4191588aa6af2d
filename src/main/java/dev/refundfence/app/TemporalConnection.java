package dev.refundfence.app;

import io.temporal.envconfig.ClientConfigProfile;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.spring.boot.TemporalOptionsCustomizer;
import java.io.IOException;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;

/** Temporal's own environment variables keep their meaning: address, API key and TLS come from where its users expect them. */
@Configuration(proxyBeanMethods = false)
class TemporalConnection {

    @Bean
    TemporalOptionsCustomizer<WorkflowServiceStubsOptions.Builder> standardEnvironment() {
        return ours -> {
            try {
                WorkflowServiceStubsOptions theirs = ClientConfigProfile.load().toWorkflowServiceStubsOptions();
                return WorkflowServiceStubsOptions.newBuilder(theirs)
                        .setTarget(ours.build().getTarget());
            } catch (IOException | RuntimeException e) {
                throw StartRefusedException.wrongConfiguration(List.of(
                        "TEMPORAL_TLS_*, TEMPORAL_CONFIG_FILE and TEMPORAL_PROFILE must name what exists and can be read: "
                                + NestedExceptionUtils.getMostSpecificCause(e)));
            }
        };
    }
}
