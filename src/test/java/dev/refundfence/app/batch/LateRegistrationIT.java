package dev.refundfence.app.batch;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export refunds a payment that the shop has not registered, and the shop then registers it as order #7001. */
@EndToEndTest
@Tag("slow")
class LateRegistrationIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String CALLER = STACK.caller().caller();
    private static final IntakeClient API = IntakeClient.of(STACK);
    private static final String ORDER = "/v1/payments/%237001";

    @TempDir
    private Path folder;

    @AutoClose
    private final Shop shop = Shop.at(STACK, CALLER);

    @AutoClose
    @SuppressWarnings("UnusedVariable") // While it is open, commands find the stack.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, STACK.addresses());

    @Test
    void shop_can_link_its_order_number_to_a_payment_that_a_batch_imported() throws IOException {
        SharedStack.STRIPE.capture("pi_late_1", 8_000, "eur");
        refundTwentyFromExport("ch_late_1");

        Response registered = API.put(ORDER, """
                {"provider":"stripe","provider_payment_id":"pi_late_1","captured_minor":8000,"currency":"EUR"}""");

        assertThat(registered.status()).isEqualTo(200);
        assertThat(registered.text("payment_id")).isEqualTo("#7001");
        assertThat(registered.text("first_payment_id")).isEqualTo("pi_late_1");
        assertThat(registered.text("refundable_minor")).isEqualTo("6000");

        assertThat(reportDispute(true).text("disputed")).isEqualTo("true");
        assertThat(API.get("/v1/payments/pi_late_1").text("disputed")).isEqualTo("true");
        assertThat(reportDispute(false).text("disputed")).isEqualTo("false");

        assertThat(requestRefund("late-too-much", 6_001).brief()).isEqualTo("422 exceeds_refundable");
        assertThat(requestRefund("late-rest", 6_000).text("second_payment_id")).isEqualTo("#7001");
        shop.awaitState("late-rest", "succeeded");
        assertThat(requestRefund("late-rest", 6_000).text("replayed")).isEqualTo("true");

        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_late_1")).containsExactly(2_000L, 6_000L);
        assertThat(API.get(ORDER).body().path("refunds").size()).isEqualTo(3);
        assertThat(API.get("/v1/refunds?payment_id=%237001").raw().body()).contains("late-rest", "latenight-");
        DeskClient desk = DeskClient.of(STACK, SharedStack.APPROVER);
        assertThat(desk.open("/desk/find?q=7001").text()).contains("pi_late_1");
        assertThat(desk.open("/desk/payment?caller=" + CALLER + "&id=pi_late_1").text())
                .contains("#7001");
    }

    private void refundTwentyFromExport(String charge) throws IOException {
        Path export = Files.writeString(folder.resolve("export.csv"), "id,Amount\n" + charge + ",80.00\n");
        assertThat(refunds(
                        "submit",
                        "--yes",
                        "--map=provider=stripe",
                        "--map=provider_payment_id_column=id",
                        "--map=amount=20.00",
                        "--map=currency=EUR",
                        "--map=occasion=Late night",
                        export))
                .endsWith("exit 0");
    }

    private static Response reportDispute(boolean disputed) {
        return API.post(ORDER + "/dispute", null, "{\"disputed\":" + disputed + "}");
    }

    private static Response requestRefund(String key, long minor) {
        return API.refund(key, "#7001", minor, "EUR");
    }
}
