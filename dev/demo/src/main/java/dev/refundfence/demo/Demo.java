package dev.refundfence.demo;

import dev.refundfence.app.startup.DatabaseStart;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.StackState;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.workflow.contract.RefundOrder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.springframework.util.FileSystemUtils;

/** Runs the demo on a temporary stack, with the example files and the ledger as the faulty provider. */
public final class Demo {

    private static final String LEDGER_CLIENT = "refunds";

    /**
     * What to demonstrate.
     *
     * @param home the project's folder
     * @param refunds how many lines of the file at most
     * @param keep whether the stack stays up afterwards, until Ctrl-C
     * @param kill whether the application is killed and started again half way
     */
    public record Options(Path home, int refunds, boolean keep, boolean kill) {}

    private final Options options;
    private final PrintStream out;

    private Demo(Options options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /** Runs it; returns whether the records agree and nothing is left open. */
    public static boolean run(Options options, PrintStream out) throws SQLException {
        return new Demo(options, out).run();
    }

    private boolean run() throws SQLException {
        long started = System.nanoTime();
        Path folder = options.home().resolve(".cache/demo/" + System.currentTimeMillis());
        boolean clean;
        try (Stack stack = Stack.start(Progress.to(out), plan(folder), DatabaseStart::migrate)) {
            clean = demonstrate(stack);
            out.printf(
                    Locale.ROOT,
                    "took %d s%n",
                    Duration.ofNanos(System.nanoTime() - started).toSeconds());
            if (options.keep()) {
                // So that commands find this stack.
                StackState.ofThisProcess(stack.addresses()).save(folder);
                keep(stack);
            }
        }
        tidyUp(folder, clean);
        return clean;
    }

    /** Keeps the database and the logs (half a gigabyte) only after a failed run. */
    private void tidyUp(Path folder, boolean clean) {
        try {
            if (clean) {
                FileSystemUtils.deleteRecursively(folder);
            } else {
                out.println("logs and data are kept in " + folder);
            }
        } catch (IOException e) {
            out.println("could not remove " + folder + ": " + e.getMessage());
        }
    }

    static StackPlan plan(Path folder) {
        // A short lease and sweep interval, so that refunds in flight are taken over within seconds of the kill.
        return StackPlan.passing(folder)
                .with("REFUNDS_LEASE", "15s")
                .with("REFUNDS_SWEEP_EVERY", "2s")
                .with("REFUNDS_SWEEP_AFTER", "5s");
    }

    private boolean demonstrate(Stack stack) throws SQLException {
        List<RefundOrder> orders =
                ShopFiles.refunds(
                                options.home().resolve("examples/refunds.csv"),
                                stack.client().scope())
                        .stream()
                        .limit(options.refunds())
                        .toList();
        LedgerShop ledger =
                new LedgerShop(stack.ledger().url(), new Signer(LEDGER_CLIENT, SigningSecret.of(stack.ledgerSecret())));
        Demonstration demonstration = new Demonstration(stack, ledger, options.kill(), out);
        boolean clean =
                demonstration.run(orders, ShopFiles.payments(options.home().resolve("examples/payments.csv")));
        if (clean) {
            demonstration.leaveTwoForPeople();
        }
        return clean;
    }

    private void keep(Stack stack) {
        out.println("\nthe stack stays up until Ctrl-C:");
        stack.addresses().forEach((what, where) -> out.printf("  %-14s %s%n", what, where));
        // These passwords open only this stack, which listens on loopback and ends with this process.
        out.println(
                "\nopen " + stack.applicationUrl() + "/desk and log in; a decision by one is approved by the other:");
        for (var operator : List.of(stack.operators().first(), stack.operators().second())) {
            out.printf("  %-16s password %s%n", operator.name(), operator.secret());
        }
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park(this);
        }
    }
}
