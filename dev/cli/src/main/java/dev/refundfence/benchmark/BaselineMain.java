package dev.refundfence.benchmark;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * The main class of the three simpler designs that the benchmark compares with Refund Fence. It accepts the same refund
 * requests over HTTP, but checks no signature.
 */
public final class BaselineMain {
    /** A refund request, in euro cents. {@code payment} is the payment's id, which the benchmark also uses as its id at the provider. */
    public record Refund(String key, String payment, long amountMinor) {}

    /** Accepts refunds. {@code accept} returns once the refund would survive a crash; the provider is called afterwards, in the background. */
    interface Intake {
        void accept(Refund refund) throws SQLException;
    }

    private BaselineMain() {}

    /** The only argument is the name of a {@link Design}. */
    public static void main(String[] arguments) throws IOException, SQLException {
        Design design = Design.valueOf(arguments[0]);
        BaselineSteps steps = new BaselineSteps();
        Intake intake = design == Design.BARE
                ? BareLoop.start(steps)
                : NaiveWorkflow.startWorker(steps, design == Design.LOCAL);
        BenchHttp.serve(Integer.parseInt(environmentVariable("SERVER_PORT")), exchange -> {
            if (exchange.getRequestMethod().equals("GET")) {
                BenchHttp.reply(exchange, 200, "{\"status\":\"UP\"}");
                return;
            }
            JsonNode body = BenchHttp.JSON.readTree(exchange.getRequestBody());
            intake.accept(new Refund(
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    body.path("payment_id").asString(),
                    body.path("amount_minor").asLong()));
            BenchHttp.reply(exchange, 201, "{\"state\":\"ready\"}");
        });
    }

    static String environmentVariable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
