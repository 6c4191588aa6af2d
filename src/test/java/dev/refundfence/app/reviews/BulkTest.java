package dev.refundfence.app.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.reviews.Caller.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One decision about many reviews, over HTTP and by the command line. */
@Tag("service")
class BulkTest {

    private static final String PROPOSE = "/operator/v1/reviews/resolutions";
    private static final String APPROVE = "/operator/v1/resolutions/approve";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final String cause = "cause-" + UUID.randomUUID();

    @TempDir
    Path home;

    @Test
    void second_person_approves_exactly_what_was_shown_and_may_repeat_it() throws IOException {
        List<String> keys = List.of(waiting(100, "EUR"), waiting(250, "EUR"), waiting(7, "JPY"));
        assertThat(resolveAll("--review-reason=" + cause)).contains("awaiting_approval: 3", "exit 0");
        String shown = fixture.command(home, "bob", "review", "approve-all", "--review-reason", cause);
        String ids = shown.replaceFirst("(?s).*--proposals ([\\d,]+).*", "$1");
        String total = "send 3.50 EUR, send 7 JPY";
        String later = waiting(900, "EUR");
        assertThat(resolveAll(later)).contains("awaiting_approval: 1");

        assertThat(shown).contains("ticket 7", "--effect '" + total + "'", "exit 2");
        assertThat(approveAll("ann", ids, total)).contains("own_resolution", "refused: 3", "exit 1");
        assertThat(approveAll("bob", ids, "send 3.50 EUR")).contains("nothing was approved", "exit 1");
        assertThat(keys).extracting(fixture::state).containsOnly("manual_review");
        assertThat(approveAll("bob", ids, total)).contains("applied: 3", "exit 0");
        assertThat(approveAll("bob", ids, total)).contains("applied: 3", "exit 0");
        assertThat(keys).extracting(fixture::state).containsOnly("ready");
        assertThat(keys).extracting(fixture::lastActor).containsOnly("ann, approved by Bob");
        assertThat(fixture.state(later)).isEqualTo("manual_review");
    }

    @Test
    void each_refund_is_checked_separately_at_approval_and_all_need_two_operators() {
        List<String> keys = List.of(waiting(1, "TWD"), waiting(1, "TWD"), waiting(2, "TWD"), waiting(1, "TWD"));
        Response proposed =
                propose("ann", keys.stream().map(this::target).collect(Collectors.joining(",", "'refunds':[", "]")));
        fixture.as("ann").resolve(keys.get(0), "send_again");
        fixture.sendsWereBegun(fixture.job(keys.get(1)), "1 SECOND");
        String approvals = proposed.body().findValues("id").stream()
                .map(id -> "{\"id\":" + id + ",\"effect\":\"release 0.01 TWD\"}")
                .collect(Collectors.joining(",", "{\"proposals\":[", "]}"));

        assertThat(results(proposed)).containsOnly("awaiting_approval");
        assertThat(results(fixture.as("bob").post(APPROVE, approvals)))
                .containsExactly("review_changed", "too_early", "review_changed", "applied");
        assertThat(keys)
                .extracting(fixture::state)
                .containsExactly("manual_review", "manual_review", "manual_review", "failed");
    }

    @Test
    void named_refund_is_fenced_on_the_version_that_was_seen() {
        String targets = String.join(
                ",", target(waiting(1, "EUR"), "0".repeat(32)), target("nobody"), target(waiting(1, "EUR")));

        assertThat(results(propose("ann", "'refunds':[" + targets + "]")))
                .containsExactly("review_changed", "not_found", "awaiting_approval");
    }

    @Test
    void wrong_request_or_role_stores_nothing() throws IOException {
        String key = waiting(1, "EUR");
        String first = "'refunds':[" + target(key);

        for (String selection : List.of(
                "'provider':'ledger'",
                first + ",null]",
                first + "," + target("x", "1") + "]",
                first + "," + target("x y", "0".repeat(32)) + "]",
                "'review_reason':'" + cause + "'",
                first + "],'provider':'x'")) {
            assertThat(propose("ann", selection).brief()).isEqualTo("400 body_invalid");
        }
        assertThat(propose("vera", first + "]").brief()).isEqualTo("403 role_missing");
        assertThat(fixture.as("rita").post(APPROVE, "{}").brief()).isEqualTo("403 role_missing");
        assertThat(fixture.command(
                        home,
                        "ann",
                        "review",
                        "resolve-all",
                        key,
                        "--resolution=confirm_succeeded",
                        "--evidence=e",
                        "--reason=r"))
                .contains("not_in_bulk", "exit 1");
        assertThat(resolveAll("--provider=ledger")).contains("say which reviews", "exit 2");
        assertThat(fixture.command(home, "bob", "review", "approve-all", key)).contains("none of these reviews waits");
    }

    @Test
    void proposal_that_rests_on_facts_of_its_own_is_not_approved_with_others() throws IOException {
        long transfer = fixture.as("ann")
                .resolve(waiting(100, "EUR"), "paid_another_way")
                .id();
        fixture.as("ann").resolve(waiting(200, "EUR"), "send_again");

        assertThat(fixture.command(home, "bob", "review", "approve-all", "--review-reason", cause))
                .contains("Left out: ", "To approve these 1:", "--effect 'send 2.00 EUR'");
        assertThat(approveAll("bob", "" + transfer, "close 1.00 EUR")).contains("not_in_bulk", "exit 1");
    }

    /** With a review reason that no other test has. */
    private String waiting(long minor, String currency) {
        String key = fixture.lookedUp(minor, currency);
        fixture.sql
                .sql(
                        "UPDATE refund_jobs SET review_reason = ?, waits_for = CONCAT('review_', review_reason) WHERE operation_key = ?")
                .params(cause, key)
                .update();
        return key;
    }

    private String target(String key) {
        return target(key, fixture.as("ann").version(key));
    }

    private static String target(String key, String version) {
        return "{'scope':'desk-shop','operation_key':'" + key + "','version':'" + version + "'}";
    }

    private Response propose(String operator, String selection) {
        String body = "{'resolution':'confirm_nothing_moved','evidence':'e','reason':'r'," + selection + "}";
        return fixture.as(operator).post(PROPOSE, body.replace('\'', '"'));
    }

    private static List<String> results(Response response) {
        return response.body()
                .required("items")
                .valueStream()
                .map(item ->
                        item.path(item.hasNonNull("code") ? "code" : "status").asString())
                .toList();
    }

    private String resolveAll(String selection) throws IOException {
        return fixture.command(
                home,
                "ann",
                "review",
                "resolve-all",
                selection,
                "--resolution=send_again",
                "--evidence=ticket 7",
                "--reason=topped up");
    }

    private String approveAll(String operator, String ids, String effect) throws IOException {
        return fixture.command(home, operator, "review", "approve-all", "--proposals", ids, "--effect", effect);
    }
}
