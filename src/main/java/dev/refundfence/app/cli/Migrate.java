package dev.refundfence.app.cli;

import dev.refundfence.app.settings.RefundsProperties.Db;
import dev.refundfence.app.settings.SettingsCheck;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.types.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Migrates the database. This is a separate command, so that the serving process never has the password that can alter
 * or drop tables.
 */
@Command(
        name = "migrate",
        mixinStandardHelpOptions = true,
        description = "Creates or updates the database tables. Also grants privileges to the application's"
                + " database user. Safe to interrupt and repeat.",
        footer =
                "Requires REFUNDS_DB_URL, REFUNDS_DB_USER, REFUNDS_DB_MIGRATION_USER and REFUNDS_DB_MIGRATION_PASSWORD.")
final class Migrate implements Callable<Integer> {

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Override
    public Integer call() {
        Binder loaded = settings.load();
        Db db = SettingsCheck.bindDatabase(loaded);
        List<String> missing = new ArrayList<>();
        String url = required(db.url(), "refunds.db.url (REFUNDS_DB_URL)", missing);
        String user = required(db.user(), "refunds.db.user (REFUNDS_DB_USER)", missing);
        String owner = required(db.migrationUser(), "refunds.db.migration-user (REFUNDS_DB_MIGRATION_USER)", missing);
        if (!missing.isEmpty()) {
            throw StartupException.wrongConfiguration(missing);
        }
        DatabaseStartup.migrate(
                new Schema(
                        new DatabaseLogin(url, owner, migrationPassword(db)),
                        Policy.DEFAULT.withDuplicateThreshold(SettingsCheck.bindDuplicateThreshold(loaded)),
                        System.out::println),
                new DatabaseLogin(url, user, db.password()),
                db.userHosts());
        System.out.println("the tables are up to date");
        return ExitStatus.SUCCESS;
    }

    private static String migrationPassword(Db db) {
        try {
            return db.migrationPasswordFile().isBlank()
                    ? db.migrationPassword()
                    : Files.readString(Path.of(db.migrationPasswordFile())).replaceFirst("\\R\\z", "");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "REFUNDS_DB_MIGRATION_PASSWORD_FILE must be the path of a readable file: " + e, e);
        }
    }

    private static String required(@Nullable String value, String name, List<String> missing) {
        if (value == null || value.isBlank()) {
            missing.add(name + " is not set");
            return "";
        }
        return value;
    }
}
