package dev.refundfence.app.upgrade;

import static dev.refundfence.app.upgrade.RecordedProviders.ACTIVE;
import static dev.refundfence.app.upgrade.RecordedProviders.PAUSED;
import static dev.refundfence.app.upgrade.Users.ok;
import static dev.refundfence.services.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.app.upgrade.Users.Request;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.StackOperators.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/**
 * What a shop and its operators do before a dump is taken. Each story has a payment of 100.00 and usually a refund of 30.00, and both have
 * the story's name. {@code expected.txt} says how each story ends after an upgrade.
 */
final class DumpScenario {

    private static final String HEADER = "operation_key,payment_id,amount,currency\n";

    private final Users users;
    private final OperatorProbe operators;
    private final Operator reviewer;
    private final RecordedProviders providers;
    private final List<Request> requests = new ArrayList<>();

    DumpScenario(Users users, RecordedProviders providers) {
        this.users = users;
        this.operators = users.operators();
        this.reviewer = users.stack().operators().first();
        this.providers = providers;
    }

    /** Ends by killing the application. Returns the shop's requests that it may repeat later. */
    List<Request> play(Receiver events) {
        finishedRefunds();
        rejectedRequests();
        approvals();
        cases();
        awaitNone("outbox_events WHERE delivered_at IS NULL");
        events.behaviour = Receiver.status(503);
        reviews();
        unsentRefunds();
        batches();
        crashDuringSends();
        return requests;
    }

    private void finishedRefunds() {
        refund(payment(ACTIVE, "paid"), "succeeded");
        refund(payment(ACTIVE, "erased"), "succeeded");
        ok(operators.post(reviewer, "/payments/shop/erased/erase", "{\"reason\":\"ticket\"}"));
        refund(payment(ACTIVE, "failed", "decline-next expired_card"), "failed");
        send(refundRequest(payment(ACTIVE, "too_large"), 20_000));

        // The cancel has overtaken the shop's request, which arrives only after the upgrade.
        ok(users.send(new Request("POST", "/v1/refunds/cancelled_first/cancel", "", "")));
        requests.add(refundRequest(payment(ACTIVE, "cancelled_first"), 3_000));

        for (String name : List.of("returned", "returned_payout")) {
            refund(payment(ACTIVE, name), "succeeded");
            atProvider(ACTIVE, name, "change-refunds-to failed");
            users.awaitStatus(name, "returned");
        }
        decide("returned_payout", "paid_another_way");
        refund(payment(ACTIVE, "manual_payout", "decline-next expired_card"), "failed");
        decide("manual_payout", "paid_another_way");

        possibleDuplicate(ACTIVE, "already_paid");
        decide("already_paid", "already_paid");
    }

    private void rejectedRequests() {
        refund(payment(ACTIVE, "reused_key"), "succeeded");
        assertThat(users.send(refundRequest("reused_key", 1_000)).text("code")).isEqualTo("operation_key_conflict");

        // The payment is registered only after an operator has dismissed its refund request.
        users.send(refundRequest("dismissed", 3_000));
        DeskClient.of(users.stack(), reviewer)
                .open("/desk/rejected")
                .send("/desk/rejected/dismiss", "selected", "shop/dismissed", "reason", "gave a voucher");
        send(refundRequest(payment(ACTIVE, "dismissed"), 3_000));
        users.awaitStatus("dismissed", "cancelled");
    }

    private void approvals() {
        ok(send(refundRequest(payment(ACTIVE, "needs_approval"), 7_000)));
        ok(send(refundRequest(payment(ACTIVE, "not_approved"), 7_000)));
        String proposal = operators.get("/refunds/shop/not_approved").text("proposal");
        ok(operators.post(reviewer, "/resolutions/" + proposal + "/reject", "{\"reason\":\"not owed\"}"));
    }

    private void cases() {
        for (String name : List.of("open_case", "accepted_case")) {
            refund(payment(ACTIVE, name), "succeeded");
            atProvider(ACTIVE, name, "refund-in-dashboard 3000");
            await().until(() -> !operators
                    .get("/payments/shop/" + name)
                    .body()
                    .path("cases")
                    .isEmpty());
        }
        String path = "/payments/shop/accepted_case";
        awaitRest("accepted_case");
        JsonNode payment = operators.get(path).body();
        ok(operators.post(
                reviewer, path + "/resolutions", """
                {"resolution":"accept_difference","case_id":%s,"version":%s,"evidence":"ticket","reason":"goodwill"}\
                """.formatted(payment.at("/cases/0/id"), payment.path("version"))));
        users.approve(path);

        ok(operators.upload("/settlements/" + ACTIVE + "?name=day.csv&refunds=2&force=true", """
                provider_refund_id,amount_minor,currency,status
                %s,3000,EUR,succeeded
                re_unknown,500,EUR,succeeded
                """.formatted(
                        providers.refundId("pi_paid"))));
    }

    private void reviews() {
        refund(payment(ACTIVE, "low_balance", "decline-next balance_insufficient"), "manual_review");
        refund(payment(ACTIVE, "not_found", "decline-next resource_missing"), "manual_review");
        refund(payment(ACTIVE, "odd_decline", "decline-next unheard_of"), "manual_review");
        refund(payment(ACTIVE, "other_amount", "overstate-by 1"), "manual_review");
        refund(payment(ACTIVE, "captured_less", "capture 8000"), "manual_review");
        possibleDuplicate(ACTIVE, "duplicate");
        possibleDuplicate(ACTIVE, "proposed");
        ok(operators.propose("shop", "proposed", "both_owed", ""));

        payment(ACTIVE, "disputed");
        ok(users.send(new Request("POST", "/v1/payments/disputed/dispute", "", "{\"disputed\":true}")));
        send(refundRequest("disputed", 3_000));

        refund(payment(ACTIVE, "pending", "start-refunds-as pending"), "");
        await().until(() ->
                !users.get("/v1/refunds/pending").text("provider_refund_id").isEmpty());
    }

    private void unsentRefunds() {
        possibleDuplicate(PAUSED, "both_owed");
        operators.pause(PAUSED);
        decide("both_owed", "both_owed");

        refund(payment(PAUSED, "ready"), "ready");
        refund(payment(PAUSED, "cancelled"), "ready");
        ok(users.send(new Request("POST", "/v1/refunds/cancelled/cancel", "", "")));
        ok(send(refundRequest(payment(PAUSED, "approved"), 7_000)));
        users.approve("/refunds/shop/approved");

        ok(operators.post(reviewer, "/refunds", """
                {"dry_run":false,"caller":"shop","operation_key":"%1$s","payment_id":"%1$s","amount_minor":3000,"currency":"EUR",\
                "reason":"missing part"}""".formatted(payment(PAUSED, "by_operator"))));
        users.approve("/refunds/shop/by_operator");

        atProvider(PAUSED, "known_history", "capture 10000");
        atProvider(PAUSED, "known_history", "refund-in-dashboard 3000");
        ok(send(new Request("PUT", "/v1/payments/known_history", "", """
                {"provider":"%s","provider_payment_id":"pi_known_history","captured_minor":10000,"currency":"EUR",\
                "earlier_refunds":[{"amount_minor":3000,"provider_refund_id":"%s","operation_key":"old-7"}]}\
                """.formatted(
                        PAUSED, providers.refundId("pi_known_history")))));
        refund("known_history", "ready");
    }

    private void batches() {
        users.awaitBatch(
                start(upload("finished", line(ACTIVE, "line_paid", 30) + "line_unknown,unknown,30,EUR\n")), "finished");
        upload("unapproved", line(ACTIVE, "line_unapproved", 70));
        correctedFile();

        String cancelled = start(upload("cancelled", line(PAUSED, "line_cancelled", 30)));
        users.awaitStatus("line_cancelled", "ready");
        ok(users.send(new Request("POST", "/v1/batches/" + cancelled + "/cancel", "", "")));
        users.awaitBatch(cancelled, "cancelled");

        // A batch submits its first ten lines, and the others wait for their outcome.
        StringBuilder lines = new StringBuilder();
        for (int ticket = 1; ticket <= 11; ticket++) {
            lines.append(line(PAUSED, "ticket_" + ticket, 20));
        }
        String paused = start(upload("paused", lines + "ticket_repeated,ticket_11,20,EUR\n"));
        users.awaitStatus("ticket_10", "ready");
        ok(users.send(new Request("POST", "/v1/batches/" + paused + "/pause", "", "")));
    }

    private void correctedFile() {
        String wrong = HEADER + line(ACTIVE, "line_corrected", 3);
        String older = ok(users.send(new Request("POST", "/v1/batches?name=wrong", "", wrong)))
                .text("id");
        users.awaitBatch(older, "checked");

        DeskClient desk = DeskClient.of(users.stack(), reviewer);
        String page = desk.upload(
                        "/desk/batches/upload?caller=shop&corrects=" + older + "&_form=1&_csrf=" + desk.csrfToken(),
                        wrong.replace(",3,", ",30,"))
                .location();
        String corrected = page.substring("/desk/batch?id=".length());
        users.awaitBatch(corrected, "checked");
        DeskClient.of(users.stack(), users.stack().operators().second())
                .open(page)
                .send("/desk/batch/approve");
        users.awaitBatch(corrected, "finished");
    }

    private void crashDuringSends() {
        var arrived = new AtomicInteger();
        var killed = new CompletableFuture<Void>();
        // A webhook would tell the application that the first refund is paid.
        providers.stopWebhooks();
        providers.holdSends("pi_crash_paid", "pi_crash_unpaid", () -> {
            arrived.incrementAndGet();
            killed.join();
        });
        refund(payment(ACTIVE, "crash_paid"), "");
        refund(payment(ACTIVE, "crash_unpaid"), "");
        await().until(() -> arrived.get() == 2);
        users.stack().application().kill();
        killed.complete(null);
    }

    /** Captures and registers a payment, and then applies those steps to it at the provider. Returns its name. */
    private String payment(String provider, String name, String... steps) {
        atProvider(provider, name, "capture 10000");
        ok(send(new Request("PUT", "/v1/payments/" + name, "", """
                {"provider":"%s","provider_payment_id":"pi_%s","captured_minor":10000,"currency":"EUR"}\
                """.formatted(provider, name))));
        for (String step : steps) {
            atProvider(provider, name, step);
        }
        return name;
    }

    private void atProvider(String provider, String name, String step) {
        providers.apply(provider + " " + step.replaceFirst(" ", " pi_" + name + " "));
    }

    private void refund(String name, String awaitedState) {
        ok(send(refundRequest(name, 3_000)));
        users.awaitStatus(name, awaitedState);
    }

    private static Request refundRequest(String name, long amount) {
        String personal = name.matches("paid|erased|ready")
                ? ",\"reason\":\"Zoë's parcel\",\"metadata\":{\"email\":\"" + name + "@example.com\"}"
                : "";
        return new Request("POST", "/v1/refunds", name, """
                {"payment_id":"%s","amount_minor":%d,"currency":"EUR"%s}\
                """.formatted(name, amount, personal));
    }

    /** Puts a refund into review, because the same amount was refunded in the dashboard. */
    private void possibleDuplicate(String provider, String name) {
        refund(payment(provider, name, "refund-in-dashboard 3000"), "manual_review");
        awaitRest(name);
    }

    private void decide(String name, String resolution) {
        awaitRest(name);
        users.decide(name, resolution, "");
    }

    private void awaitRest(String name) {
        await().until(() -> operators.inProgress("shop", name) == 0);
    }

    private void awaitNone(String rows) {
        await().until(() -> TestSql.owner(users.stack())
                .sql("SELECT 1 FROM " + rows)
                .query()
                .listOfRows()
                .isEmpty());
    }

    private String line(String provider, String name, int amount) {
        return "%1$s,%1$s,%2$d,EUR\n".formatted(payment(provider, name), amount);
    }

    private Response upload(String name, String lines) {
        return users.awaitBatch(
                ok(send(new Request("POST", "/v1/batches?name=" + name, "", HEADER + lines)))
                        .text("id"),
                "checked");
    }

    private String start(Response batch) {
        String digest = "{\"digest\":\"" + batch.text("digest") + "\"}";
        return ok(users.send(new Request("POST", "/v1/batches/" + batch.text("id") + "/start", "", digest)))
                .text("id");
    }

    private Response send(Request request) {
        requests.add(request);
        return users.send(request);
    }
}
