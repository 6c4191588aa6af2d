package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.services.Stack;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;

/** Attacks on a running stack with another caller's secret, or an account on the machine. See also {@link SignedWorkflowIT}. */
@EndToEndTest
@Tag("slow")
class CredentialSecurityIT {

    @AutoClose
    private final Shop victim = Shop.at(SharedStack.STACK, "victim");

    private final RefundClient thief = clientWithThiefsSecret("thief");

    private static NewPayment payment(String id) {
        return new NewPayment(id, "ledger", "wallet-" + id + "/" + id, new Money(1500, "TWD"));
    }

    private RefundClient clientWithThiefsSecret(String caller) {
        return new TemporalRefundClient(
                victim.temporal, URI.create(SharedStack.STACK.applicationUrl()), caller, SharedStack.SECRET + "thief");
    }

    @Test
    void one_caller_cannot_impersonate_another() throws Exception {
        victim.captureAtLedger("loot-1", 1500, "TWD");
        RefundClient impostor = clientWithThiefsSecret("victim");
        NewRefund request = new NewRefund("loot-1", "loot-1", new Money(600, "TWD"));

        assertThatThrownBy(() -> impostor.register(payment("loot-1"))).isInstanceOf(CredentialsRejectedException.class);
        assertThat(victim.refunds().register(payment("loot-1"))).isEqualTo(new Registration.Registered());
        assertThatThrownBy(() -> impostor.request(request)).isInstanceOf(CredentialsRejectedException.class);
        assertThat(victim.storedRefunds("loot-1")).isZero();

        // This cancel must leave no tombstone, or the victim's request would not be paid.
        assertThatThrownBy(() -> impostor.cancel("loot-1")).isInstanceOf(CredentialsRejectedException.class);
        victim.refunds().request(request);
        assertThatThrownBy(() -> impostor.status("loot-1")).isInstanceOf(CredentialsRejectedException.class);
        assertThat(victim.refunds().await("loot-1", Duration.ofMinutes(1)).state())
                .isEqualTo(State.SUCCEEDED);
        assertThat(victim.movedAtLedger("loot-1")).containsExactly(600L);
    }

    @Test
    void one_caller_cannot_take_over_a_payment_that_belongs_to_another() {
        victim.capture("loot-2", 1500, "TWD");
        assertThat(thief.register(payment("loot-2")))
                .asString()
                .contains("payment_conflict")
                .doesNotContain("victim", "loot-2");

        Money captured = new Money(1500, "TWD");
        SharedStack.STRIPE.capture("pi_owned", captured.minor(), captured.currency());
        assertThat(victim.refunds().register(new NewPayment("loot-6", "stripe", "pi_owned", captured)))
                .isNotInstanceOf(Registration.Rejected.class);
        assertThat(thief.register(new NewPayment("charge", "stripe", "ch_owned", captured)))
                .asString()
                .contains("payment_conflict")
                .doesNotContain("victim", "loot-6");

        assertThat(thief.register(payment("a".repeat(ProviderKey.MAX_LENGTH))))
                .asString()
                .contains("a refund's idempotency key");

        thief.register(payment("loot-3"));
        assertThat(thief.request(new NewRefund("loot-3", "loot-3", new Money(101, "TWD"))))
                .extracting("code")
                .isEqualTo("daily_limit_exceeded");
    }

    @ParameterizedTest
    @CsvSource({
        "'', X-Nothing, 404 not_found",
        "x, X-Nothing, 401 bearer_key_invalid",
        "'', X-Forwarded-For, 403 https_required"
    })
    void bearer_token_requires_https_and_is_limited_to_one_caller(String typo, String header, String answer) {
        victim.capture("loot-5", 1500, "TWD");

        assertThat(Http.send(HttpRequest.newBuilder(
                                        URI.create(SharedStack.STACK.applicationUrl() + "/v1/payments/loot-5"))
                                .header(
                                        "Authorization",
                                        "Bearer " + SharedStack.STACK.caller().bearerKey() + typo)
                                .header(header, "203.0.113.7"))
                        .brief())
                .isEqualTo(answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "text/csv"})
    void openapi_document_is_served_despite_unsupported_accept_header(String accept) {
        assertThat(RestClient.create(SharedStack.STACK.applicationUrl())
                        .get()
                        .uri("/v3/api-docs")
                        .header("Accept", accept)
                        .retrieve()
                        .body(String.class))
                .startsWith("{");
    }

    @Test
    void forwarded_headers_are_untrusted_by_default_on_kubernetes() {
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
    void startup_warns_about_callers_without_daily_limit() {
        assertThat(SharedStack.FOLDER.resolve("application.log"))
                .content()
                .contains("caller victim has no daily limit")
                .doesNotContain("caller thief has no");
    }

    @Test
    void openapi_document_is_generated_once_regardless_of_the_requested_language() throws IOException {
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
    void local_development_servers_leave_no_credentials_in_publicly_readable_files() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SharedStack.FOLDER)))
                .isEqualTo("rwx------");
        for (String server : List.of("mysql", "mariadb")) {
            assertThat(SharedStack.FOLDER.resolve("database/" + server + "/admin.sql"))
                    .doesNotExist();
        }
    }

    @Test
    void development_servers_listen_only_on_localhost() throws IOException {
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
