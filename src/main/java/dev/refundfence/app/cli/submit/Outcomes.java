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

/** Looks up how each refund of a file stands now. It only reads. */
public final class Outcomes {

    private final Connection connection;
    private final Sender sender;
    private final Map<Long, String> refusals;

    /**
     * How one line ended.
     *
     * @param outcome the refund's state, or {@code not_accepted}, or {@code conflict} if its key names another refund
     * @param code why it failed, waits or was refused; null if nothing is known
     * @param refund the application's own answer; null unless it is this line's refund
     */
    public record Outcome(
            long line,
            String key,
            String outcome,
            @Nullable String code,
            @Nullable JsonNode refund) {

        /** In one line. */
        public String json() {
            return Json.write(this);
        }
    }

    /**
     * Asks nothing yet.
     *
     * @param patience how long to ask for one line
     * @param refusals by line, why it was refused when it was sent: the application does not store every refusal
     * @param news gets a few words before each wait, and an empty text after each answer
     */
    public Outcomes(Connection connection, Duration patience, Map<Long, String> refusals, Consumer<String> news) {
        this.connection = connection;
        this.sender = new Sender(connection, patience, new Stop(), news);
        this.refusals = refusals;
    }

    /** In the order of the file, which was checked before. */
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
        // Another service's 404, or that of an unknown path, does not say that the refund is missing.
        if (reply.code().equals("not_found") && !reply.detail().startsWith("nothing is served")) {
            return new Outcome(line, order.key(), "not_accepted", refusals.get(line), null);
        }
        if (!reply.isGood() || !Verdict.isAbout(reply, order)) {
            throw new RefusedException("status " + reply.status() + " " + reply.code() + " about line " + line
                    + "; check REFUNDS_URL, REFUNDS_CLIENT and REFUNDS_SECRET");
        }
        if (!Json.read(reply.body(), RefundLine.class).meaning().equals(order.meaning())) {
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
