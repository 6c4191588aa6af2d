package dev.refundfence.app.cli;

import dev.refundfence.app.startup.DatabaseStartup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Migrates the database. It is a command of its own, so that the serving process never has the password that can alter
 * or drop tables.
 */
@Command(
        name = "migrate",
        mixinStandardHelpOptions = true,
        description = "Creates or updates the tables and grants the application user its rights. Safe to repeat.",
        footer = {
            "Needs REFUNDS_DB_URL, REFUNDS_DB_USER (who gets the rights), REFUNDS_DB_MIGRATION_USER and",
            "REFUNDS_DB_MIGRATION_PASSWORD, or REFUNDS_DB_MIGRATION_PASSWORD_FILE with the path of a file that holds it.",
            "If the user is bound to a host, also REFUNDS_DB_USER_HOSTS, or REFUNDS_DB_PASSWORD to detect the host."
        })
final class Migrate implements Callable<Integer> {

    @Override
    public Integer call() {
        DatabaseStartup.migrate(
                requiredVariable("REFUNDS_DB_URL"),
                requiredVariable("REFUNDS_DB_MIGRATION_USER"),
                migrationPassword(),
                requiredVariable("REFUNDS_DB_USER"),
                System.getenv().getOrDefault("REFUNDS_DB_PASSWORD", ""));
        System.out.println("the tables are up to date");
        return ExitStatus.SUCCESS;
    }

    private static String migrationPassword() {
        String file = System.getenv().getOrDefault("REFUNDS_DB_MIGRATION_PASSWORD_FILE", "");
        try {
            return file.isBlank()
                    ? System.getenv().getOrDefault("REFUNDS_DB_MIGRATION_PASSWORD", "")
                    : Files.readString(Path.of(file)).replaceFirst("\\R\\z", "");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "REFUNDS_DB_MIGRATION_PASSWORD_FILE must name a file that can be read: " + e, e);
        }
    }

    private static String requiredVariable(String variable) {
        String value = System.getenv().getOrDefault(variable, "");
        if (value.isBlank()) {
            throw new IllegalArgumentException(
                    variable + " is not set; ./refunds migrate --help lists the required variables");
        }
        return value;
    }
}
