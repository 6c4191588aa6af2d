package dev.refundfence.app.cli;

import dev.refundfence.app.startup.DatabaseStart;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Runs as a separate process, so that the serving process never has the password that can alter or drop tables. */
@Command(
        name = "migrate",
        mixinStandardHelpOptions = true,
        description = "Creates or updates the tables and grants the application user its rights. Safe to repeat.",
        footer = {
            "Needs REFUNDS_DB_URL, REFUNDS_DB_USER (who gets the rights), REFUNDS_DB_MIGRATION_USER and",
            "REFUNDS_DB_MIGRATION_PASSWORD. If the user is bound to a host, also REFUNDS_DB_USER_HOSTS, or",
            "REFUNDS_DB_PASSWORD to detect the host."
        })
final class Migrate implements Callable<Integer> {

    @Override
    public Integer call() {
        DatabaseStart.migrate(
                required("REFUNDS_DB_URL"),
                required("REFUNDS_DB_MIGRATION_USER"),
                System.getenv().getOrDefault("REFUNDS_DB_MIGRATION_PASSWORD", ""),
                required("REFUNDS_DB_USER"),
                System.getenv().getOrDefault("REFUNDS_DB_PASSWORD", ""));
        System.out.println("the tables are up to date");
        return ExitStatus.DONE;
    }

    private static String required(String variable) {
        String value = System.getenv().getOrDefault(variable, "");
        if (value.isBlank()) {
            throw new IllegalArgumentException(
                    variable + " is not set; ./refunds migrate --help lists the required variables");
        }
        return value;
    }
}
