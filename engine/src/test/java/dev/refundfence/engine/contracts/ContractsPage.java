package dev.refundfence.engine.contracts;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.adyen.AdyenProvider;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.provider.mollie.MollieProvider;
import dev.refundfence.provider.paypal.PayPalProvider;
import dev.refundfence.provider.stripe.StripeContract;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code docs/reference/provider-contracts.md}: the shipped contracts, and what each kind of provider does after a lost response. */
public final class ContractsPage {

    static final String REWRITE = "./refunds test -pl engine -am -Dtest=ContractsPageTest -Drefunds.rewrite-docs=true";

    private ContractsPage() {}

    /** The contracts that ship, by the provider's type. */
    public static final Map<String, ProviderContract> SHIPPED = shipped();

    private static Map<String, ProviderContract> shipped() {
        Map<String, ProviderContract> all = new LinkedHashMap<>();
        all.put("ledger", LedgerContract.DEFAULT);
        all.put("stripe", StripeContract.DEFAULT);
        all.put("adyen", new AdyenProvider().contract());
        all.put("paypal", new PayPalProvider().contract());
        all.put("mollie", new MollieProvider().contract());
        return all;
    }

    static String text() {
        return """
            # Provider contracts

            Generated from the contracts; a test fails if it differs. To regenerate it:

                %s

            A contract states what we assume of a provider, and the [refund policy](refund-policy.md) decides by it. The column "silent" has
            the safe defaults for whatever a provider does not document. Each provider's page gives the sources of its values: %s.
            For another provider, see [adding a provider](../how-to/add-a-provider.md).

            Safety rests on three rows. `key-life` is how long the provider remembers a key, and `resend` what it does with a repeated one:
            "replays accepted" means that repeating an accepted request pays nothing more.
            `max-in-flight` is the longest time after which a request may still be executed. No real provider documents that, so it is our estimate.

            **An unknown outcome is polled for `unknown-for`**, counted from the first send, with a backoff from one second to five
            minutes. A pending refund is polled at the `polling` delays for `pending-for`. After either limit the refund goes to review.
            While `webhook-secrets` is set, a webhook ends the wait, and the longer delays of `polling-with-webhooks` only make up for a lost one.
            Lookups that confirm absence lead to a resend or a review instead, as the second table shows. A provider without lookups gets a resend instead, if its key allows one.

            %s

            ## After a lost response

            A send began and no response arrived. If a lookup finds the refund, its status decides. The table shows what happens if no
            lookup finds it and no webhook arrives, computed by running the policy on each contract. The rows after the shipped
            providers are the kinds of provider that the policy is tested against.

            | provider | what happens |
            |---|---|
            %s
            %s
            """.formatted(
                REWRITE,
                SHIPPED.keySet().stream()
                        .map(type -> "[" + type + "](../providers/" + type + ".md)")
                        .collect(Collectors.joining(", ")),
                table(),
                SHIPPED.entrySet().stream()
                        .map(each -> "| `" + each.getKey() + "` | " + LostResponse.line(each.getValue()) + " |")
                        .collect(Collectors.joining("\n")),
                Stream.of(Archetype.values())
                        .map(kind -> "| " + kind.description() + " | " + LostResponse.line(kind.contract()) + " |")
                        .collect(Collectors.joining("\n")));
    }

    private static String table() {
        Map<String, Map<String, String>> columns = new LinkedHashMap<>();
        columns.put("silent", promises(ProviderContract.NO_GUARANTEES));
        SHIPPED.forEach((type, contract) -> columns.put(type, promises(contract)));
        String head = row("promise", columns.keySet().stream()) + "\n" + "|---".repeat(columns.size() + 1) + "|\n";
        return head
                + promises(ProviderContract.NO_GUARANTEES).keySet().stream()
                        .map(promise -> row(
                                "`" + promise + "`", columns.values().stream().map(column -> column.get(promise))))
                        .collect(Collectors.joining("\n"));
    }

    private static String row(String first, Stream<String> others) {
        return "| " + first + " | " + others.collect(Collectors.joining(" | ")) + " |";
    }

    /** Updates the values in the table of a provider's own page. The sources in that table are written by hand. */
    static String withValues(String page, ProviderContract contract) {
        String renewed = page;
        for (Map.Entry<String, String> promise : promises(contract).entrySet()) {
            Matcher line = Pattern.compile("\\| `" + promise.getKey() + "` \\| .+? \\| (?=\\S.+ \\|)")
                    .matcher(renewed);
            if (!line.find()) {
                throw new IllegalArgumentException("the table says nothing of " + promise.getKey());
            }
            renewed = renewed.substring(0, line.start())
                    + "| `" + promise.getKey() + "` | " + promise.getValue() + " | "
                    + renewed.substring(line.end());
        }
        return renewed;
    }

    static Map<String, String> promises(ProviderContract contract) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("key-alphabet", word(contract.key().alphabet()));
        all.put("key-length", contract.key().length() + "");
        all.put("key-life", Durations.time(contract.key().life()));
        all.put("resend", word(contract.key().resend()));
        all.put("lookup-ways", words(contract.lookup().ways().stream().map(ContractsPage::word)));
        all.put("visibility-delay", Durations.time(contract.lookup().visibilityDelay()));
        all.put("not-found-times", contract.lookup().notFoundTimes() + "");
        all.put("not-found-span", Durations.time(contract.lookup().notFoundSpan()));
        all.put("max-requests-per-lookup", contract.lookup().maxRequests() + "");
        all.put("max-in-flight", Durations.time(contract.timeLimits().maxInFlight()));
        all.put("polling", words(contract.timeLimits().polling().stream().map(Durations::time)));
        all.put(
                "polling-with-webhooks",
                words(contract.timeLimits().pollingWithWebhooks().stream().map(Durations::time)));
        all.put("pending-for", Durations.time(contract.timeLimits().pendingFor()));
        all.put("unknown-for", Durations.time(contract.timeLimits().unknownFor()));
        all.put("connect-timeout", Durations.time(contract.httpLimits().connectTimeout()));
        all.put("read-timeout", Durations.time(contract.httpLimits().readTimeout()));
        all.put(
                "requests-per-second",
                BigDecimal.valueOf(contract.httpLimits().requestsPerSecond())
                        .stripTrailingZeros()
                        .toPlainString());
        all.put("webhook-is-proof", contract.capabilities().webhookIsProof() ? "yes" : "no, a lookup must confirm it");
        all.put("partial", contract.capabilities().partialRefunds() ? "yes" : "no, whole payments only");
        all.put("exponents", exponents(contract.capabilities().exponents()));
        all.put("reads-payment", contract.capabilities().readsPayment() ? "yes, before each send" : "no");
        return all;
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String words(Stream<String> words) {
        List<String> all = words.toList();
        return all.isEmpty() ? "none" : String.join(", then ", all);
    }

    private static String exponents(Map<String, Integer> exponents) {
        return exponents.isEmpty() ? "as ISO 4217" : new TreeMap<>(exponents).toString();
    }
}
