package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.services.Stack;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.Acceptance;
import dev.refundfence.workflow.contract.Cancellation;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.RefundClient;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.Registration;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WithStartWorkflowOperation;
import io.temporal.client.WorkflowClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;

/** Attacks on a running stack with access to the Temporal namespace, another caller's secret or an account on the machine. */
@Tag("service")
@Tag("shared-stack")
class TheftIT {

    @AutoClose
    private final Shop victim = Shop.at(SharedStack.STACK, "victim");

    private final RefundClient unsigned = new RefundClient(victim.temporal);
    private final RefundClient thief = new RefundClient(victim.temporal, SharedStack.SECRET + "thief");

    private static PaymentOrder payment(String scope, String id) {
        return new PaymentOrder(scope, id, "ledger", null, "wallet-" + id + "/" + id, 1500, "TWD");
    }

    @Test
    void only_the_scopes_own_secret_registers_refunds_and_cancels() throws TimeoutException {
        victim.captureAtLedger("loot-1", 1500, "TWD");
        PaymentOrder payment = payment("victim", "loot-1");
        RefundOrder order = RefundOrder.of("victim", "loot-1", "loot-1", 600, "TWD");

        assertThat(unsigned.register(payment)).extracting("code").isEqualTo(PaymentRefusal.SIGNATURE_MISSING);
        assertThat(thief.register(payment)).extracting("code").isEqualTo(PaymentRefusal.SIGNATURE_INVALID);
        assertThat(victim.refunds().register(payment)).isEqualTo(new Registration.Registered());

        assertThat(unsigned.request(order)).extracting("code").isEqualTo(RefusalCode.SIGNATURE_MISSING);
        assertThat(thief.request(order)).extracting("code").isEqualTo(RefusalCode.SIGNATURE_INVALID);
        assertThat(victim.storedRefunds("loot-1")).isZero();

        victim.refunds().request(order);
        assertThat(unsigned.cancel("victim", "loot-1")).isEqualTo(new Cancellation.SignatureInvalid());
        assertThat(thief.cancel("victim", "loot-1")).isEqualTo(new Cancellation.SignatureInvalid());
        assertThat(victim.refunds()
                        .await("victim", "loot-1", Duration.ofMinutes(1))
                        .state())
                .isEqualTo("succeeded");
        assertThat(victim.movedAtLedger("loot-1")).containsExactly(600L);
    }

    @Test
    void answer_that_was_planted_under_an_orders_hash_is_not_heard() {
        victim.capture("loot-4", 1500, "TWD");
        victim.refunds().request(RefundOrder.of("victim", "loot-4", "loot-4", 100, "TWD"));
        RefundOrder other = RefundOrder.of("victim", "loot-4", "loot-4", 999, "TWD");
        RefundRequest request = ((RefundOrders.Parsed) RefundOrders.parse(other)).request();
        RefundOrder stored = RefundOrder.stored("victim", "loot-4");
        victim.refunds().await("victim", "loot-4");
        RefundWorkflow run = victim.temporal.newWorkflowStub(RefundWorkflow.class, RefundStarts.options(request));
        AcceptResult planted = WorkflowClient.executeUpdateWithStart(
                run::accept,
                stored,
                UpdateOptions.<AcceptResult>newBuilder()
                        .setUpdateId(request.hash())
                        .build(),
                new WithStartWorkflowOperation<>(run::run, stored));

        assertThat(planted.answer()).isEqualTo(AcceptResult.ALREADY_ACCEPTED);
        assertThat(victim.refunds().request(other)).isInstanceOf(Acceptance.Conflict.class);
    }

    @Test
    void stolen_secret_gets_no_payment_that_has_an_owner_and_of_others_only_its_limit() {
        victim.capture("loot-2", 1500, "TWD");
        assertThat(thief.register(payment("thief", "loot-2")))
                .isInstanceOf(Registration.Conflict.class)
                .asString()
                .doesNotContain("victim", "loot-2");

        assertThat(thief.register(new PaymentOrder("thief", "charge", "stripe", null, "ch_1", 1500, "TWD")))
                .asString()
                .contains("must be its payment intent (pi_");

        assertThat(thief.register(payment("thief", "a".repeat(ProviderKey.MAX_LENGTH))))
                .asString()
                .contains("a refund's key");

        thief.register(payment("thief", "loot-3"));
        assertThat(thief.request(RefundOrder.of("thief", "loot-3", "loot-3", 101, "TWD")))
                .extracting("code")
                .isEqualTo(RefusalCode.DAILY_LIMIT_EXCEEDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "text/csv"})
    void accept_header_causes_no_error(String accept) {
        assertThat(RestClient.create(SharedStack.STACK.applicationUrl())
                        .get()
                        .uri("/v3/api-docs")
                        .header("Accept", accept)
                        .retrieve()
                        .body(String.class))
                .startsWith("{");
    }

    @Test
    void forwarded_headers_are_not_believed_unasked_even_on_kubernetes() {
        assertThatThrownBy(() -> RestClient.create(SharedStack.STACK.applicationUrl())
                        .get()
                        .uri("/operator/v1/reviews")
                        .header("X-Forwarded-For", "203.0.113.7")
                        .header("X-Forwarded-Proto", "https")
                        .retrieve()
                        .toBodilessEntity())
                .hasMessageContaining("https_required");
    }

    @Test
    void start_names_the_callers_without_a_limit() {
        assertThat(SharedStack.FOLDER.resolve("application.log"))
                .content()
                .contains("caller victim has no daily limit")
                .doesNotContain("caller thief has no");
    }

    @Test
    void api_document_is_not_built_again_for_each_language() throws IOException {
        for (String language : List.of("en-US-aaaaa", "en-US-bbbbb", "fr", "de")) {
            RestClient.create(SharedStack.STACK.applicationUrl())
                    .get()
                    .uri("/v3/api-docs")
                    .header("Accept-Language", language)
                    .retrieve()
                    .body(String.class);
        }
        assertThat(Files.readAllLines(SharedStack.FOLDER.resolve("application.log")))
                .filteredOn(line -> line.contains("Init duration for springdoc"))
                .hasSize(1);
    }

    @Test
    void files_of_a_stack_are_private_and_hold_no_administrator() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SharedStack.FOLDER)))
                .isEqualTo("rwx------");
        for (String server : List.of("mysql", "mariadb")) {
            assertThat(SharedStack.FOLDER.resolve("database/" + server + "/admin.sql"))
                    .doesNotExist();
        }
    }

    @Test
    void application_does_not_have_the_migration_password() throws IOException {
        Stack stack = SharedStack.STACK;
        Path environment =
                Path.of("/proc/" + stack.application().process().orElseThrow().pid() + "/environ");
        assumeTrue(Files.exists(environment), "this system has no /proc");

        String variables = Files.readString(environment, StandardCharsets.ISO_8859_1);
        // As booleans, so that a failure prints no variable.
        assertThat(variables.contains(stack.applicationSchema().password())).isTrue();
        assertThat(variables.contains(stack.applicationSchema().migrationPassword()))
                .isFalse();
    }

    @Test
    void stack_and_embedded_temporal_listen_on_loopback_only() throws IOException {
        Optional<InetAddress> outside = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .findFirst();
        assumeTrue(outside.isPresent(), "this machine has no network");
        Stack stack = SharedStack.STACK;

        try (TemporalServer embedded = TemporalServer.inJvm(0)) {
            for (String url : List.of(
                    stack.applicationUrl(),
                    stack.applicationManagementUrl(),
                    stack.ledger().url(),
                    "//" + embedded.address())) {
                assertThatThrownBy(
                                () -> new Socket(outside.get(), URI.create(url).getPort()).close(), url)
                        .isInstanceOf(IOException.class);
            }
        }
    }
}
