package dev.refundfence.engine.types;

import dev.refundfence.core.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One of our own refunds, as far as the outflows that pay it must know it. */
public interface OwnRefund {

    long id();

    String caller();

    String paymentId();

    String provider();

    String providerAccount();

    Money amount();

    /** Null if the refund was never sent. */
    @Nullable
    Instant firstSentAt();
}
