package dev.refundfence.demo;

import dev.refundfence.app.DatabaseStart;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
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

/** The demonstration with everything it needs: the stack, the shop's files, and the ledger as the provider that does wrong. */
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
    public record Wish(Path home, int refunds, boolean keep, boolean kill) {}

    private final Wish wish;
    private final PrintStream out;

    private Demo(Wish wish, PrintStream out) {
        this.wish = wish;
        this.out = out;
    }

    /** Runs it; returns whether the records agree and nothing is left open. */
    public static boolean run(Wish wish, PrintStream out) throws SQLException {
        return new Demo(wish, out).run();
    }

    private boolean run() throws SQLException {
        long started = System.nanoTime();
        Path folder = wish.home().resolve(".cache/demo/" + System.currentTimeMillis());
        boolean clean;
        try (Stack stack = Stack.start(Progress.to(out), plan(folder), DatabaseStart::migrate)) {
            clean = demonstrate(stack);
            out.printf(
                    Locale.ROOT,
                    "took %d s%n",
                    Duration.ofNanos(System.nanoTime() - started).toSeconds());
            if (wish.keep()) {
                keep(stack);
            }
        }
        tidyUp(folder, clean);
        return clean;
    }

    /** A run that went wrong leaves its database and its logs to be looked at; half a gigabyte of one that went well helps nobody. */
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
        // A lease and a sweep that fit a demonstration: after the kill, the refunds in flight are taken over in
        // seconds.
        return StackPlan.passing(folder)
                .with("REFUNDS_LEASE", "15s")
                .with("REFUNDS_SWEEP_EVERY", "2s")
                .with("REFUNDS_SWEEP_AFTER", "5s");
    }

    private boolean demonstrate(Stack stack) throws SQLException {
        List<RefundOrder> orders =
                ShopFiles.refunds(
                                wish.home().resolve("examples/refunds.csv"),
                                stack.client().scope())
                        .stream()
                        .limit(wish.refunds())
                        .toList();
        LedgerShop ledger =
                new LedgerShop(stack.ledgerUrl(), new Signer(LEDGER_CLIENT, SigningSecret.of(stack.ledgerSecret())));
        return new Demonstration(stack, ledger, wish.kill(), out)
                .run(orders, ShopFiles.payments(wish.home().resolve("examples/payments.csv")));
    }

    private void keep(Stack stack) {
        out.println("\nthe stack stays up until Ctrl-C:");
        stack.addresses().forEach((what, where) -> out.printf("  %-14s %s%n", what, where));
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park(this);
        }
    }
}
