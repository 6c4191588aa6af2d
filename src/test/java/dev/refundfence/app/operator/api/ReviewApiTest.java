package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.core.NextAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The review API's responses and error codes, over HTTP on a real database, without Temporal. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class ReviewApiTest {

    private static final String ID = "\"provider_refund_id\":\"pr-%s\"";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();

    private Response confirm(String operator, String key) {
        return confirm(operator, key, fixture.as(operator).version(key));
    }

    private Response confirm(String operator, String key, String version) {
        return fixture.as(operator).resolveSeen(key, version, "confirm_succeeded", ID.formatted(key));
    }

    @Test
    void reviewer_can_cancel_an_unsent_refund() {
        String key = fixture.unsent(500, "TWD");

        assertThat(cancel("vera", key).brief()).isEqualTo("403 role_missing");
        assertThat(fixture.state(key)).isEqualTo("ready");

        assertThat(cancel("rita", key).body().at("/refund/state").asString()).isEqualTo("cancelled");
        assertThat(cancel("ann", key).status()).isEqualTo(200);
        assertThat(fixture.lastActor(key)).isEqualTo("rita");
    }

    @Test
    void cannot_cancel_a_refund_that_was_already_sent() {
        String key = fixture.lookedUp(5, "TWD");

        assertThat(cancel("ann", key).brief()).isEqualTo("409 already_sent");
        fixture.as("ann").resolve(key, "confirm_nothing_moved");
        assertThat(cancel("ann", key).brief()).isEqualTo("409 already_closed");
        assertThat(cancel("ann", "mistyped").brief()).isEqualTo("404 not_found");
    }

    @Test
    void operator_can_cancel_refund_from_command_line(@TempDir Path home) throws IOException {
        String key = fixture.unsent(500, "TWD");

        assertThat(fixture.command(home, "ann", "cancel", key, "--for-caller", "desk-shop"))
                .contains("cancelled")
                .endsWith("exit 0");
        assertThat(fixture.state(key)).isEqualTo("cancelled");
    }

    private Response cancel(String operator, String key) {
        return fixture.as(operator).post("/operator/v1/refunds/desk-shop/" + key + "/cancel", "");
    }

    @Test
    void refund_in_review_is_listed_with_its_amount_attempts_and_history() {
        String key = fixture.lookedUp(900, "TWD");

        Response shown = fixture.as("vera").get("/operator/v1/refunds/desk-shop/" + key);
        Response listed =
                fixture.as("vera").get("/operator/v1/reviews?reason=outcome_unknown&provider=ledger&limit=500");

        assertThat(listed.status()).isEqualTo(200);
        assertThat(listed.body().path("items").toString())
                .contains("\"operation_key\":\"" + key + "\"", "\"amount_minor\":900", "\"age_seconds\":");
        assertThat(listed.body().path("items").toString())
                .contains(
                        "\"payment_id\":\"pay-" + key + "\"",
                        "\"version\":" + shown.body().required("version"));
        assertThat(shown.body().path("claims").toString()).contains("\"kind\":\"send\"");
        assertThat(shown.body().path("transitions").toString()).contains("\"to_state\":\"manual_review\"");
    }

    @Test
    void paginates_reviews_by_cursor() {
        fixture.lookedUp(1, "TWD");
        fixture.lookedUp(2, "TWD");
        Response first = fixture.as("vera").get("/operator/v1/reviews?limit=1");
        String cursor = first.body().path("next_cursor").asString();

        Response second = fixture.as("vera").get("/operator/v1/reviews?limit=1&cursor=" + cursor);

        assertThat(second.body().path("items")).hasSize(1);
        assertThat(second.body().path("items")).isNotEqualTo(first.body().path("items"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=0", "limit=501", "limit=x", "cursor=x", "cursor=2026-01-01T00:00:00Z"})
    void rejects_invalid_page_parameters(String query) {
        assertThat(fixture.as("vera").get("/operator/v1/reviews?" + query).brief())
                .isEqualTo("400 parameter_invalid");
    }

    @Test
    void password_is_required_only_on_operator_paths() {
        Response wrong = new DeskShopOperator(fixture.port(), "ann", "wrong").get("/operator/v1/reviews");

        assertThat(wrong.brief()).isEqualTo("401 credentials_invalid");
        assertThat(wrong.raw().headers().firstValue("WWW-Authenticate")).hasValue("Basic realm=\"refunds operators\"");
        assertThat(wrong.raw().headers().firstValue("Set-Cookie")).isEmpty();
        DeskShopOperator nobody = new DeskShopOperator(fixture.port(), "", "");
        assertThat(nobody.get("/operator/v1/reviews").status()).isEqualTo(401);
        assertThat(nobody.get("/operator/v1/nothing").status()).isEqualTo(401);
        assertThat(nobody.get("/webhooks/ledger").status()).isEqualTo(404);
        assertThat(nobody.post("/v1/refunds", "{}").status()).isEqualTo(404);
    }

    @Test
    void viewer_cannot_propose_or_approve() {
        String key = fixture.lookedUp(900, "TWD");

        assertThat(fixture.as("vera").resolve(key, "look_up_again").brief()).isEqualTo("403 role_missing");
        assertThat(fixture.as("vera").approve(1, "none").brief()).isEqualTo("403 role_missing");
        assertThat(fixture.state(key)).isEqualTo("manual_review");
    }

    @Test
    void unknown_resource_returns_not_found() {
        assertThat(fixture.as("ann").resolve("nobody-knows", "look_up_again").brief())
                .isEqualTo("404 not_found");
        assertThat(fixture.as("ann")
                        .get("/operator/v1/refunds/desk-shop/nobody-knows")
                        .brief())
                .isEqualTo("404 not_found");
        assertThat(fixture.as("ann").approve(999_999, "none").brief()).isEqualTo("404 not_found");
    }

    @Test
    void unknown_path_and_wrong_method_return_error_codes() {
        Response wrongMethod = fixture.as("bob").get("/operator/v1/resolutions/1/approve");

        assertThat(fixture.as("vera").get("/operator/v1/nothing").brief()).isEqualTo("404 not_found");
        assertThat(wrongMethod.brief()).isEqualTo("405 method_not_allowed");
        assertThat(wrongMethod.raw().headers().firstValue("Allow")).hasValue("POST");
        assertThat(new DeskShopOperator(fixture.port(), "", "")
                        .get("/webhooks/ledger")
                        .brief())
                .isEqualTo("404 not_found");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"evidence\":\"\"|\"reason\":\"r\"|\"provider_refund_id\":\"p\"|422 evidence_missing",
                "\"evidence\":null|\"reason\":\"r\"|\"provider_refund_id\":\"p\"|422 evidence_missing",
                "\"evidence\":\"e\"|\"reason\":\" \"|\"provider_refund_id\":\"p\"|422 reason_missing",
                "\"evidence\":\"e\"|\"reason\":\"r\"|\"moved_minor\":5|422 provider_refund_id_missing",
                "\"evidence\":\"e\"|\"reason\":\"r\"|\"provider_refund_id\":\"p\\n\"|400 body_invalid",
                "\"evidence\":\"e\"|\"moved_minor\":0|\"provider_refund_id\":\"p\"|422 moved_minor_invalid",
                "\"evidence\":\"e\"|\"actor\":\"bob\"|\"provider_refund_id\":\"p\"|400 body_invalid",
                "\"evidence\":\"e\"|\"evidence\":\"e\"|\"provider_refund_id\":\"p\"|400 body_invalid",
                "\"evidence\":7|\"reason\":\"r\"|\"provider_refund_id\":\"p\"|400 body_invalid",
                "\"evidence\":\"e\"|\"reason\":\"r\"|\"moved_minor\":\"5\"|400 body_invalid",
                "\"evidence\":\"e\"|\"reason\":\"r\"|\"moved_minor\":1.5|400 body_invalid",
                "\"evidence\":\"e\"|\"reason\":\"r\"|\"moved_minor\":null|400 body_invalid",
            })
    void invalid_body_error_identifies_field(String one, String two, String three, String rejection) {
        String key = fixture.lookedUp(900, "TWD");
        String body = "{\"resolution\":\"confirm_succeeded\",\"version\":\"%s\",%s,%s,%s}"
                .formatted(fixture.as("ann").version(key), one, two, three);

        assertThat(fixture.as("ann")
                        .post("/operator/v1/reviews/desk-shop/" + key + "/resolutions", body)
                        .brief())
                .isEqualTo(rejection);
        assertThat(fixture.state(key)).isEqualTo("manual_review");
    }

    @Test
    void rejects_overlong_evidence_text_and_oversized_request_body() {
        String key = fixture.lookedUp(900, "TWD");
        String path = "/operator/v1/reviews/desk-shop/" + key + "/resolutions";
        String body = "{\"resolution\":\"look_up_again\",\"version\":\""
                + fixture.as("ann").version(key) + "\",\"reason\":\"r\",\"evidence\":\"%s\"}";

        assertThat(fixture.as("ann").post(path, body.formatted("k".repeat(501))).brief())
                .isEqualTo("422 evidence_too_long");
        assertThat(fixture.as("ann")
                        .post(path, body.formatted("k".repeat(70_000)))
                        .brief())
                .isEqualTo("413 body_too_large");
        assertThat(fixture.as("ann").post(path, body.formatted("k".repeat(500))).brief())
                .isEqualTo("201 applied");
    }

    @Test
    void operator_cannot_approve_their_own_proposal() {
        String key = fixture.lookedUp(11, "TWD");
        Response proposed = fixture.as("ann").resolve(key, "send_again");

        assertThat(proposed.brief()).isEqualTo("201 awaiting_approval");
        assertThat(fixture.as("ann").get(proposed.location()).body().findValuesAsString("operation_key"))
                .containsExactly(key);
        assertThat(fixture.as("ann").approve(proposed.id(), "send 0.11 TWD").brief())
                .isEqualTo("403 self_approval");
        assertThat(fixture.as("ANN").approve(proposed.id(), "send 0.11 TWD").brief())
                .isEqualTo("403 self_approval");
        assertThat(fixture.state(key)).isEqualTo("manual_review");

        assertThat(fixture.as("bob").approve(proposed.id(), "send 0.11 TWD").brief())
                .isEqualTo("200 applied");
        assertThat(fixture.as("bob").approve(proposed.id(), "send 0.11 TWD").brief())
                .isEqualTo("200 applied");
        assertThat(fixture.state(key)).isEqualTo("ready");
        assertThat(fixture.lastActor(key)).isEqualTo("ann, approved by Bob");
    }

    @Test
    void only_one_of_two_concurrent_decisions_on_refund_succeeds() {
        String key = fixture.lookedUp(5, "TWD");
        String seen = fixture.as("ann").version(key);

        List<String> response = Stream.of(
                        CompletableFuture.supplyAsync(() -> fixture.as("ann").resolveSeen(key, seen, "look_up_again")),
                        CompletableFuture.supplyAsync(
                                () -> fixture.as("bob").resolveSeen(key, seen, "confirm_nothing_moved")))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .map(Response::brief)
                .toList();

        assertThat(response).containsExactlyInAnyOrder("201 applied", "409 review_changed");
    }

    @Test
    void rejects_decision_if_refund_changed_since_operator_viewed_it() {
        String key = fixture.lookedUp(5000, "TWD");
        long proposed = confirm("ann", key).id();
        String seen = fixture.as("bob").version(key);
        fixture.as("ann").resolve(key, "look_up_again");
        fixture.toReview(fixture.job(key), NextAction.RECONCILE);

        assertThat(fixture.as("bob").approve(proposed, "book 50.00 TWD").brief())
                .isEqualTo("409 review_changed");
        assertThat(fixture.as("bob").resolveSeen(key, seen, "look_up_again").brief())
                .isEqualTo("409 review_changed");
        assertThat(fixture.state(key)).isEqualTo("manual_review");
    }

    @Test
    void operator_decision_is_rejected_outside_its_allowed_time_window() {
        String early = fixture.lookedUp(5, "TWD");
        fixture.sendsWereBegun(fixture.job(early), "1 SECOND");
        String old = fixture.lookedUp(5, "TWD");
        fixture.sendsWereBegun(fixture.job(old), "3700 DAY");

        Response tooEarly = fixture.as("ann").resolve(early, "confirm_nothing_moved");

        assertThat(tooEarly.brief()).isEqualTo("409 too_early");
        assertThat(tooEarly.raw().headers().firstValue("Retry-After")).isPresent();
        assertThat(fixture.as("ann").resolve(old, "send_again").brief()).isEqualTo("409 provider_key_expired");
    }

    @Test
    void approval_is_rejected_if_proposal_changed_after_approver_viewed_it() {
        String key = fixture.lookedUp(5000, "TWD");
        DeskShopOperator bob = fixture.as("bob");
        long seen = confirm("ann", key).id();
        String effect = bob.get("/operator/v1/refunds/desk-shop/" + key)
                .body()
                .at("/resolutions/0/effect")
                .asString();
        long swapped = fixture.as("ann")
                .resolve(key, "confirm_succeeded", ID.formatted(key), "\"moved_minor\":1")
                .id();

        assertThat(effect).isEqualTo("book 50.00 TWD");
        assertThat(bob.approve(seen, effect).brief()).isEqualTo("409 review_changed");
        assertThat(bob.approve(swapped, effect).brief()).isEqualTo("409 review_changed");
        assertThat(bob.post("/operator/v1/resolutions/" + swapped + "/approve", "{}")
                        .brief())
                .isEqualTo("400 body_invalid");
        assertThat(fixture.state(key)).isEqualTo("manual_review");

        assertThat(bob.approve(confirm("ann", key).id(), effect).brief()).isEqualTo("200 applied");
    }

    @Test
    void marking_refund_paid_in_another_currency_requires_second_operator() {
        String key = fixture.lookedUp(1, "TWD");
        assertThat(fixture.as("ann")
                        .resolve(
                                key,
                                "confirm_succeeded",
                                ID.formatted(key),
                                "\"moved_minor\":1,\"moved_currency\":\"KWD\"")
                        .brief())
                .isEqualTo("201 awaiting_approval");
    }

    @Test
    void viewer_cannot_dismiss_an_unmatched_webhook() {
        String body = "{\"ids\":[999999],\"reason\":\"seen\"}";
        assertThat(fixture.as("vera").post("/operator/v1/orphans/dismiss", body).brief())
                .isEqualTo("403 role_missing");
        assertThat(fixture.as("ann").post("/operator/v1/orphans/dismiss", body).status())
                .isEqualTo(200);
    }
}
