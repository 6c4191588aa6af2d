package dev.refundfence.provider.common;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderType;
import java.net.URI;

/** A provider type whose name, contract and default base URL are constants. */
public abstract class BuiltInProvider implements ProviderType {

    private final String name;
    private final ProviderContract contract;
    private final URI defaultBaseUrl;

    protected BuiltInProvider(String name, ProviderContract contract, URI defaultBaseUrl) {
        this.name = name;
        this.contract = contract;
        this.defaultBaseUrl = defaultBaseUrl;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final ProviderContract contract() {
        return contract;
    }

    @Override
    public final URI defaultBaseUrl() {
        return defaultBaseUrl;
    }
}
