package dev.refundfence.app.settings;

import dev.refundfence.core.Causes;
import dev.refundfence.http.settings.StrictBinder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Startup failed for a reason that an operator can fix. Carries the exit status and the message to print. */
public class StartupException extends RuntimeException implements ExitCodeGenerator {

    private static final long serialVersionUID = 1L;

    private static final int EXIT_PORT_TAKEN = 1;
    private static final int EXIT_WRONG_CONFIGURATION = 2;
    public static final int EXIT_SERVICE_UNUSABLE = 3;

    private final int exitCode;

    private StartupException(int exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    public static StartupException wrongConfiguration(List<String> errors) {
        return new StartupException(
                EXIT_WRONG_CONFIGURATION, "Invalid configuration:\n  - " + String.join("\n  - ", errors), null);
    }

    /**
     * Finds an error that an operator can fix among the causes of {@code failure}; empty if there is none. Spring wraps the cause in one
     * exception per bean, and its own exit status handling does not work here, because the command line catches the exception.
     */
    public static Optional<StartupException> findIn(Throwable failure) {
        for (Throwable cause : Causes.of(failure)) {
            if (cause instanceof StartupException rejected) {
                return Optional.of(rejected);
            }
            // One of Spring's own settings has a value of the wrong type.
            if (cause instanceof BindException wrong) {
                return Optional.of(
                        wrongConfiguration(List.of(StrictBinder.typeError(wrong.getName(), wrong.getTarget()))));
            }
            if (cause instanceof PortInUseException busy) {
                String fix = "port " + busy.getPort() + " is in use by another program. Stop that program, or set"
                        + " SERVER_PORT (requests) or MANAGEMENT_SERVER_PORT (health) to another port.";
                return Optional.of(new StartupException(EXIT_PORT_TAKEN, fix, busy));
            }
        }
        return Optional.empty();
    }

    /** A required service is unavailable or misconfigured. {@code what} is the message, with the service, its address and the fix. */
    public static StartupException serviceUnusable(String what, @Nullable Throwable cause) {
        return new StartupException(EXIT_SERVICE_UNUSABLE, what, cause);
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }

    /** Keeps Spring from logging a startup failure that the command line prints itself. Listed in {@code META-INF/spring.factories}. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class Reporter implements SpringBootExceptionReporter {

        @Override
        public boolean reportException(Throwable failure) {
            return findIn(failure).isPresent();
        }
    }
}
