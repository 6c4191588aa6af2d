package dev.refundfence.benchmark;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;

/** The worker process of a naive workflow, which the benchmark compares with Refund Fence. */
public final class BaselineMain {
    /** A refund request, in euro cents. {@code payment} is the payment's id, which the benchmark also uses as its id at the provider. */
    public record Refund(String key, String payment, long amountMinor) {}

    private BaselineMain() {}

    /** The only argument is the name of a {@link Design}. */
    public static void main(String[] arguments) throws IOException, SQLException {
        Design design = Design.valueOf(arguments[0]);
        NaiveWorkflow.startWorker(new BaselineSteps(), design == Design.LOCAL);
        BenchHttp.serve(
                Integer.parseInt(environmentVariable("MANAGEMENT_SERVER_PORT")),
                health -> BenchHttp.respond(health, 200, "{\"status\":\"UP\"}"));
    }

    static String environmentVariable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
