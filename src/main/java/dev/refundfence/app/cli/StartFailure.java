package dev.refundfence.app.cli;

import dev.refundfence.app.settings.StartRefusedException;
import java.util.Optional;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * A start-up failure that an operator can fix. Spring wraps the cause in one exception per bean, and its own exit
 * status handling does not work here, because the command line catches the exception.
 *
 * @param status the exit status
 * @param message the cause and the fix
 */
record StartFailure(int status, String message) {

    /** Searches the causes of {@code failure}; empty if an operator can fix none of them. */
    static Optional<StartFailure> within(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartRefusedException refused) {
                return Optional.of(new StartFailure(refused.getExitCode(), "" + refused.getMessage()));
            }
            if (cause instanceof BindException wrong) {
                return within(StartRefusedException.wrongType(wrong));
            }
            if (cause instanceof PortInUseException busy) {
                return Optional.of(new StartFailure(ExitStatus.WRONG, busy(busy.getPort())));
            }
        }
        return Optional.empty();
    }

    private static String busy(int port) {
        return "port " + port + " is taken by another program. Stop that program, or set SERVER_PORT (requests) or"
                + " MANAGEMENT_SERVER_PORT (health) to another port.";
    }

    /** Keeps Spring from reporting what {@link Main} prints. Registered in {@code META-INF/spring.factories}. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class Reporter implements SpringBootExceptionReporter {

        @Override
        public boolean reportException(Throwable failure) {
            return StartFailure.within(failure).isPresent();
        }
    }
}
