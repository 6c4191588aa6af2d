package dev.refundfence.app.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Router;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** The packaged application with fakes of Stripe and Adyen. It reaches its database through a router, so that the server can change. */
final class Installation implements AutoCloseable {
    static final List<String> PROVIDERS = List.of("stripe", "adyen");

    /** The amount of every payment, in cents. */
    static final long FULL = 10_000;

    /** A provider would pay this three times, so a second send shows in its count. */
    static final long PARTIAL = 3_000;

    final FakeStripe stripe = new FakeStripe();
    final FakeAdyen adyen = new FakeAdyen();
    final Router router;
    final SchemaAccess schema;
    final Stack stack;
    final RefundClient client;
    final OperatorProbe operators;

    private final AtomicLong lastPaymentNumber = new AtomicLong();
    private final AtomicInteger sends = new AtomicInteger();
    private final Queue<TestRefund> refunds = new ConcurrentLinkedQueue<>();
    private volatile MysqlNode primary;

    /** A refund with a payment of its own. {@code id} is its operation key, and the payment's id both here and at the provider. */
    record TestRefund(String provider, String id, long amount) {
        NewRefund request() {
            return new NewRefund(id, id, new Money(amount, "EUR"));
        }
    }

    /** Creates the schema on {@code primary} and starts one instance. {@code settings} are additional environment variables. */
    Installation(MysqlNode primary, String temporalAddress, Map<String, String> settings, String... grants)
            throws IOException {
        this.primary = primary;
        router = new Router(primary.port(), Duration.ZERO);
        schema = primary.createSchema("refunds", router.port());
        schema.migrate(DatabaseStartup::migrate);
        primary.executeSql(grants);
        stack = Stack.start(
                Servers.PROGRESS,
                StackPlan.temporary(Folders.createTemporary("refunds-recovery"))
                        .withoutLedger()
                        .with(stripe.environment("stripe"))
                        .with(adyen.environment("adyen"))
                        .with("TEMPORAL_ADDRESS", temporalAddress)
                        .with("REFUNDS_DB_URL", schema.url())
                        .with("REFUNDS_DB_USER", schema.user())
                        .with("REFUNDS_DB_PASSWORD", schema.password())
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAX_IN_FLIGHT", "20s")
                        .with("REFUNDS_SWEEP_EVERY", "1s")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s")
                        .with(settings),
                // The stack's own database cannot replicate, so it is not used.
                (url, migrationUser, migrationPassword, user, password) -> {});
        client = clientOf(stack.application());
        operators = new OperatorProbe(stack);
        for (String provider : PROVIDERS) {
            fake(provider).beforeRefunding(payment -> sends.incrementAndGet());
            fake(provider).sendWebhooksTo(webhookUrl(provider));
        }
    }

    FakeProvider fake(String provider) {
        return provider.equals("adyen") ? adyen : stripe;
    }

    URI webhookUrl(String provider) {
        return URI.create(stack.applicationUrl() + "/webhooks/" + provider);
    }

    RefundClient clientOf(Instance instance) {
        return new HttpRefundClient(
                URI.create(instance.url()),
                stack.caller().caller(),
                stack.caller().secret());
    }

    MysqlNode primary() {
        return primary;
    }

    /** New connections go to this server. Open ones are left alone. */
    void routeTo(MysqlNode server) {
        primary = server;
        router.routeTo(server.port());
    }

    /** An operator's shell in a new folder, with {@code ./refunds} and its variables. {@code programs} is added to the PATH. */
    Guide shell(Path programs) throws IOException {
        Path folder = Folders.createTemporary("refunds-shell");
        // The real launcher would run Maven first.
        Path jar = Jars.unpack(Folders.home().resolve("src/target/refunds-exec.jar"), folder);
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("refunds"), "#!/bin/sh\nexec java -jar '" + jar + "' \"$@\"\n"),
                PosixFilePermissions.fromString("rwx------"));
        String path = Stream.of(Path.of(System.getProperty("java.home"), "bin"), programs, System.getenv("PATH"))
                .map(Object::toString)
                .collect(Collectors.joining(File.pathSeparator));
        return new Guide(
                folder,
                Map.of(
                        "PATH", path,
                        "JAVA_TOOL_OPTIONS", stack.applicationVariables().get("JAVA_TOOL_OPTIONS"),
                        "REFUNDS_DB_URL", schema.url(),
                        "REFUNDS_DB_USER", schema.user(),
                        "REFUNDS_DB_PASSWORD", schema.password(),
                        "REFUNDS_DB_MIGRATION_USER", schema.migrationUser(),
                        "REFUNDS_DB_MIGRATION_PASSWORD", schema.migrationPassword(),
                        "REFUNDS_URL", stack.applicationUrl(),
                        "REFUNDS_OPERATOR", stack.operators().first().name(),
                        "REFUNDS_OPERATOR_PASSWORD", stack.operators().first().secret()));
    }

    /** Captures a payment at the provider, and returns a refund of it that is not yet requested. */
    TestRefund newRefund(String provider, long amount) {
        String id = fake(provider).paymentId(lastPaymentNumber.incrementAndGet());
        fake(provider).capture(id, FULL, "EUR");
        var refund = new TestRefund(provider, id, amount);
        refunds.add(refund);
        return refund;
    }

    /** Registers a new payment and requests its refund, once at each provider. */
    List<TestRefund> requestAtEachProvider(long amount) {
        List<TestRefund> requested =
                PROVIDERS.stream().map(provider -> newRefund(provider, amount)).toList();
        requested.forEach(this::register);
        requested.forEach(this::request);
        return requested;
    }

    void register(TestRefund refund) {
        var payment = new NewPayment(refund.id(), refund.provider(), refund.id(), new Money(FULL, "EUR"));
        await("the registration of " + refund, () -> !(client.register(payment) instanceof Registration.Rejected));
    }

    void request(TestRefund refund) {
        await("the acceptance of " + refund, () -> isAccepted(client.request(refund.request())));
    }

    /** False if the caller should retry. Fails if the request is rejected for good. */
    static boolean isAccepted(Acceptance response) {
        assertThat(response).isNotInstanceOfAny(Acceptance.Rejected.class, Acceptance.Conflict.class);
        return response.isAccepted();
    }

    void cancel(TestRefund refund) {
        await("the cancel of " + refund, () -> client.cancel(refund.id()) == Cancellation.CANCELLED);
    }

    /** How many refund requests have reached the two providers, including repeated ones. */
    int sends() {
        return sends.get();
    }

    /** Why recovery mode is on; empty if it is off. */
    String recoveryCause() {
        return query("SELECT COALESCE(cause, '') FROM recovery_state");
    }

    /** The body of a health endpoint, such as {@code /readiness}, whatever its status. */
    static String health(Instance instance, String path) {
        return Http.exchange(HttpRequest.newBuilder(URI.create(instance.managementUrl() + "/actuator/health" + path)))
                .body();
    }

    /** The first value of the query's result, on the current primary. */
    String query(String sql) {
        return primary.executeSql("USE refunds", sql);
    }

    /** {@code rows} is a table with an optional WHERE clause. */
    long count(String rows) {
        return Long.parseLong(query("SELECT COUNT(*) FROM " + rows));
    }

    /** Waits until the running instances have together checked the database this many more times. */
    void awaitChecks(int checks) {
        long before = checksSoFar();
        await(checks + " checks of the database", () -> checksSoFar() >= before + checks);
    }

    private long checksSoFar() {
        return Long.parseLong(query("SELECT COALESCE(SUM(beat), 0) FROM heartbeats"));
    }

    void awaitMoreSends(int count) {
        int wanted = sends() + count;
        await(count + " more sends", () -> sends() >= wanted);
    }

    void awaitSucceeded(List<TestRefund> some) {
        String keys = some.stream().map(TestRefund::id).collect(Collectors.joining("', '", "('", "')"));
        await(
                "the success of " + some,
                () -> count("refund_jobs WHERE state = 'succeeded' AND operation_key IN " + keys) == some.size());
    }

    /** Retries while the application does not respond, as a caller does. */
    void await(String what, Callable<Boolean> condition) {
        try {
            Waits.await()
                    .pollInterval(Duration.ofMillis(250))
                    .atMost(Duration.ofMinutes(4))
                    .ignoreException(NoResponseException.class)
                    .until(condition);
        } catch (ConditionTimeoutException timeout) {
            String open = query("SELECT GROUP_CONCAT(CONCAT_WS(' ', operation_key, state, pending_reason,"
                    + " review_reason)) FROM refund_jobs WHERE closed_at IS NULL");
            throw new AssertionError("waited for " + what + "; open refunds: " + open, timeout);
        }
    }

    /** Waits until no refund is in progress. Then checks that each was paid once, without a review, and that recovery mode is off. */
    void assertAllPaidOnceWithoutReview(String scenario) {
        Waits.awaitZero(
                "refunds in progress",
                Duration.ofMillis(500),
                () -> count("refund_jobs WHERE state IN ('ready', 'running')"));
        assertProviderCounts(scenario, List.of());
        assertThat(reviews()).as("reviews and cases").isZero();
        assertThat(recoveryCause()).isEmpty();
    }

    /** Prints and checks the providers' own counts: no cancelled refund was paid, and every other one was paid once and has succeeded. */
    void assertProviderCounts(String scenario, List<TestRefund> cancelled) {
        List<TestRefund> owed =
                refunds.stream().filter(refund -> !cancelled.contains(refund)).toList();
        List<TestRefund> paidTwice =
                owed.stream().filter(refund -> timesPaid(refund) > 1).toList();
        List<TestRefund> lost =
                owed.stream().filter(refund -> timesPaid(refund) == 0).toList();
        List<TestRefund> paidAfterCancel =
                cancelled.stream().filter(refund -> timesPaid(refund) > 0).toList();
        long everFailed = count("refund_transitions WHERE to_state = 'failed'");
        System.out.printf(
                "recovery: %s: %d refunds, %d of them cancelled; paid twice %d, lost %d, paid after a cancel %d,"
                        + " reported as failed %d, reviews and cases %d%n",
                scenario,
                refunds.size(),
                cancelled.size(),
                paidTwice.size(),
                lost.size(),
                paidAfterCancel.size(),
                everFailed,
                reviews());

        assertThat(paidTwice).as("paid twice").isEmpty();
        assertThat(lost).as(() -> "unpaid; in review: " + describeReviews()).isEmpty();
        assertThat(paidAfterCancel).as("paid after a cancel").isEmpty();
        assertThat(everFailed).as("reported as failed").isZero();
        assertThat(count("refund_jobs WHERE state = 'succeeded'")).isEqualTo(owed.size());
        assertThat(count("refund_jobs WHERE state = 'cancelled'")).isEqualTo(cancelled.size());
    }

    private String describeReviews() {
        return query("SELECT GROUP_CONCAT(CONCAT_WS(' ', operation_key, review_reason, outcome, stop_reason))"
                + " FROM refund_jobs j JOIN refund_attempts a ON a.job_id = j.id WHERE state = 'manual_review'");
    }

    private int timesPaid(TestRefund refund) {
        return fake(refund.provider()).paidOrPendingAmounts(refund.id()).size();
    }

    private long reviews() {
        return count("refund_transitions WHERE to_state = 'manual_review'") + count("cases");
    }

    @Override
    public void close() throws IOException {
        stack.close();
        router.close();
        stripe.close();
        adyen.close();
    }
}
