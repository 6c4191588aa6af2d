package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.LocalStack;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.fake.FakeStripeServer;
import dev.refundfence.services.DetachedStack;
import dev.refundfence.services.Folders;
import dev.refundfence.services.LoginFile;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import dev.refundfence.services.ServiceMissingException;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.StackPort;
import dev.refundfence.services.StackState;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the local stack, by default in a background process that {@link DownCommand} ends. */
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = "Starts the local stack: MySQL, Temporal, the ledger, a fake Stripe and the application.",
        footer =
                "Data is kept in .cache/stack. Run the command again to print the addresses. To change ports or settings,"
                        + " see docs/reference/settings.md.")
final class UpCommand implements Callable<Integer> {
    @Option(names = "--foreground", description = "Run in this terminal until Ctrl-C.")
    private boolean foreground;

    @Option(names = "--all-interfaces", description = "Let other machines reach the application's port.")
    private boolean allInterfaces;

    /** Given to the background process, whose parent has checked the test account and prints the request. */
    @Option(names = "--no-ledger", hidden = true)
    private boolean noLedger;

    @ArgGroup(exclusive = false)
    private @Nullable TestAccountOptions testAccount;

    private final Map<String, String> environment;

    /** {@code environment} is that of the user's shell. With {@code --provider}, it may hold any provider's variables. */
    UpCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Progress progress = Progress.printingTo(System.out);
        Map<String, String> settings = testAccount == null ? Map.of() : testAccount.checkedSettings(environment);
        String request =
                testAccount == null ? "" : testAccount.requestToPaste(LoginFile.callerScript(LocalStack.folder()));
        Optional<StackState> running = StackState.findRunning(LocalStack.folder());
        if (running.isPresent()) {
            URI application = URI.create(running.get().addresses().getOrDefault("application", ""));
            if (application.getPort() > 0 && !Ports.isBusy(application.getPort())) {
                throw new ServiceMissingException(
                        "the stack is running, but the application has stopped: run ./refunds down, then ./refunds up");
            }
            progress.say("the stack is already running (process "
                    + running.get().pid() + "); to stop it, run ./refunds down");
            printAddresses(running.get().addresses(), System.out);
            printLoginHints(progress, running.get());
            if (allInterfaces || testAccount != null) {
                throw new IllegalArgumentException(
                        "--all-interfaces and --provider cannot change a running stack; run ./refunds down first");
            }
            return ExitStatus.SUCCESS;
        }
        return foreground ? runInForeground(progress, settings, request) : runInBackground(progress, settings, request);
    }

    private boolean hasLedger() {
        return testAccount == null && !noLedger;
    }

    private int runInBackground(Progress progress, Map<String, String> settings, String request)
            throws InterruptedException {
        StackState state = DetachedStack.start(
                progress,
                LocalStack.folder(),
                settings,
                DevMain.class.getName(),
                "up",
                "--foreground",
                "--no-ledger=" + !hasLedger(),
                "--all-interfaces=" + allInterfaces);
        printAddresses(state.addresses(), System.out);
        printLoginHints(progress, state);
        progress.say("to stop the stack, run ./refunds down");
        request.lines().forEach(progress::say);
        return ExitStatus.SUCCESS;
    }

    /** Runs until this process is terminated. The stack's shutdown hook then stops the services in order. */
    private int runInForeground(Progress progress, Map<String, String> settings, String request)
            throws IOException, InterruptedException {
        StackPlan plan = StackPlan.persistent(LocalStack.folder()).with(settings);
        if (!hasLedger()) {
            plan = plan.withoutLedger();
        }
        if (allInterfaces) {
            plan = plan.with("SERVER_ADDRESS", "0.0.0.0");
        }
        boolean hasOwnStripe = plan.settings().containsKey("REFUNDS_PROVIDERS_STRIPE_API_KEY");
        try (FakeStripeServer stripe = hasLedger() && !hasOwnStripe ? startFakeStripe(plan) : null;
                Stack stack = Stack.start(
                        progress,
                        // The user's own settings win.
                        stripe == null ? plan : plan.with(stripe.environment()).with(plan.settings()),
                        DatabaseStartup::migrate)) {
            Map<String, String> addresses = new LinkedHashMap<>(stack.addresses());
            Map<String, String> variables = new HashMap<>();
            if (stripe != null) {
                addresses.put(FakeStripeCommand.ADDRESS, stripe.address().toString());
                variables.put("FAKE_STRIPE_URL", stripe.address().toString());
            }
            LoginFile.saveCallerFiles(LocalStack.folder(), stack, variables);
            printAddresses(addresses, System.out);
            request.lines().forEach(progress::say);
            StackState.ofThisProcess(addresses).save(LocalStack.folder());
            new CountDownLatch(1).await();
            return ExitStatus.SUCCESS;
        }
    }

    private static FakeStripeServer startFakeStripe(StackPlan plan) throws IOException {
        int port = plan.port(StackPort.FAKE_STRIPE);
        if (Ports.isBusy(port)) {
            throw new ServiceMissingException("another program is using port " + port
                    + " (fake stripe). Stop that program, or move the stack to free ports with: "
                    + Stream.of(StackPort.values())
                            .map(name -> name.variable() + "=0")
                            .collect(Collectors.joining(" "))
                    + " ./refunds up");
        }
        return new FakeStripeServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Folders.createPrivate(plan.folder()).resolve("fake-stripe.jsonl"),
                URI.create("http://127.0.0.1:" + plan.port(StackPort.APPLICATION) + "/webhooks/stripe"));
    }

    private static void printLoginHints(Progress progress, StackState stack) {
        progress.say(
                "to load the caller's REFUND_FENCE_* variables, TEMPORAL_ADDRESS and DESK_PASSWORD into your shell, run: . "
                        + LoginFile.callerScript(LocalStack.folder()));
        progress.say("in Spring Boot, add this to application.properties: spring.config.import=optional:file:"
                + LoginFile.starterSettings(LocalStack.folder()));
        progress.say("all logins are in " + LoginFile.path(LocalStack.folder()));
        if (stack.addresses().containsKey("ledger")) {
            progress.say(
                    "to create a payment to refund, run ./refunds test-payment order-1001 (see docs/tutorial/first-refund.md)");
        }
        if (stack.addresses().containsKey(FakeStripeCommand.ADDRESS)) {
            progress.say(
                    "to test pending refunds, returns and disputes, use ./refunds fake-stripe (see docs/how-to/test-your-service.md)");
        }
        progress.say("log in at the desk as 'operator', or as 'second-operator' to approve that operator's proposals");
    }

    private static void printAddresses(Map<String, String> addresses, PrintStream out) {
        addresses.forEach((what, where) -> out.printf("  %-12s %s%n", what, where));
        out.flush();
    }
}
