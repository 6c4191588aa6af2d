package dev.refundfence.provider.common;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderType;
import java.net.URI;
import java.util.Set;

/** A provider type whose name, contract, default base URL and keys of settings are constants. */
public abstract class BuiltInProvider implements ProviderType {

    private final String name;
    private final ProviderContract contract;
    private final URI defaultBaseUrl;
    private final Set<String> settingKeys;

    protected BuiltInProvider(String name, ProviderContract contract, URI defaultBaseUrl, String... settingKeys) {
        this.name = name;
        this.contract = contract;
        this.defaultBaseUrl = defaultBaseUrl;
        this.settingKeys = Set.of(settingKeys);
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

    @Override
    public final Set<String> settingKeys() {
        return settingKeys;
    }
}
