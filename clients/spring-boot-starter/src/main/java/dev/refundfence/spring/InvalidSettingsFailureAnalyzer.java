package dev.refundfence.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Prints the missing or malformed settings under Spring Boot's heading "APPLICATION FAILED TO START". */
final class InvalidSettingsFailureAnalyzer extends AbstractFailureAnalyzer<InvalidSettingsException> {

    private static final String ACTION = """
            Correct these settings in application.properties or in the environment.
            For a local Refund Fence, ./refunds up prints a spring.config.import line that sets the url, caller and secret.
            A test needs no settings if it has @AutoConfigureFakeRefundClient, from dev.refundfence:refund-fence-spring-boot-starter-test.""";

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidSettingsException cause) {
        return new FailureAnalysis(
                "The Refund Fence starter is not configured correctly.\n\n" + cause.getMessage(), ACTION, cause);
    }
}
