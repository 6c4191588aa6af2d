package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settings.StartupException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.web.server.PortInUseException;

class StartFailureTest {
    @Test
    void exit_code_is_preserved_when_startup_exception_is_wrapped() {
        Throwable wrapped = wrap(StartupException.serviceUnusable("no database at db:3306", null));

        assertThat(StartupException.findIn(wrapped))
                .get()
                .extracting(StartupException::getExitCode, Throwable::getMessage)
                .containsExactly(ExitStatus.SERVICE_MISSING, "no database at db:3306");
    }

    @Test
    void wrong_configuration_is_a_usage_error() {
        Throwable wrapped = wrap(StartupException.wrongConfiguration(List.of("refunds.db.url is not set")));

        assertThat(StartupException.findIn(wrapped)).get().satisfies(failure -> {
            assertThat(failure.getExitCode()).isEqualTo(ExitStatus.USAGE_ERROR);
            assertThat(failure.getMessage()).contains("refunds.db.url is not set");
        });
    }

    @Test
    void error_message_says_how_to_change_a_port_that_is_already_in_use() {
        assertThat(StartupException.findIn(wrap(new PortInUseException(8080))))
                .get()
                .satisfies(failure ->
                        assertThat(failure.getMessage()).contains("8080", "SERVER_PORT", "MANAGEMENT_SERVER_PORT"));
    }

    @Test
    void unexpected_error_keeps_its_stack_trace() {
        assertThat(StartupException.findIn(wrap(new IllegalStateException("a fault of ours"))))
                .isEmpty();
    }

    private static Throwable wrap(Throwable reason) {
        return new IllegalStateException("bean a", new IllegalStateException("bean b", reason));
    }
}
