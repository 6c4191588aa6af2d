package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewRefund;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackCaller;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.StackState;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code ./refunds demo}. It starts a temporary stack (database, Temporal, application and ledger), and pays example refunds
 * through a provider that fails on purpose: by default the ledger, the project's reference provider.
 */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Pays sample refunds through provider faults and a crash. Starts its own servers,"
                + " and exits with status 1 unless every refund finishes and the totals match.")
final class Demo implements Callable<Integer> {

    private static final String LEDGER = "ledger";
    private static final String LEDGER_CALLER = "refunds";
    private static final int DEFAULT_REFUNDS = 60;
    private static final int DEFAULT_TICKETS = 500;
    // With fewer tickets, the batch could end before the demo has injected its last fault.
    private static final int MIN_TICKETS = 300;

    private static final String WHAT_TO_TRY_NEXT = """

            What to try next
              ./refunds demo --keep              resolve two stuck refunds in your browser, and see them in the Temporal UI
              ./refunds demo --mass              refund the tickets of a cancelled event from one file
              ./refunds demo --provider stripe   run the same faults against a fake Stripe
              docs/tutorial/first-refund.md      request your first refund from your own service
              docs/explanation/fencing.md        learn why the stalled worker could not pay twice
            """;

    @Option(
            names = "--mass",
            description = "Refund the tickets of a cancelled event from one file, using a fake Stripe.")
    private boolean mass;

    @Option(
            names = "--refunds",
            paramLabel = "N",
            description = "The number of refunds: at most 300 (default: " + DEFAULT_REFUNDS
                    + "), or with --mass at least " + MIN_TICKETS + " (default: " + DEFAULT_TICKETS + ").")
    private @Nullable Integer refunds;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description = "Use our fake of stripe, adyen, paypal or mollie. No account is needed.")
    private String provider = LEDGER;

    @Option(names = "--keep", description = "Keep the servers running until Ctrl-C.")
    private boolean keepStack;

    @Option(names = "--no-kill", description = "Do not kill the application halfway.")
    private boolean noKill;

    @Override
    public Integer call() throws IOException {
        int least = mass ? MIN_TICKETS : 1;
        if (refundCount() < least) {
            throw new IllegalArgumentException("--refunds must be at least " + least + ", but is " + refundCount());
        }
        if (mass && !List.of(LEDGER, "stripe").contains(provider)) {
            throw new IllegalArgumentException("--mass works only with the fake Stripe; omit --provider");
        }
        return run(System.out, keepStack) ? ExitStatus.SUCCESS : ExitStatus.FAILURE;
    }

    private int refundCount() {
        return Objects.requireNonNullElse(refunds, mass ? DEFAULT_TICKETS : DEFAULT_REFUNDS);
    }

    /**
     * Runs the demo, and returns whether the requested, paid and recorded refunds agree and none is unfinished. With {@code leaveReviews}
     * a successful run with the ledger also leaves two refunds in manual review, for the user to resolve at the desk.
     */
    boolean run(PrintStream out, boolean leaveReviews) throws IOException {
        StackPlan plan = temporaryStackPlan(Folders.home().resolve(".cache/demo/" + System.currentTimeMillis()));
        if (mass) {
            try (CancelledEvent event = new CancelledEvent(refundCount())) {
                return runOnNewStack(
                        event.addSettingsTo(plan), out, stack -> runMassDemo(event, stack, plan.folder(), out));
            }
        }
        try (DemoFakeProvider fake = provider.equals(LEDGER) ? null : new DemoFakeProvider(provider)) {
            return runOnNewStack(
                    fake == null ? plan : fake.addSettingsTo(plan),
                    out,
                    stack -> runFaultDemo(stack, fake, leaveReviews, out));
        }
    }

    private interface DemoOnStack {
        boolean play(Stack stack) throws IOException;
    }

    private boolean runOnNewStack(StackPlan plan, PrintStream out, DemoOnStack script) throws IOException {
        long started = System.nanoTime();
        Path folder = plan.folder();
        boolean passed;
        try (Stack stack = Stack.start(Progress.printingTo(out), plan, DatabaseStartup::migrate)) {
            passed = script.play(stack);
            out.printf(
                    Locale.ROOT,
                    "%nThe demo took %d s.%n",
                    Duration.ofNanos(System.nanoTime() - started).toSeconds());
            if (keepStack) {
                // Other ./refunds commands find the running stack through this file.
                StackState.ofThisProcess(stack.addresses()).save(folder);
                printLoginsAndWait(stack, out);
            } else if (passed) {
                out.print(WHAT_TO_TRY_NEXT);
            }
        }
        deleteFolderIfPassed(folder, passed, out);
        return passed;
    }

    /** Keeps the database and the logs (half a gigabyte) only after a failed run. */
    private static void deleteFolderIfPassed(Path folder, boolean passed, PrintStream out) {
        try {
            if (passed) {
                FileSystemUtils.deleteRecursively(folder);
            } else {
                out.println("logs and data are kept in " + folder);
            }
        } catch (IOException e) {
            out.println("could not remove " + folder + ": " + e.getMessage());
        }
    }

    static StackPlan temporaryStackPlan(Path folder) {
        // Shortens how long a refund stays assigned to a dead worker (lease) or waits for a worker to pick it up
        // (admission timeout), so that the restarted application takes over within seconds of the kill.
        return StackPlan.temporary(folder).with("REFUNDS_LEASE", "15s").with("REFUNDS_ADMISSION_TIMEOUT", "5s");
    }

    private boolean runMassDemo(CancelledEvent event, Stack stack, Path folder, PrintStream out) throws IOException {
        out.println("using a fake Stripe, with waiting times shortened to seconds\n");
        try (ApplicationTables tables = new ApplicationTables(stack.applicationSchema())) {
            return new MassDemo(stack, event, tables, out)
                    .run(noKill ? Set.of() : Set.of(MassDemo.Phase.SENDS), folder.resolve("festival.result.csv"));
        }
    }

    private boolean runFaultDemo(Stack stack, @Nullable DemoFakeProvider fake, boolean leaveReviews, PrintStream out) {
        List<NewRefund> requests = ExampleFile.refunds(Folders.home().resolve("examples/refunds.csv")).stream()
                .limit(refundCount())
                .toList();
        List<ShopPayment> payments = ExampleFile.payments(Folders.home().resolve("examples/refunds.csv"));
        if (fake != null) {
            out.println("using a fake of " + provider + ", with waiting times shortened to seconds");
            fake.sendWebhooksTo(stack);
            List<ShopPayment> taken = fake.convertPayments(payments);
            return new FaultDemo(stack, fake, !noKill, out).run(DemoFakeProvider.inEuros(requests), taken);
        }
        DemoLedger ledger =
                new DemoLedger(stack.ledger().url(), new Signer(LEDGER_CALLER, SigningSecret.of(stack.ledgerSecret())));
        FaultDemo demonstration = new FaultDemo(stack, ledger, !noKill, out);
        boolean passed = demonstration.run(requests, payments);
        if (passed) {
            try (ApplicationTables tables = new ApplicationTables(stack.applicationSchema())) {
                passed = new LateWorkerDemo(stack, ledger, tables, out).run();
            }
        }
        if (passed && leaveReviews) {
            demonstration.leaveTwoRefundsInReview();
        }
        return passed;
    }

    private void printLoginsAndWait(Stack stack, PrintStream out) {
        out.println("\nthe servers keep running until you press Ctrl-C:");
        stack.addresses().forEach((what, where) -> out.printf("  %-14s %s%n", what, where));
        // Printing the passwords is safe: they open only this stack, which listens on loopback and ends with this
        // process.
        out.println("\nopen " + stack.applicationUrl()
                + "/desk and log in; one operator proposes a decision, and the other approves it:");
        for (var operator : List.of(stack.operators().first(), stack.operators().second())) {
            out.printf("  %-16s password %s%n", operator.name(), operator.secret());
        }
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park(this);
        }
    }

    /** Returns a client for the application's HTTP API, signing with the credentials that the stack has configured. */
    static HttpRefundClient client(Stack stack) {
        StackCaller caller = stack.caller();
        return new HttpRefundClient(URI.create(stack.applicationUrl()), caller.caller(), caller.secret());
    }
}
