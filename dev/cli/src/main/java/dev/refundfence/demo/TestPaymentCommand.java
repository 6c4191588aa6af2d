package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.LocalStack;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.services.LoginFile;
import dev.refundfence.services.ServiceMissingException;
import dev.refundfence.services.StackCaller;
import dev.refundfence.services.StackState;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.springframework.web.client.HttpClientErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./refunds test-payment}. It makes a payment at the ledger (the local test provider that {@code up} started), registers
 * the payment with the application, and sets how the ledger will treat its refunds.
 */
@Command(
        name = "test-payment",
        mixinStandardHelpOptions = true,
        description = "Creates a refundable payment in the local stack.",
        footer = {
            "Values of --fate:",
            "  succeeds       the refund is paid immediately",
            "  response_lost  the refund is paid, but the response and webhook are lost",
            "  declined       the provider declines the refund",
            "  comes_back     the bank returns the refund after ten seconds",
            "  review         the provider reports a wrong amount, which needs review"
        })
final class TestPaymentCommand implements Callable<Integer> {

    enum RefundFate {
        SUCCEEDS,
        RESPONSE_LOST,
        DECLINED,
        COMES_BACK,
        REVIEW
    }

    @Parameters(paramLabel = "ID", description = "The payment's ID, such as order-1001.")
    private String id;

    @Option(names = "--amount", defaultValue = "100", description = "In major units (default: ${DEFAULT-VALUE}).")
    private String amount;

    @Option(names = "--currency", defaultValue = "EUR", description = "Default: ${DEFAULT-VALUE}.")
    private String currency;

    @Option(
            names = "--fate",
            defaultValue = "succeeds",
            description = "What happens to refunds (default: ${DEFAULT-VALUE}).")
    private RefundFate fate;

    @Override
    public Integer call() {
        // The id also becomes part of the wallet's name and of keys at the ledger, so it must be short and plain.
        if (!id.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,39}")) {
            throw new IllegalArgumentException("ID must be 1 to 40 letters, digits, dots, hyphens or underscores");
        }
        Money captured = Money.parseMajorUnits(amount, currency);
        var payment = new NewPayment(id, "ledger", "wallet-" + id + "/" + id, captured);
        Map<String, String> addresses = StackState.findRunning(LocalStack.folder())
                .orElseThrow(() -> new ServiceMissingException("no stack is running; start it with ./refunds up"))
                .addresses();
        if (!addresses.containsKey("ledger")) {
            throw new ServiceMissingException(
                    "this stack has no ledger: make the payment in your provider's test account,"
                            + " or run ./refunds down, then ./refunds up without --provider");
        }
        URI application = URI.create(Objects.requireNonNull(addresses.get("application")));
        var ledger = new DemoLedger(
                Objects.requireNonNull(addresses.get("ledger")),
                new Signer("refunds", SigningSecret.of(LoginFile.ledgerSecret(LocalStack.folder()))));
        // The ledger is called first, because it rejects a reused id with another amount. The application would take a
        // higher amount as a further capture, and miss the mistake.
        try {
            ledger.capture(new ShopPayment(id, "ledger", payment.providerPaymentId(), captured.minor(), currency));
        } catch (HttpClientErrorException.Conflict e) {
            throw new IllegalArgumentException(
                    "payment " + id + " already exists with another amount or currency; choose a new ID", e);
        }
        if (new HttpRefundClient(application, StackCaller.NAME, LoginFile.callerSecret(LocalStack.folder()))
                        .register(payment)
                instanceof Registration.Rejected rejected) {
            throw new IllegalArgumentException(rejected.message());
        }
        ledger.setFaults(id, ledgerFaultsForFate());
        if (fate == RefundFate.DECLINED) {
            ledger.makeDebitUnrefundable(id);
        }
        System.out.printf(
                "payment %s of %s is registered for caller %s; its ID at the ledger is %s%n",
                id, captured, StackCaller.NAME, payment.providerPaymentId());
        return ExitStatus.SUCCESS;
    }

    private List<Map<String, Object>> ledgerFaultsForFate() {
        Map<String, Object> noWebhook = Map.of("do", "webhook_never");
        return switch (fate) {
            case SUCCEEDS, DECLINED -> List.of();
            case RESPONSE_LOST -> List.of(Map.of("do", "cut_response"), noWebhook);
            case COMES_BACK -> List.of(Map.of("do", "return", "ms", 10_000));
            case REVIEW ->
                List.of(Map.of("do", "wrong_amount"), Map.of("do", "wrong_amount", "on", "lookup"), noWebhook);
        };
    }
}
