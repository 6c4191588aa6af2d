package dev.refundfence.app.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.reviews.Caller.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Outflows, suspects and cases, and the decisions about them, over HTTP and by the command line. */
@Tag("service")
class OutflowsApiTest {

    private static final String GROUNDS = " --evidence=ticket-7 --reason=seen";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final String key = fixture.lookedUp(900, "TWD");
    private final String payment = "/operator/v1/payments/desk-shop/pay-" + key;
    private final String byPayment = " --payment desk-shop/pay-" + key;

    @TempDir
    Path home;

    @Test
    void refund_is_shown_with_its_suspects_and_with_what_stops_each_choice() {
        fixture.providerPaid(key, "outside-" + key, 900, false);

        JsonNode shown = fixture.as("vera").refund(key).body();

        assertThat(shown.required("outflows")).isEmpty();
        assertThat(shown.required("suspects").toString())
                .matches(("\\[\\{'id':\\d+,'kind':'refund','reference':'outside-" + key + "','state':'confirmed',"
                                + "'amount_minor':900,'currency':'TWD','counted_minor':900,'operation_key':null,"
                                + "'source':'event','in_doubt':false,'since':'[-\\d]+T[:.\\d]+Z'}]")
                        .replace('\'', '"'));
        assertThat(shown.required("choices").toString().replace('"', '\''))
                .contains(
                        "{'resolution':'look_up_again','needs_approval':false,'code':null,'detail':null}",
                        "{'resolution':'send_again','needs_approval':true,'code':'may_be_paid','detail':'refund outside-");
        assertThat(shown.propertyNames()).contains("later_refunds", "disputed", "cases", "proposal");
    }

    @Test
    void command_line_decides_on_the_version_that_was_shown_and_ends_a_debt_that_is_paid() throws IOException {
        String stale = printed("Version (\\w+)", run("ann", "review show " + key));
        fixture.providerPaid(key, "outside-" + key, 900, false);
        String shown = run("ann", "review show " + key);
        String decide = "review resolve " + key + " --resolution already_paid" + GROUNDS + " --outflow "
                + printed("(\\d+) +refund +outside-", shown) + " --version ";

        assertThat(shown).contains("Suspects", "not now, may_be_paid", "(already_paid) or not (both_owed)");
        assertThat(run("ann", decide + stale)).contains("review_changed", "exit 1");
        assertThat(run("ann", decide + printed("Version (\\w+)", shown))).contains("waits for another person");
        assertThat(approveAsShown("review approve " + key)).contains("applied", "exit 0");
        assertThat(fixture.as("vera")
                        .refund(key)
                        .body()
                        .at("/refund/failure_code")
                        .asString())
                .isEqualTo("paid_another_way");
    }

    @Test
    void rejected_transfer_counts_and_is_listed_until_two_operators_dismiss_it() throws IOException {
        String proposed = resolvePayment("record_transfer --moved 300");
        String reject = "review reject --reason typo --proposal " + printed("resolution (\\d+)", proposed);

        assertThat(run("bob", reject + " " + key)).contains("has no proposal", "exit 1");
        assertThat(run("bob", reject + byPayment)).contains("rejected", "exit 0");
        JsonNode shown = fixture.as("vera").get(payment).body();
        assertThat(shown.at("/payment/outside_minor").asLong()).isEqualTo(300);
        assertThat(shown.at("/resolutions/0/status").asString()).isEqualTo("rejected");
        assertThat(shown.required("proposal").isNull()).isTrue();
        assertThat(shown.required("cases").findValuesAsString("reason")).contains("transfer_unapproved");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/reviews?reason=transfer_unapproved")
                        .body()
                        .findValuesAsString("version"))
                .contains(shown.required("version").asString());

        resolvePayment("dismiss_outflow --outflow " + shown.at("/outflows/0/id"));
        assertThat(approveAsShown("review approve" + byPayment)).contains("applied", "exit 0");
        JsonNode after = fixture.as("vera").get(payment).body();
        assertThat(after.at("/payment/outside_minor").asLong()).isZero();
        assertThat(after.required("cases")).isEmpty();
    }

    @Test
    void difference_leaves_the_list_when_two_operators_have_accepted_it() throws IOException {
        fixture.as("ann").resolve(key, "confirm_nothing_moved");
        fixture.providerPaid(key, "late-" + key, 900, true);
        JsonNode open = fixture.as("vera").refund(key).body().at("/cases/0");
        assertThat(open.required("reason").asString()).isEqualTo("succeeded_after_failed");
        assertThat(run("ann", "review list --reason succeeded_after_failed")).contains("pay-" + key + " ");

        resolvePayment("accept_difference --case " + open.required("id"));
        assertThat(approveAsShown("review approve" + byPayment)).contains("applied", "exit 0");

        assertThat(run("ann", "review list --reason succeeded_after_failed")).doesNotContain("pay-" + key + " ");
        assertThat(fixture.as("vera")
                        .get(payment)
                        .body()
                        .at("/cases/0/accepted")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void viewer_neither_decides_about_a_payment_nor_rejects_and_a_rejection_needs_its_reason() {
        String version =
                fixture.as("vera").get(payment).body().required("version").asString();
        String body = Caller.resolution(version, "record_transfer", "\"moved_minor\":1");

        assertThat(fixture.as("vera").post(payment + "/resolutions", body).brief())
                .isEqualTo("403 role_missing");
        Response proposed = fixture.as("rita").post(payment + "/resolutions", body);
        assertThat(proposed.brief()).isEqualTo("201 awaiting_approval");
        assertThat(fixture.as("vera").get(proposed.location()).body().toString())
                .contains("record_transfer", "proposed_at", "waiting");
        String reject = "/operator/v1/resolutions/" + proposed.id() + "/reject";
        assertThat(fixture.as("vera").post(reject, "{\"reason\":\"r\"}").brief())
                .isEqualTo("403 role_missing");
        assertThat(fixture.as("rita").post(reject, "{}").brief()).isEqualTo("422 reason_missing");
        assertThat(fixture.as("rita").post(reject, "{\"reason\":\"r\"}").brief())
                .isEqualTo("200 rejected");
        assertThat(fixture.as("bob").approve(proposed.id(), "record 0.01 TWD").brief())
                .isEqualTo("409 review_changed");
    }

    @Test
    void unknown_payment_and_resolution_of_the_other_kind_are_refused() {
        Caller ann = fixture.as("ann");

        assertThat(ann.get(payment + "x").brief()).isEqualTo("404 not_found");
        assertThat(ann.get(payment + "%20").brief()).isEqualTo("404 not_found");
        assertThat(ann.post(payment + "/resolutions", Caller.resolution(ann.version(key), "look_up_again"))
                        .brief())
                .isEqualTo("400 body_invalid");
        assertThat(ann.resolve(key, "record_transfer", "\"moved_minor\":1").brief())
                .isEqualTo("400 body_invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " r-1 --payment a/b", " --payment b", " --scope a --payment a/b"})
    void command_must_name_one_refund_or_one_payment(String arguments) throws IOException {
        assertThat(run("ann", "review show" + arguments)).contains("--payment SCOPE/PAYMENT_ID", "exit 2");
    }

    private String run(String operator, String line) throws IOException {
        return fixture.command(home, operator, (Object[]) line.split(" "));
    }

    /** Bob runs the command that he is shown, as a shell would split it. */
    private String approveAsShown(String line) throws IOException {
        String command = printed("To approve it:\\s+./refunds (.*)", run("bob", line));
        Object[] arguments = Pattern.compile("'[^']*'|\\S+")
                .matcher(command)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toArray();
        return fixture.command(home, "bob", arguments);
    }

    private static String printed(String pattern, String output) {
        assertThat(output).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String resolvePayment(String resolution) throws IOException {
        String version = printed("Version (\\w+)", run("ann", "review show" + byPayment));
        return run("ann", "review resolve --version " + version + " --resolution " + resolution + byPayment + GROUNDS);
    }
}
