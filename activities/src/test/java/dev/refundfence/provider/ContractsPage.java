package dev.refundfence.provider;

import dev.refundfence.provider.ledger.LedgerGateway;
import dev.refundfence.provider.stripe.StripeContract;
import dev.refundfence.refund.ProviderContract;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code docs/provider-contracts.md}: the contracts that ship, and what the kinds of provider come to after a lost reply. */
final class ContractsPage {

    static final String REWRITE = "./refunds test ContractsPageTest -Drefunds.rewrite-docs=true";

    private ContractsPage() {}

    /** The contracts that ship, by the provider's type. */
    static final Map<String, ProviderContract> SHIPPED = shipped();

    private static Map<String, ProviderContract> shipped() {
        Map<String, ProviderContract> all = new LinkedHashMap<>();
        all.put("ledger", LedgerGateway.CONTRACT);
        all.put("stripe", StripeContract.USUAL);
        return all;
    }

    static String text() {
        return """
            # What providers promise

            Generated from the contracts; a test fails if it differs. To write it anew:

                %s

            A contract is data, and [the rules](refund-policy.md) decide by it. Where a provider's documentation says nothing, the contract says
            what stands under "silent". Why a provider's values are what they are stands in its own page: %s.

            %s

            ## After a lost reply

            A send was begun and nobody heard what came of it. What is found is booked, or refused, by what it says. This is what happens where
            nothing is ever found and no event comes, computed by the rules from each contract. The kinds of provider are those that the rules
            are tested against.

            | provider | a lost reply is |
            |---|---|
            %s
            %s
            """.formatted(
                        REWRITE,
                        SHIPPED.keySet().stream()
                                .map(type -> "[" + type + "](providers/" + type + ".md)")
                                .collect(Collectors.joining(", ")),
                        table(),
                        SHIPPED.entrySet().stream()
                                .map(each -> "| `" + each.getKey() + "` | " + LostReply.line(each.getValue()) + " |")
                                .collect(Collectors.joining("\n")),
                        Stream.of(Archetype.values())
                                .map(kind -> "| " + kind.words() + " | " + LostReply.line(kind.contract()) + " |")
                                .collect(Collectors.joining("\n")));
    }

    private static String table() {
        Map<String, Map<String, String>> columns = new LinkedHashMap<>();
        columns.put("silent", promises(ProviderContract.SILENT));
        SHIPPED.forEach((type, contract) -> columns.put(type, promises(contract)));
        String head = row("promise", columns.keySet().stream()) + "\n" + "|---".repeat(columns.size() + 1) + "|\n";
        return head
                + promises(ProviderContract.SILENT).keySet().stream()
                        .map(promise -> row(
                                "`" + promise + "`", columns.values().stream().map(column -> column.get(promise))))
                        .collect(Collectors.joining("\n"));
    }

    private static String row(String first, Stream<String> others) {
        return "| " + first + " | " + others.collect(Collectors.joining(" | ")) + " |";
    }

    /** A provider's own page with the contract's values in its table; where each promise stands is written there by hand. */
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
        all.put("key-life", Spoken.time(contract.key().life()));
        all.put("resend", word(contract.key().resend()));
        all.put("lookup-ways", words(contract.lookup().ways().stream().map(ContractsPage::word)));
        all.put("visibility-delay", Spoken.time(contract.lookup().visibilityDelay()));
        all.put("not-found-times", contract.lookup().notFoundTimes() + "");
        all.put("not-found-span", Spoken.time(contract.lookup().notFoundSpan()));
        all.put("max-requests-per-lookup", contract.lookup().maxRequests() + "");
        all.put("max-in-flight", Spoken.time(contract.timeLimits().maxInFlight()));
        all.put("polling", words(contract.timeLimits().polling().stream().map(Spoken::time)));
        all.put("pending-for", Spoken.time(contract.timeLimits().pendingFor()));
        all.put("unknown-for", Spoken.time(contract.timeLimits().unknownFor()));
        all.put("connect-timeout", Spoken.time(contract.wire().connect()));
        all.put("read-timeout", Spoken.time(contract.wire().read()));
        all.put(
                "calls-per-second",
                String.format(Locale.ROOT, "%.0f", contract.wire().callsPerSecond()));
        all.put("webhook-is-proof", contract.terms().webhookIsProof() ? "yes" : "no, a look-up must confirm it");
        all.put("may-bounce-for", Spoken.time(contract.terms().mayReturnFor()));
        all.put("partial", contract.terms().partial() ? "yes" : "no, whole payments only");
        all.put("exponents", exponents(contract.terms().exponents()));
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
