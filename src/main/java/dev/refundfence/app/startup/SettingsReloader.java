package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.settings.SettingsFiles;
import dev.refundfence.app.temporal.TemporalCredentials;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Applies rotated credentials for the database and Temporal, because platforms rotate them automatically. A change to any other setting
 * needs a restart. Until then, the health component {@code settings} is down and lists the changed keys.
 */
@Component("settings")
class SettingsReloader implements HealthIndicator {

    private static final String DB_USER = "refunds.db.user";
    private static final String DB_PASSWORD = "refunds.db.password";
    private static final Set<String> RELOADED_KEYS = Set.of(DB_USER, DB_PASSWORD);

    private final SettingsFiles files;
    private final List<HikariDataSource> pools;
    private final TemporalCredentials temporal;
    private volatile Health health = Health.up().build();

    SettingsReloader(
            ConfigurableEnvironment environment,
            HikariDataSource workerPool,
            RequestPools requestPools,
            TemporalCredentials temporal) {
        this.files = new SettingsFiles(environment);
        this.pools = List.of(workerPool, requestPools.reads(), requestPools.writes());
        this.temporal = temporal;
    }

    @Scheduled(fixedRate = 10, timeUnit = TimeUnit.SECONDS)
    void reload() {
        Binder settings;
        try {
            settings = files.read();
        } catch (RuntimeException e) {
            // Without the message, because a YAML parser quotes the line, which may hold a secret.
            health = Health.down()
                    .withDetail(
                            "problem",
                            "a settings file is missing or malformed, so a restart would fail: "
                                    + e.getClass().getSimpleName())
                    .build();
            return;
        }
        var login = Credentials.of(
                settings.bind(DB_USER, String.class).orElse(""),
                settings.bind(DB_PASSWORD, String.class).orElse(""));
        pools.forEach(pool -> pool.getHikariConfigMXBean().setCredentials(login));
        temporal.reload(settings);

        List<String> notApplied = files.changedKeys(settings).stream()
                .filter(key -> !RELOADED_KEYS.contains(key))
                .toList();
        health = notApplied.isEmpty()
                ? Health.up().build()
                : Health.down()
                        .withDetail("problem", "restart this instance to apply the changed settings " + notApplied)
                        .build();
    }

    @Override
    public Health health() {
        return health;
    }
}
