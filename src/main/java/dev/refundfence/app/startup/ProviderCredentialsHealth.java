package dev.refundfence.app.startup;

import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Down while sends to a provider are paused because it has rejected our credentials, as after a key was revoked or has expired. */
@Component("providerCredentials")
class ProviderCredentialsHealth implements HealthIndicator {

    private final Providers providers;
    private final ProviderControls controls;

    ProviderCredentialsHealth(Providers providers, ProviderControls controls) {
        this.providers = providers;
        this.controls = controls;
    }

    @Override
    public Health health() {
        Map<String, String> rejected = new TreeMap<>();
        try {
            for (String provider : providers.names()) {
                String reason = controls.get(provider).pauseReason();
                if (reason != null
                        && (reason.startsWith("credentials_rejected") || reason.startsWith("permission_missing"))) {
                    rejected.put(provider, reason + ": fix the credentials, then run: refunds resume " + provider);
                }
            }
        } catch (DatabaseFailedException e) {
            // The component "database" reports this.
            return Health.unknown().build();
        }
        return (rejected.isEmpty() ? Health.up() : Health.down().withDetails(rejected)).build();
    }
}
