package dev.refundfence.app.cli;

import dev.refundfence.app.DatabaseStart;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** A process of its own, so that the one that serves never has the password that can change or drop the records. */
@Command(
        name = "migrate",
        mixinStandardHelpOptions = true,
        description =
                "Makes or updates the tables and grants the application's user its rights. May be run again at any time.",
        footer = {
            "Needs REFUNDS_DB_URL, REFUNDS_DB_USER (who gets the rights), REFUNDS_DB_MIGRATION_USER and",
            "REFUNDS_DB_MIGRATION_PASSWORD. For a user of a fixed host also REFUNDS_DB_USER_HOSTS, or",
            "REFUNDS_DB_PASSWORD to have the host found."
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
                    variable + " is not set; ./refunds migrate --help names all that is needed");
        }
        return value;
    }
}
