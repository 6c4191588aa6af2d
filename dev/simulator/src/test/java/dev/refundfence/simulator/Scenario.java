package dev.refundfence.simulator;

import dev.refundfence.engine.contracts.Archetype;
import dev.refundfence.engine.contracts.ContractsPage;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Capabilities;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kind of provider and a list of moves. As text: {@code stripe,next_send:response_lost,ask:30}.
 *
 * @param provider a {@link Brand} or an {@link Archetype} in lower case, or {@link #WITH_SELLERS}
 */
record Scenario(String provider, List<Move> moves) {

    /** Stripe, where each payment is a direct charge of a seller of its own. */
    static final String WITH_SELLERS = "stripe_sellers";

    static Scenario parse(String text) {
        List<String> words = List.of(text.split(","));
        return new Scenario(
                words.getFirst(), words.stream().skip(1).map(Move::parse).toList());
    }

    /** Whose API and adapter the provider has. An archetype has Stripe's. */
    Brand brand() {
        return Stream.of(Brand.values())
                .filter(brand -> provider.startsWith(brand.word()))
                .findFirst()
                .orElse(Brand.STRIPE);
    }

    /** Whether the provider only keeps a typical contract, and has none of a brand's own behaviour. */
    boolean isArchetype() {
        return !provider.startsWith(brand().word());
    }

    boolean hasSellers() {
        return provider.equals(WITH_SELLERS);
    }

    /** Null if the payment is the shop's own. */
    String seller(int payment) {
        return hasSellers() ? StripeApi.seller(payment) : null;
    }

    boolean isAt(Brand... brands) {
        return !isArchetype() && List.of(brands).contains(brand());
    }

    /** Whether the provider can be asked how much of a payment is captured by now. */
    boolean showsCapture() {
        return isAt(Brand.STRIPE, Brand.PAYPAL, Brand.MOLLIE);
    }

    /** Every provider here takes partial refunds. */
    ProviderContract contract() {
        if (!isArchetype()) {
            return ContractsPage.SHIPPED.get(brand().word());
        }
        ProviderContract contract =
                Archetype.valueOf(provider.toUpperCase(Locale.ROOT)).contract();
        Capabilities terms = contract.capabilities();
        return contract.with(new Capabilities(terms.webhookIsProof(), true, terms.exponents()));
    }

    Scenario with(List<Move> others) {
        return new Scenario(provider, others);
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(provider), moves.stream().map(Move::toString))
                .collect(Collectors.joining(","));
    }
}
