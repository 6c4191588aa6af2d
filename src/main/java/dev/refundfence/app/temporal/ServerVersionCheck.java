package dev.refundfence.app.temporal;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.StartupException;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses to start with a Temporal server that does not tell us whether a run was cancelled. */
final class ServerVersionCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ServerVersionCheck.class);
    private static final Pattern VERSION = Pattern.compile("1\\.(\\d{1,4})\\..*");
    private static final int MIN_MINOR_VERSION = 27;

    private ServerVersionCheck() {}

    /** {@code stubs} must not be a client's, because Temporal Cloud rejects their namespace header on this call. */
    static void run(WorkflowServiceStubs stubs, RefundsProperties settings) {
        try {
            check(
                    stubs.blockingStub()
                            .getSystemInfo(GetSystemInfoRequest.getDefaultInstance())
                            .getServerVersion(),
                    settings);
        } catch (StatusRuntimeException e) {
            LOG.warn(
                    "Temporal's version cannot be checked, and must be 1.{} or newer: {}",
                    MIN_MINOR_VERSION,
                    e.getMessage());
        }
    }

    static void check(String version, RefundsProperties settings) {
        Matcher parts = VERSION.matcher(version);
        if (parts.matches() && Integer.parseInt(parts.group(1)) < MIN_MINOR_VERSION) {
            String problem =
                    "Temporal %s does not report that a run was cancelled, so a cancelled refund can be paid. Upgrade it to 1.%s or newer."
                            .formatted(version, MIN_MINOR_VERSION);
            settings.errorUnlessAccepted("old-temporal", problem).ifPresent(error -> {
                throw StartupException.wrongConfiguration(List.of(error));
            });
        }
    }
}
