package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** What a row of {@code review_resolutions} proposes: a {@link Resolution} about a refund or a payment, or something about a provider. */
public sealed interface ProposalKind extends LowerCaseEnum permits Resolution, ProposalKind.AboutProvider {
    enum AboutProvider implements ProposalKind {
        /** Accept that webhooks from the time of a database failover may be missing. */
        ACCEPT_GAP
    }

    /** The inverse of {@link #word}. Throws {@link IllegalArgumentException} for an unknown word. */
    static ProposalKind of(String word) {
        return word.equals(AboutProvider.ACCEPT_GAP.word())
                ? AboutProvider.ACCEPT_GAP
                : LowerCaseEnum.parse(Resolution.class, word);
    }
}
