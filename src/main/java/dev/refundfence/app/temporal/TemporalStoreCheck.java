package dev.refundfence.app.temporal;

import dev.refundfence.activity.RefundActivitiesImpl;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.GetClusterInfoRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Asks the Temporal server, when first needed, whether it stores in MySQL, which compares its workflow ids without case. Thread-safe. */
@Component
final class TemporalStoreCheck implements RefundActivitiesImpl.TemporalStore {

    private static final Pattern CLOUD_ADDRESS = Pattern.compile(".*\\.(tmprl\\.cloud|api\\.temporal\\.io):\\d+");

    private final WorkflowServiceStubs stubs;
    private volatile @Nullable Boolean mayBeMysql;

    TemporalStoreCheck(WorkflowServiceStubs stubs) {
        this.stubs = stubs;
    }

    @Override
    public boolean mayIgnoreCaseOfIds() {
        Boolean answer = mayBeMysql;
        if (answer == null) {
            answer = !isTemporalCloud(stubs.getOptions().getTarget()) && askServer();
            mayBeMysql = answer;
        }
        return answer;
    }

    static boolean isTemporalCloud(@Nullable String address) {
        return address != null && CLOUD_ADDRESS.matcher(address).matches();
    }

    private boolean askServer() {
        try {
            // The name of the server's SQL plugin: "mysql8" in Temporal 1.31.
            return stubs.blockingStub()
                    .getClusterInfo(GetClusterInfoRequest.getDefaultInstance())
                    .getPersistenceStore()
                    .contains("mysql");
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                // Temporal's default authorizer denies this call to a worker that has rights only in its namespace.
                case PERMISSION_DENIED -> true;
                // The embedded test server, which stores in memory.
                case UNIMPLEMENTED -> false;
                default -> throw e;
            };
        }
    }
}
