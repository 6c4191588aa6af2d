package dev.refundfence.app.cli;

import dev.refundfence.app.text.Cells;
import dev.refundfence.provider.ReviewReason;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints what the operator API shows of one refund or payment. */
record ReviewText(PrintWriter out, JsonNode details) {

    void print() {
        Cells.fields(out, details.path(isPayment() ? "payment" : "refund"));
        section("Claims", "claims", "attempt kind claimed_at called_at outcome ended_as refunded_minor");
        section(
                "Evidence",
                "evidence",
                "id kind attempt outcome verified unread provider_refund_id amount_minor currency detail");
        printReasons();
        section("Changes", "transitions", "at from_state to_state cause actor reason");
        section(
                "Resolutions",
                "resolutions",
                "id resolution status effect evidence reason proposed_by approved_by applied_at");

        printStanding();
        JsonNode proposal = proposal();
        if (proposal != null) {
            printProposal(proposal);
        }
    }

    // The provider's reasons get their own section, because the table of evidence would cut them short.
    private void printReasons() {
        List<String> reasons = details.path("evidence")
                .valueStream()
                .filter(seen -> seen.hasNonNull("reason"))
                .map(seen -> seen.path("detail").asString("") + ": "
                        + seen.path("reason").asString())
                .distinct()
                .toList();
        if (!reasons.isEmpty()) {
            out.printf("%nThe provider's reasons%n");
            reasons.forEach(reason -> out.println("  " + Cells.clean(reason)));
        }
    }

    private void printStanding() {
        String outflow = "id kind reference state amount_minor currency counted_minor operation_key source in_doubt";
        section("Outflows", "outflows", outflow);
        section("Suspects: other money that may have paid the same debt", "suspects", outflow);
        if (!details.path("later_refunds").isEmpty()) {
            out.printf("%nOther refunds that may be for the same debt%n");
            details.path("later_refunds").forEach(key -> out.println("  " + Cells.clean(key.asString())));
        }
        section("Cases", "cases", "id reason operation_key outflow amount_minor since accepted");
        if (details.path("cancel_requested").asBoolean()) {
            out.printf("%nIts caller has cancelled it.%n");
        }
        section("Open disputes", "open_disputes", "id amount_minor currency since");
        if (details.path("disputed").asBoolean()) {
            out.printf("%nThe payment is disputed.%n");
        }
        if (details.path("refund")
                .path("review_reason")
                .asString("")
                .equals(ReviewReason.INSUFFICIENT_BALANCE.word())) {
            out.printf("%n%s%n", LowBalanceCommand.NEXT_STEP);
        }
        out.printf("%nVersion %s%n", word(details.path("version")));
        if (!details.path("choices").isEmpty()) {
            out.printf("%nChoices%n");
            details.path("choices").forEach(this::printChoice);
            out.printf(
                    "%nTo decide:%n  ./refunds review resolve --version %s --resolution CHOICE --evidence REF --reason TEXT %s%n",
                    word(details.path("version")), name());
        }
    }

    // Not a table, which would cut the obstacle's advice short.
    private void printChoice(JsonNode choice) {
        String remark =
                choice.path("needs_approval").asBoolean() ? "needs a second operator" : "one operator may decide";
        if (choice.hasNonNull("code")) {
            remark = "not now, " + choice.path("code").asString() + ": "
                    + choice.path("detail").asString();
        }
        out.printf("  %-22s %s%n", word(choice.path("resolution")), Cells.clean(remark));
    }

    /** The proposal that can be approved now; null if there is none. */
    @Nullable
    JsonNode proposal() {
        JsonNode stored = details.hasNonNull("proposal")
                ? resolution(details.path("proposal").asLong())
                : null;
        // The present effect of a send also names the payment's other money.
        return stored == null ? null : ((ObjectNode) stored).deepCopy().set("effect", details.path("effect"));
    }

    /** Null unless the refund or payment has a resolution with this id. */
    @Nullable
    JsonNode resolution(long id) {
        return details.path("resolutions")
                .valueStream()
                .filter(resolution -> resolution.path("id").asLong() == id)
                .findAny()
                .orElse(null);
    }

    void printProposal(JsonNode proposal) {
        long id = proposal.path("id").asLong();
        out.printf("%nWaits for approval%n");
        Cells.fields(out, proposal);
        out.printf(
                "%nTo approve it:%n  ./refunds review approve --proposal %s --effect '%s' %s%n",
                id, word(proposal.path("effect")), name());
        out.printf("To turn it down:%n  ./refunds review reject --proposal %s --reason TEXT %s%n", id, name());
    }

    /** The arguments that name the refund or payment; they must end a command. */
    String name() {
        JsonNode subject = details.path(isPayment() ? "payment" : "refund");
        String scope = word(subject.path("scope"));
        return isPayment()
                ? "--payment=" + scope + "/" + word(subject.path("payment_id"))
                : "--scope=" + scope + " -- " + word(subject.path("operation_key"));
    }

    private boolean isPayment() {
        return details.has("payment");
    }

    private void section(String title, String field, String columns) {
        Cells.section(out, title, details.path(field), columns);
    }

    /** Replaces what a shell would interpret, because these lines are pasted into one. */
    private static String word(JsonNode value) {
        return value.asString("").replaceAll("[^A-Za-z0-9._:@ -]", "_");
    }
}
