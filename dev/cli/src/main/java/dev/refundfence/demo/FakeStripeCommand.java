package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.LocalStack;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripeServer.Action;
import dev.refundfence.services.ServiceMissingException;
import dev.refundfence.services.StackState;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code ./refunds fake-stripe}, which controls the fake Stripe that {@code up} started. */
@Command(
        name = "fake-stripe",
        mixinStandardHelpOptions = true,
        description =
                "Creates or changes a payment at the local stack's fake Stripe. Prints the payment and its refunds.",
        footer = {
            "Actions:",
            "  pay               creates the payment, for --amount",
            "  hold              makes its new refunds stay pending",
            "  finish            pays its pending refunds, and ends the hold",
            "  return            fails its pending refunds, and has the bank return its paid refunds",
            "  dashboard_refund  refunds --amount in Stripe's dashboard",
            "  dispute           opens a dispute",
            "  win_dispute       closes the dispute in your favor",
            "  lose_dispute      closes the dispute in the customer's favor"
        })
final class FakeStripeCommand implements Callable<Integer> {

    /** The name of the fake's address in {@link StackState#addresses}. */
    static final String ADDRESS = "fake-stripe";

    @Parameters(index = "0", paramLabel = "PAYMENT", description = "Stripe's ID of the payment, such as pi_1001.")
    private String payment;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "Without one, nothing is changed.")
    private @Nullable Action action;

    @Option(names = "--amount", defaultValue = "100", description = "In major units (default: ${DEFAULT-VALUE}).")
    private String amount;

    @Option(
            names = "--currency",
            defaultValue = "EUR",
            description = "A new payment's currency (default: ${DEFAULT-VALUE}).")
    private String currency;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!payment.matches("pi_\\w+")) {
            throw new IllegalArgumentException("PAYMENT must be pi_ and letters, digits or underscores, as in pi_1001");
        }
        String url = address() + "/control/" + payment;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        if (action != null) {
            String unit = action == Action.PAY
                    ? currency
                    : JsonMapper.shared()
                            .readTree(send(request))
                            .required("currency")
                            .asString();
            Money money = Money.parseMajorUnits(amount, unit);
            request.uri(URI.create(url + "/" + action.name().toLowerCase(Locale.ROOT)))
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "amount_minor=" + money.minor() + "&currency=" + money.currency()));
        }
        System.out.print(send(request));
        return ExitStatus.SUCCESS;
    }

    private static String address() {
        String address = StackState.findRunning(LocalStack.folder())
                .orElseThrow(() -> new ServiceMissingException("no stack is running; start it with ./refunds up"))
                .addresses()
                .get(ADDRESS);
        if (address == null) {
            throw new ServiceMissingException("this stack has no fake Stripe: run ./refunds down,"
                    + " then ./refunds up without --provider and without a Stripe key");
        }
        return address;
    }

    private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalArgumentException(JsonMapper.shared()
                        .readTree(response.body())
                        .required("error")
                        .asString());
            }
            return response.body();
        }
    }
}
