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

/** The text of {@code docs/reference/provider-contracts.md}: the built-in contracts, and what happens after a lost response. */
public final class ContractsPage {

    static final String REWRITE = "./refunds test -pl engine -am -Dtest=ContractsPageTest -Drefunds.rewrite-docs=true";

    private static final Map<String, String> MEANINGS = Map.ofEntries(
            Map.entry("key-alphabet", "Format of the idempotency key"),
            Map.entry("key-length", "Maximum key length"),
            Map.entry("key-life", "How long the provider remembers a key"),
            Map.entry("resend", "How the provider handles a repeated key"),
            Map.entry("lookup-ways", "Ways to look up a refund"),
            Map.entry("visibility-delay", "Time until lookups show a new refund"),
            Map.entry("not-found-times", "How many lookups must find nothing to confirm that a refund does not exist"),
            Map.entry("not-found-span", "Minimum time between the first and last lookups that find nothing"),
            Map.entry("max-requests-per-lookup", "Maximum HTTP requests per lookup"),
            Map.entry("max-in-flight", "Longest time that the provider may take to process a request after we send it"),
            Map.entry("polling", "Delays between lookups of a pending refund"),
            Map.entry("polling-with-webhooks", "Delays between lookups if webhooks are configured"),
            Map.entry("pending-for", "Time until a pending refund needs review"),
            Map.entry("unknown-for", "How long we try to learn whether a refund was paid before it needs review"),
            Map.entry("connect-timeout", "HTTP connect timeout"),
            Map.entry("read-timeout", "HTTP response timeout"),
            Map.entry("requests-per-second", "Rate limit"),
            Map.entry(
                    "webhook-is-proof",
                    "Whether we trust a correctly signed webhook without confirming it through the provider's API"),
            Map.entry("partial", "Whether partial refunds are supported"),
            Map.entry("exponents", "Decimal places per currency"),
            Map.entry("reads-payment", "Whether we fetch the payment before refunding it"));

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

    /** The providers that have a page in docs/providers. The ledger's values are explained in {@link LedgerContract} instead. */
    static List<String> externalProviders() {
        return SHIPPED.keySet().stream().filter(type -> !type.equals("ledger")).toList();
    }

    static String text() {
        return """
            # Provider contracts

            A *contract* lists what Refund Fence assumes about a payment provider, such as how long it remembers an idempotency key.
            The contract determines when a refund is looked up, when it is safe to send again, and when it needs manual review.
            Each provider's page gives the sources for its most important values: %s.
            To support another provider, see [Add a provider](../how-to/add-a-provider.md).

            ## Values

            When you write an adapter, use the "safe default" column for any value that the provider does not document.

            %s

            Three values protect against duplicate refunds: `key-life`, `resend` and `max-in-flight`.
            For `resend`, "replays accepted" means that repeating an accepted request does not create a second refund.
            No external provider documents how late it may process a request, so the values of `max-in-flight` are our estimates.

            ## After a lost response

            If a refund request gets no response from the provider, Refund Fence looks up the refund or waits for a webhook, and uses the status that the provider reports.
            This table shows what happens if no lookup finds the refund and no webhook arrives. Times are counted from when the refund was first sent. After a worker has crashed, the lookup comes at once, and so does a resend if the table allows one.

            | provider | what happens |
            |---|---|
            %s

            This page is generated. To update it, run:

                %s
            """.formatted(
                        externalProviders().stream()
                                .map(type -> "[" + type + "](../providers/" + type + ".md)")
                                .collect(Collectors.joining(", ")),
                        table(),
                        SHIPPED.entrySet().stream()
                                .map(each -> "| `" + each.getKey() + "` | " + LostResponse.line(each.getValue()) + " |")
                                .collect(Collectors.joining("\n")),
                        REWRITE);
    }

    private static String table() {
        Map<String, Map<String, String>> columns = new LinkedHashMap<>();
        columns.put("meaning", MEANINGS);
        columns.put("safe default", promises(ProviderContract.NO_GUARANTEES));
        SHIPPED.forEach((type, contract) -> columns.put(type, promises(contract)));
        String head = row("setting", columns.keySet().stream()) + "\n" + "|---".repeat(columns.size() + 1) + "|\n";
        return head
                + promises(ProviderContract.NO_GUARANTEES).keySet().stream()
                        .map(promise -> row(
                                "`" + promise + "`", columns.values().stream().map(column -> column.get(promise))))
                        .collect(Collectors.joining("\n"));
    }

    private static String row(String first, Stream<String> others) {
        return "| " + first + " | " + others.collect(Collectors.joining(" | ")) + " |";
    }

    /** Updates the most important contract values in the table on a provider's page. Their sources in that table are written by hand. */
    static String withValues(String page, ProviderContract contract) {
        Map<String, String> important = promises(contract);
        important.keySet().retainAll(List.of("key-life", "resend", "max-in-flight", "requests-per-second"));
        String renewed = page;
        for (Map.Entry<String, String> promise : important.entrySet()) {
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
