package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.text.Cells;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Lists a caller's own refunds. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "Lists your refunds.",
        footer = "With --json, each page is printed as one line.")
final class ListCommand extends PrintingCommand {

    private static final String COLUMNS =
            "operation_key payment_id amount_minor currency state provider provider_refund_id updated_at";

    @Option(
            names = "--state",
            description = "Filter by state: ready, running, succeeded, failed, manual_review, returned or cancelled.")
    private @Nullable String state;

    @Option(names = "--payment", paramLabel = "ID", description = "Filter by payment.")
    private @Nullable String payment;

    @Option(names = "--provider", description = "Filter by provider.")
    private @Nullable String provider;

    @Option(names = "--provider-refund-id", paramLabel = "ID", description = "Filter by the provider's refund id.")
    private @Nullable String providerRefundId;

    @Option(names = "--bank-reference", paramLabel = "ARN", description = "Filter by bank reference.")
    private @Nullable String bankReference;

    @Option(names = "--batch", paramLabel = "ID", description = "Filter by batch.")
    private @Nullable String batch;

    @Option(names = "--limit", defaultValue = "50", description = "Maximum number of refunds (${DEFAULT-VALUE}).")
    private int limit;

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new IllegalArgumentException("--limit must be at least 1, but is " + limit);
        }
        Connection connection = ClientLogin.connect();
        PrintWriter out = out();
        ArrayNode rows = JsonMapper.shared().createArrayNode();
        String cursor = null;
        int left = limit;
        do {
            Reply reply = connection.sendExpectingSuccess(Call.get(
                    "/v1/refunds?limit=" + Math.min(left, PAGE) + filter() + Call.parameter("cursor", cursor)));
            JsonNode page = reply.json();
            if (json) {
                out.println(reply.body());
            } else {
                page.path("items").forEach(rows::add);
            }
            left -= page.path("items").size();
            cursor = page.path("next_cursor").asString(null);
        } while (cursor != null && left > 0);
        if (!json) {
            Cells.print(out, rows, COLUMNS);
            if (cursor != null) {
                out.println("  … and more: --limit " + 10L * limit);
            }
        }
        out.flush();
        return ExitStatus.DONE;
    }

    private String filter() {
        return Call.parameter("state", state)
                + Call.parameter("payment_id", payment)
                + Call.parameter("provider", provider)
                + Call.parameter("provider_refund_id", providerRefundId)
                + Call.parameter("bank_reference", bankReference)
                + Call.parameter("batch_id", batch);
    }
}
