package dev.refundfence.engine.types;

import dev.refundfence.provider.ProviderContract;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What this process knows about its providers, by name. It cannot call them, so it is safe to use in a transaction. */
public interface ProviderDirectory {

    Set<String> names();

    /** What the provider guarantees; null if it is not configured here. */
    @Nullable
    ProviderContract contract(String provider);

    /** The merchant account that this process uses at the provider; null if it is not configured here. */
    @Nullable
    String account(String provider);

    /** Whether a caller may report a lost dispute at the provider under this ID; true if the provider is not configured here. */
    boolean acceptsDisputeId(String provider, String disputeId);
}
