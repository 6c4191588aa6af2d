package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.NoResponseException;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.cli.submit.Order.RefundLine;
import dev.refundfence.app.cli.submit.Sender.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Fetches the current state of each refund in a file. Read-only. */
public final class Outcomes {

    private final Connection connection;
    private final Sender sender;
    private final Map<Long, String> refusals;

    /**
     * The state of one line.
     *
     * @param outcome the refund's state, {@code not_accepted}, or {@code conflict} if the key belongs to a different
     *     refund
     * @param code why it failed, waits or was refused; null if unknown
     * @param refund the application's response; null unless it is this line's refund
     */
    public record Outcome(
            long line,
            String key,
            String outcome,
            @Nullable String code,
            @Nullable JsonNode refund) {

        /** Returns this record as single-line JSON. */
        public String json() {
            return Json.write(this);
        }
    }

    /**
     * Creates the reader without sending a request.
     *
     * @param retryFor how long to retry one line
     * @param refusals refusal codes by line, from the result file; the application does not store every refusal
     * @param progress gets a short message before each wait, and an empty string after each response
     */
    public Outcomes(Connection connection, Duration retryFor, Map<Long, String> refusals, Consumer<String> progress) {
        this.connection = connection;
        this.sender = new Sender(connection, retryFor, new Stop(), progress);
        this.refusals = refusals;
    }

    /** Reports the lines in file order. The file must have passed {@link Check}. */
    public void forEach(InputFile input, Consumer<Outcome> report) throws IOException {
        try (Lines lines = input.lines()) {
            for (Line line = lines.next(); line != null; line = lines.next()) {
                if (!(line instanceof Line.Good good) || !input.isUnchanged()) {
                    throw new IllegalArgumentException(
                            "the file was changed while it was being read; run the same command again");
                }
                if (!(good.order() instanceof RefundLine order)) {
                    throw new IllegalArgumentException(
                            "--outcome takes a file of refunds; payments have their final answers in the result file");
                }
                report.accept(lookUp(line.number(), order));
            }
        }
    }

    private Outcome lookUp(long line, RefundLine order) {
        Reply reply = sender.send(Call.get("/v1/refunds/" + Call.part(order.key())));
        if (reply == null) {
            throw new NoResponseException(
                    "no answer from " + connection.url() + " about line " + line + "; run the same command again");
        }
        // A 404 from another service or for an unknown path does not mean that the refund is missing.
        if (reply.code().equals("not_found") && !reply.detail().startsWith("nothing is served")) {
            return new Outcome(line, order.key(), "not_accepted", refusals.get(line), null);
        }
        if (!reply.isSuccess() || !Verdict.isAbout(reply, order)) {
            throw new RefusedException("status " + reply.status() + " " + reply.code() + " about line " + line
                    + "; check REFUNDS_URL, REFUNDS_CLIENT and REFUNDS_SECRET");
        }
        if (!Json.read(reply.body(), RefundLine.class).content().equals(order.content())) {
            return new Outcome(line, order.key(), "conflict", "operation_key_conflict", null);
        }
        JsonNode refund = reply.json();
        String code = Stream.of("review_reason", "failure_code", "pending_reason")
                .filter(refund::hasNonNull)
                .map(name -> refund.path(name).asString())
                .findFirst()
                .orElse(null);
        return new Outcome(line, order.key(), refund.path("state").asString(), code, refund);
    }
}
