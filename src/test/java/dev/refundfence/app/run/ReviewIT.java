package dev.refundfence.app.run;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** A refund goes from review to booking through the command line and two operators. */
@EndToEndTest
class ReviewIT {

    private static final String SCOPE = "review-shop";

    private static Stack stack;
    private static Shop shop;
    private static CommandFixture house;

    @BeforeAll
    static void start() {
        stack = SharedStack.STACK;
        shop = Shop.at(stack, SCOPE);
        house = new CommandFixture(SharedStack.HOME, stack.addresses());
    }

    @AfterAll
    static void stop() {
        house.close();
        shop.close();
    }

    @Test
    void two_people_confirm_what_moved_its_workflow_ends_and_it_is_booked_once() throws Exception {
        shop.capture("pay-1", 1500, "TWD");
        // Hidden, so that no look-up corrects the reply.
        shop.ledger().inject("odd-1", "webhook_never", "wrong_amount by_minor=-500", "hide");
        shop.refunds().request(new NewRefund("odd-1", "pay-1", new Money(1500, "TWD")));
        shop.awaitState("odd-1", "manual_review");

        assertThat(refunds("review", "list")).contains("odd-1", "amount_mismatch", "1500");
        String shown = refunds("review", "show", "odd-1");
        String id = shown.lines()
                .filter(line -> line.contains("provider_key "))
                .map(line -> line.strip().replaceFirst(".*\\s", ""))
                .findFirst()
                .orElseThrow();
        assertThat(refunds(
                        "review",
                        "resolve",
                        "odd-1",
                        "--resolution",
                        "confirm_succeeded",
                        "--evidence",
                        "ticket 7",
                        "--reason",
                        "the ledger shows 15.00",
                        "--version",
                        shown.replaceFirst("(?s).*--version (\\w+).*", "$1"),
                        "--moved",
                        "1500",
                        "--provider-refund-id",
                        id))
                .contains("waits for another person");
        String asked = refunds("review", "approve", "odd-1");
        String proposal = asked.replaceFirst("(?s).*--proposal (\\d+).*", "$1");
        assertThat(asked)
                .contains(
                        "ticket 7",
                        "--effect 'book 15.00 TWD' --scope=" + SCOPE + " -- odd-1",
                        "exit " + ExitStatus.USAGE);
        assertThat(refunds("review", "approve", "--proposal", proposal, "--effect", "book 15.00 TWD", "--", "odd-1"))
                .contains("own_resolution", "exit " + ExitStatus.WRONG);
        assertThat(shop.state("odd-1")).isEqualTo("manual_review");

        approveAs(stack.operators().second(), proposal);

        assertThat(shop.refunds().await("odd-1", Duration.ofMinutes(1)).state()).isEqualTo(State.SUCCEEDED);
        assertThat(shop.ledger().moved("odd-1")).isEqualTo("REFUND 1 x 1500");
        assertThat(shop.differences()).isEmpty();
        assertThat(refunds("review", "show", "odd-1", "--scope", SCOPE))
                .contains("operator, approved by second-operator");
        assertThat(refunds("review", "list")).doesNotContain("odd-1");
        assertThat(refunds("orphans")).contains("exit " + ExitStatus.DONE);
    }

    private static void approveAs(Operator operator, String resolution) {
        RestClient.create(stack.applicationUrl())
                .post()
                .uri("/operator/v1/resolutions/{id}/approve", resolution)
                .headers(headers -> headers.setBasicAuth(operator.name(), operator.secret()))
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("effect", "book 15.00 TWD"))
                .retrieve()
                .toBodilessEntity();
    }
}
