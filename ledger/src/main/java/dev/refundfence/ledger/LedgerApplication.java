package dev.refundfence.ledger;

import dev.refundfence.core.Causes;
import java.util.List;
import java.util.Locale;
import org.springframework.beans.BeansException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The ledger's entry point. By default it serves the HTTP API. With {@code verify} it recomputes the stored balances and totals from the
 * debits and refunds, and prints the differences. Exit status: 0 success, 1 differences were found or the start failed (including wrong
 * settings), 3 the database is unreachable or unsuitable.
 */
@SpringBootApplication
public class LedgerApplication {

    public static void main(String[] arguments) {
        // Libraries format numbers and change case in the default locale. The build forbids such calls only in our own
        // code.
        Locale.setDefault(Locale.ROOT);
        if (List.of(arguments).contains("verify")) {
            System.exit(VerifyCommand.run(arguments, System.out));
        }
        try {
            start(arguments);
        } catch (LedgerStartException alreadyPrinted) {
            System.exit(alreadyPrinted.exitCode());
        }
    }

    /**
     * Starts the ledger inside this process; closing the context stops it.
     *
     * @param arguments settings as {@code --key=value}
     * @throws LedgerStartException if the database is unreachable or unsuitable, or a setting is wrong
     */
    public static ConfigurableApplicationContext start(String... arguments) {
        try {
            return builder(WebApplicationType.SERVLET).run(arguments);
        } catch (BeansException failed) {
            throw Causes.find(failed, LedgerStartException.class).orElseThrow(() -> failed);
        }
    }

    /** Reads ledger.yml, not application.yml, because the ledger may share a class path with an application that has its own. */
    static SpringApplicationBuilder builder(WebApplicationType type) {
        return new SpringApplicationBuilder(LedgerApplication.class)
                .web(type)
                .properties("spring.config.name=ledger")
                .initializers(context -> LedgerProperties.rejectUnknownOrMalformed(context.getEnvironment()));
    }
}
