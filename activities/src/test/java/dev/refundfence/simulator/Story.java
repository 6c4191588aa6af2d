package dev.refundfence.simulator;

import dev.refundfence.contracts.Archetype;
import dev.refundfence.contracts.ContractsPage;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Terms;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kind of provider and a list of moves. As text: {@code stripe,next_send:reply_lost,ask:30}.
 *
 * @param provider a shipped provider, or an {@link Archetype} in lower case
 */
record Story(String provider, List<Move> moves) {

    static final String STRIPE = "stripe";

    static Story parse(String text) {
        List<String> words = List.of(text.split(","));
        return new Story(
                words.getFirst(), words.stream().skip(1).map(Move::parse).toList());
    }

    /** Every provider here takes partial refunds. */
    ProviderContract contract() {
        if (ContractsPage.SHIPPED.containsKey(provider)) {
            return ContractsPage.SHIPPED.get(provider);
        }
        ProviderContract contract =
                Archetype.valueOf(provider.toUpperCase(Locale.ROOT)).contract();
        Terms terms = contract.terms();
        return contract.with(new Terms(terms.webhookIsProof(), true, terms.exponents()));
    }

    Story with(List<Move> others) {
        return new Story(provider, others);
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(provider), moves.stream().map(Move::toString))
                .collect(Collectors.joining(","));
    }
}
