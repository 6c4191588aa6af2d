package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One table of operators' commands gets the same answers from the desk's forms and from the operator API. */
@Tag("service")
@Tag("slow")
class OperatorCommandsTest {

    private static final String TRANSFER = "paid_another_way";
    private static final String NOTHING_MOVED = "confirm_nothing_moved";

    private final DeskFixture desk = DeskFixture.shared();
    private final StoreFixture store = desk.store;

    /** Each method reads what the operator would see. Its result sends the command later, and gives the API's word for the answer. */
    private interface Channel {

        Supplier<String> decision(String operator, long refund, String resolution);

        Supplier<String> approvalOfProposal(String operator, long refund);

        Supplier<String> approvalOfRefund(String operator, long refund);
    }

    private record Command(String name, String answer, Function<Channel, String> run) {}

    private List<Command> table() {
        return List.of(
                new Command(
                        "allowed alone",
                        "applied",
                        by -> by.decision("ann", smallInReview(), NOTHING_MOVED).get()),
                new Command(
                        "allowed for two",
                        "awaiting_approval",
                        by -> by.decision("ann", desk.failed(), TRANSFER).get()),
                new Command(
                        "approved by another",
                        "applied",
                        by -> by.approvalOfProposal("bob", proposed(by)).get()),
                new Command(
                        "own proposal",
                        "self_approval",
                        by -> by.approvalOfProposal("ann", proposed(by)).get()),
                new Command(
                        "wrong role",
                        "role_missing",
                        by -> by.decision("vera", inReview(), NOTHING_MOVED).get()),
                new Command("stale after newer evidence", "review_changed", by -> stale(by, this::hinted)),
                new Command("stale after another refund", "review_changed", by -> stale(by, this::anotherRefund)),
                new Command("stale approval", "review_changed", by -> {
                    long refund = proposed(by);
                    Supplier<String> approval = by.approvalOfProposal("bob", refund);
                    anotherRefund(refund);
                    return approval.get();
                }),
                new Command(
                        "transfer under an open dispute", "payment_disputed", by -> transfer(by, Dispute.Status.OPEN)),
                new Command("transfer after a lost dispute", "may_be_paid", by -> transfer(by, Dispute.Status.LOST)),
                new Command("nothing moved while an outflow counts", "payout_recorded", by -> {
                    var fence = store.newStartedSend();
                    store.storeResponse(
                            fence, NextAction.SEND, new ProviderOutcome.Pending("pr-" + fence.jobId(), "slow"));
                    return by.decision("ann", store.moveToReview(fence).jobId(), NOTHING_MOVED)
                            .get();
                }),
                new Command(
                        "approval of a refund",
                        "applied",
                        by -> by.approvalOfRefund("bob", askedFor()).get()),
                new Command("approval after other refunds", "review_changed", by -> {
                    long refund = askedFor();
                    Supplier<String> approval = by.approvalOfRefund("bob", refund);
                    anotherRefund(refund);
                    return approval.get();
                }));
    }

    @Test
    void desk_and_api_return_same_results_for_operator_actions() {
        List<String> wrong = new ArrayList<>();
        System.out.printf(Locale.ROOT, "%-38s | %-18s | %s%n", "command", "desk", "API");
        for (Command command : table()) {
            String atDesk = command.run().apply(new Forms());
            String byApi = command.run().apply(new Api());
            String line = String.format(Locale.ROOT, "%-38s | %-18s | %s", command.name(), atDesk, byApi);
            System.out.println(line);
            if (!atDesk.equals(command.answer()) || !byApi.equals(command.answer())) {
                wrong.add(line + ", expected " + command.answer());
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void manual_payout_cannot_be_recorded_through_bulk_form() {
        assertThat(new Forms().decisionInBulk("ann", inReview(), TRANSFER).get())
                .isEqualTo("bulk_not_supported");
    }

    /** Within the limit for acting alone. */
    private long smallInReview() {
        var request = StoreFixture.request(store.payment(), 100);
        store.refundIntake.accept(request);
        return store.moveToReview(store.claimed(store.rows.jobId(request.key())))
                .jobId();
    }

    private long inReview() {
        return store.inReview().jobId();
    }

    private long proposed(Channel by) {
        long refund = desk.failed();
        assertThat(by.decision("ann", refund, TRANSFER).get()).isEqualTo("awaiting_approval");
        return refund;
    }

    /** A refund that ann has asked for, and that waits for its approval. */
    private long askedFor() {
        String payment = store.payment();
        Map<String, Object> refund = Map.of(
                "dry_run",
                false,
                "caller",
                "shop",
                "operation_key",
                payment,
                "payment_id",
                payment,
                "amount_minor",
                1_500,
                "currency",
                "EUR");
        call("ann", "/refunds", refund);
        assertThat(desk.as("bob").open("/desk?cause=held_approval").text()).contains("€15.00", "Ledger · default");
        return store.engine
                .refundQueries
                .find(Scope.ALL, RefundViewModels.parseKey("shop", payment))
                .refund()
                .id();
    }

    private void hinted(long refund) {
        store.storeWebhook(refund, new ProviderOutcome.Succeeded("pr-" + refund), false);
    }

    private void anotherRefund(long refund) {
        store.accepted(desk.payment(refund));
    }

    private String stale(Channel by, LongConsumer change) {
        long refund = desk.failed();
        Supplier<String> decision = by.decision("ann", refund, TRANSFER);
        change.accept(refund);
        return decision.get();
    }

    private String transfer(Channel by, Dispute.Status dispute) {
        long refund = desk.failed();
        desk.dispute(refund, dispute);
        return by.decision("ann", refund, TRANSFER).get();
    }

    private String key(long refund) {
        return desk.key(refund).operationKey().value();
    }

    /** A GET if {@code body} is null. */
    private JsonNode call(String operator, String path, Map<String, ?> body) {
        var client = new OperatorClient(desk.address, OperatorClient.basic(operator, DeskFixture.SECRET));
        return body == null
                ? client.get(OperatorClient.ROOT + path).body()
                : client.post(OperatorClient.ROOT + path, JsonMapper.shared().writeValueAsString(body))
                        .body();
    }

    private final class Api implements Channel {

        @Override
        public Supplier<String> decision(String operator, long refund, String resolution) {
            var body = Map.of("resolution", resolution, "version", version(refund), "evidence", "e", "reason", "r");
            return () -> answer(call(operator, "/reviews/shop/" + key(refund) + "/resolutions", body));
        }

        @Override
        public Supplier<String> approvalOfProposal(String operator, long refund) {
            JsonNode proposal = call(operator, "/refunds/shop/" + key(refund), null)
                    .path("resolutions")
                    .path(0);
            var body = Map.of("effect", proposal.path("effect").asString());
            return () ->
                    answer(call(operator, "/resolutions/" + proposal.path("id").asLong() + "/approve", body));
        }

        @Override
        public Supplier<String> approvalOfRefund(String operator, long refund) {
            var shown = call(operator, "/refunds/shop/" + key(refund), null);
            var body = Map.of("effect", shown.path("effect").asString());
            return () -> answer(
                    call(operator, "/resolutions/" + shown.path("proposal").asLong() + "/approve", body));
        }

        private String version(long refund) {
            return call("ann", "/refunds/shop/" + key(refund), null)
                    .path("version")
                    .asString();
        }

        private static String answer(JsonNode body) {
            return body.path(body.has("code") ? "code" : "status").asString(body.toString());
        }
    }

    /** Where a page offers no such form, it is forged, so that the answer does not come from a missing button. */
    private final class Forms implements Channel {

        @Override
        public Supplier<String> decision(String operator, long refund, String resolution) {
            Page form = desk.as(operator).open(desk.page("refund", refund));
            String[] forged = !form.offered().isEmpty()
                    ? new String[0]
                    : new String[] {
                        "caller",
                        "shop",
                        "key",
                        key(refund),
                        "seen",
                        Instant.EPOCH.toString(),
                        "version",
                        store.reviewState(refund).version()
                    };
            return () -> answer(form.decide("/desk/decide", resolution, forged));
        }

        Supplier<String> decisionInBulk(String operator, long refund, String resolution) {
            Page list = desk.as(operator).open("/desk/many?cause=outcome_unknown");
            String row = list.valueStartingWith("shop/" + key(refund) + "/");
            return () -> answer(list.decide("/desk/many/decide", resolution, "selected", row));
        }

        @Override
        public Supplier<String> approvalOfProposal(String operator, long refund) {
            Page page = desk.as(operator).open(desk.page("refund", refund));
            return () -> answer(page.send("/desk/approve"));
        }

        @Override
        public Supplier<String> approvalOfRefund(String operator, long refund) {
            Page page = desk.as(operator).open(desk.page("approval", refund));
            return () -> answer(page.send("/desk/approvals/approve", "alone", ""));
        }

        // The result is at the top. Further down a page may name obstacles in the same words.
        private static String answer(Page page) {
            Map<String, String> codes = new HashMap<>(Map.of(
                    "Your decision has been applied", "applied",
                    "approved and applied", "applied",
                    "when someone else approves it", "awaiting_approval",
                    "1 refund approved", "applied",
                    "Your role does not allow this", "role_missing",
                    "the effect of proposal", "review_changed"));
            List.of(
                            "self_approval",
                            "review_changed",
                            "bulk_not_supported",
                            "payment_disputed",
                            "may_be_paid",
                            "payout_recorded")
                    .forEach(code -> codes.put(message("rejection." + code), code));
            String text = page.text();
            return codes.keySet().stream()
                    .filter(text::contains)
                    .min(Comparator.comparingInt(text::indexOf))
                    .map(codes::get)
                    .orElse(text);
        }
    }
}
