package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.refund.RefundState;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovery mode at the desk. It has its own fixture, because a recovery changes every open refund. */
@Tag("service")
@Tag("slow")
class RecoveryPagesTest {

    private static final String PAGE = "/desk/recovery";
    private static final String BANNER = "Recovery mode is on. No refunds are sent";

    private static DeskFixture desk;

    @BeforeAll
    static void start() {
        desk = new DeskFixture(
                "--refunds.operators[3].name=limited",
                "--refunds.operators[3].password={noop}" + DeskFixture.SECRET,
                "--refunds.operators[3].roles=approver",
                "--refunds.operators[3].callers=kiosk");
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    @AfterEach
    void reset() {
        setState("cause = NULL, detail = NULL, last_data_loss_at = NULL");
        // Ending recovery mode after a data loss pauses every provider.
        desk.store.rows.execute("UPDATE provider_controls SET sends_paused = FALSE");
    }

    @Test
    void recovery_mode_banner_shows_cause_and_command_to_run() {
        assertThat(desk.as("vera").open("/desk/find").text()).doesNotContain(BANNER);

        setState("cause = 'server_changed'");

        assertThat(desk.as("vera").open("/desk/find").text())
                .contains(BANNER, "The database has moved to a different server", "refunds recovery status");
        assertThat(desk.as("vera").open("/desk").select("main a[href=/desk/recovery]"))
                .isNotEmpty();
    }

    @Test
    void approver_starts_and_ends_recovery_mode() {
        Page started = desk.as("ann").open(PAGE).send(PAGE + "/start", "reason", "moving");
        assertThat(started.select("input[name=outcome]").eachAttr("value"))
                .containsExactly("nothing_lost", "data_lost");

        Page ended = started.send(PAGE + "/end", "outcome", "nothing_lost", "reason", "moved");
        assertThat(ended.text()).contains("Recovery mode has ended");
        assertThat(desk.as("ann").open("/desk/audit").text())
                .contains("Started recovery mode", "Ended recovery mode")
                .doesNotContain(BANNER);

        Page repeated = started.send(PAGE + "/end", "outcome", "data_lost", "reason", "again");
        assertThat(repeated.text()).contains("Nothing was changed");
        assertThat(status().lastDataLossAt()).isNull();
    }

    @Test
    void viewer_cannot_end_recovery_mode() {
        setState("cause = 'operator'");
        Page page = desk.as("vera").open(PAGE);

        assertThat(page.select("main form")).isEmpty();
        assertThat(page.send(PAGE + "/end", "outcome", "nothing_lost", "reason", "r")
                        .text())
                .contains("Your role does not allow this");
        assertThat(status().isOn()).isTrue();
    }

    @Test
    void operator_cannot_end_recovery_mode_without_admitting_detected_data_loss() {
        setState("cause = 'commit_missing'");

        assertThat(desk.as("ann").open(PAGE).select("input[name=outcome]").eachAttr("value"))
                .containsExactly("data_lost");
    }

    @Test
    void operator_restricted_to_some_shops_sees_no_recovery_details() {
        setState("cause = 'result_missing', detail = 'refund shop/RMA-5 ended as succeeded'");
        DeskClient limited = new DeskClient(desk).logIn("limited");
        limited.headers.put("Authorization", OperatorClient.basic("limited", DeskFixture.SECRET));

        assertThat(limited.get("/desk").body()).contains(BANNER).doesNotContain("RMA-5");
        assertThat(limited.get("/operator/v1/recovery").body())
                .contains("result_missing")
                .doesNotContain("RMA-5");
        assertThat(desk.as("vera").open(PAGE).text()).contains("RMA-5");
    }

    @Test
    void bulk_decision_during_recovery_mode_shows_clear_error_page() {
        long refund = desk.store.inReview(desk.store.payment()).jobId();
        setState("cause = 'operator'");

        DeskClient.Response response = new DeskClient(desk)
                .logIn("ann")
                .post(
                        "/desk/many/decide",
                        "cause=%s&selected=shop/%s/%s&resolution=look_up_again&evidence=e&reason=r"
                                .formatted(
                                        desk.store
                                                .rows
                                                .job(refund)
                                                .getReviewReason()
                                                .word(),
                                        desk.key(refund).operationKey().value(),
                                        desk.store.reviewState(refund).version()));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).contains("This change was not saved", "ended recovery mode");
        assertThat(desk.store.rows.job(refund).getState()).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    @Test
    void cancelling_during_recovery_mode_shows_clear_error_page() {
        long batch = new SampleBatch(desk.store)
                .line("ticket-1", desk.store.payment(), "#1001", "jane@example.com")
                .start();
        String cause = desk.store
                .rows
                .job(desk.store.inReview(desk.store.payment()).jobId())
                .getReviewReason()
                .word();
        setState("cause = 'operator'");
        DeskClient ann = new DeskClient(desk).logIn("ann");

        DeskClient.Response response = ann.post("/desk/batch/line/withdraw", "id=" + batch + "&line=1&reason=voucher");

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).contains("This change was not saved");
        assertThat(ann.open("/desk/batch/line?id=" + batch + "&line=1").text())
                .contains("Paused, not refunded")
                .doesNotContain("Cancel this line");
        assertThat(ann.open("/desk/batch?id=" + batch).text())
                .contains("concert.csv Paused", "sends nothing while recovery mode is on")
                .doesNotContain("Sending refunds", "Cancel the batch");
        assertThat(ann.open("/desk/many?cause=" + cause).text())
                .contains("You cannot act on this list while recovery mode is on");
    }

    @Test
    void operators_can_send_refunds_in_bulk_after_data_loss() {
        long refund = desk.store.accepted();
        setState("cause = 'commit_missing'");

        Page ended = desk.as("ann").open(PAGE).send(PAGE + "/end", "reason", "restored");

        assertThat(ended.text()).contains("Data loss checklist");
        Page review = desk.as("ann").open(desk.page("refund", refund));
        assertThat(review.text()).contains("First ask the shop whether it cancelled this refund");
        assertThat(review.offered()).startsWith("send_again");

        Page list = desk.as("ann").open("/desk/many?cause=data_loss");
        String key = desk.key(refund).operationKey().value();
        list.decide("/desk/many/decide", "send_again", "selected", list.valueStartingWith("shop/" + key + "/"));
        Page proposals = desk.as("bob").open("/desk/many?cause=" + OpenReview.PROPOSED);
        proposals.send(
                "/desk/many/approve",
                "selected",
                proposals.select("input[name=selected]").val());

        assertThat(desk.store.rows.job(refund).getState()).isEqualTo(RefundState.READY);
    }

    private static void setState(String assignments) {
        desk.store.rows.execute("UPDATE recovery_state SET " + assignments);
        desk.context.getBean(RecoveryMonitor.class).refreshStatus();
    }

    private static Recovery.Status status() {
        return desk.context.getBean(Recovery.class).status();
    }
}
