package dev.refundfence.app.settings;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.context.properties.bind.BindException;

/** Start-up failed for a reason that an operator can fix. Carries the exit status and the message to print. */
public class StartRefusedException extends RuntimeException implements ExitCodeGenerator {

    private static final long serialVersionUID = 1L;

    private static final int WRONG_USE = 2;
    public static final int SERVICE_MISSING = 3;

    /** The exit status of the process. */
    private final int exitCode;

    private StartRefusedException(int exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Reports all configuration errors at once. */
    public static StartRefusedException wrongConfiguration(List<String> faults) {
        return new StartRefusedException(
                WRONG_USE, "The configuration is wrong:\n  - " + String.join("\n  - ", faults), null);
    }

    /** One of Spring's own settings has a value of the wrong type. */
    public static StartRefusedException wrongType(BindException wrong) {
        return wrongConfiguration(List.of(SettingsCheck.fault(wrong.getName(), wrong.getTarget())));
    }

    /**
     * Reports a service that is unavailable or misconfigured.
     *
     * @param what names the service, its address and the fix
     */
    public static StartRefusedException serviceMissing(String what, @Nullable Throwable cause) {
        return new StartRefusedException(SERVICE_MISSING, what, cause);
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }
}
