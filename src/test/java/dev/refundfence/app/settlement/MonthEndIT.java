package dev.refundfence.app.settlement;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two months at each fake provider, with a return after the first month's end. The provider's own records say what was paid. */
@EndToEndTest
@Tag("slow")
class MonthEndIT {

    private static final SchemaAccess ACCESS = SharedStack.STACK.applicationSchema();

    @AutoClose
    private final Shop shop = Shop.at(SharedStack.STACK, "others");

    @AutoClose
    private final HikariDataSource pool = Databases.pool(
            new DatabaseLogin(ACCESS.url(), ACCESS.migrationUser(), ACCESS.migrationPassword()), "owner", 1);

    @AutoClose
    @SuppressWarnings("UnusedVariable") // Lets commands find the stack until JUnit closes it.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, SharedStack.STACK.addresses());

    private final Engine owner = StoreFixture.engineOn(pool);
    private final DeskClient desk = SharedStack.desk();
    private final List<String> payments = new ArrayList<>();
    private final List<SettlementLine> lines = new ArrayList<>();
    private String provider;
    private FakeProvider fake;
    private int deliveredEvents;
    private long paidBefore;

    @TempDir
    Path folder;

    @AfterEach
    void removeSettlementFiles() {
        owner.transactions.write(
                sql -> sql.execute(
                        "DELETE f, l FROM settlement_files f JOIN settlement_lines l ON l.file_id = f.id WHERE f.name = 'month'"));
    }

    @Test
    void movements_agree_with_stripe_and_every_total_agrees_with_the_movements() throws IOException {
        closeTwoMonths("stripe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"adyen", "paypal", "mollie"})
    @Tag("long")
    @Tag("files")
    void movements_agree_with_the_other_providers(String name) throws IOException {
        closeTwoMonths(name);
    }

    private void closeTwoMonths(String name) throws IOException {
        provider = name;
        fake = SharedStack.fake(name);
        deliveredEvents = fake.events().size();
        // Each provider has its own year, because the API and the command list all providers.
        YearMonth january = YearMonth.of(2020 + FakeProvider.PROVIDERS.indexOf(name), 1);

        refund(11_100);
        String returnedLater = refund(2_000);
        sendBack(refund(751), 751);
        String inDashboard = capture();
        fake.refundInDashboard(inDashboard, 3_000);
        await(inDashboard, Status.SUCCEEDED, 3_000);
        assertThat(close(january, january.atEndOfMonth().atTime(23, 59, 59))).isEqualTo(16_100);

        sendBack(returnedLater, 2_000);
        sendBack(inDashboard, 3_000);
        refund(1_999);
        assertThat(close(
                        january.plusMonths(1),
                        january.atEndOfMonth().atStartOfDay().plusDays(1)))
                .isEqualTo(-3_001);

        assertThat(sumOfCommand(january)).as("the closed month").isEqualTo(16_100);
    }

    private String capture() {
        String id = fake.paymentId(131_000 + payments.size());
        payments.add(id);
        fake.capture(id, 20_000, "EUR");
        String account =
                provider.equals("stripe") ? StripeAccount.NAME : fake.settings().get("account");
        shop.register(nameOf(id), new Payment.ProviderRef(provider, account, id), new Money(20_000, "EUR"));
        return id;
    }

    private String nameOf(String payment) {
        return "month-" + provider + "-" + payments.indexOf(payment);
    }

    private String refund(long minor) {
        String payment = capture();
        shop.refunds().request(new NewRefund(nameOf(payment), nameOf(payment), new Money(minor, "EUR")));
        await(payment, Status.SUCCEEDED, minor);
        shop.awaitState(nameOf(payment), "succeeded");
        return payment;
    }

    private void sendBack(String payment, long minor) {
        fake.failAllRefunds(payment);
        await(payment, Status.RETURNED, minor);
    }

    /** Delivers the provider's webhooks until we have listed the movement, and adds the provider's line about it to the month's file. */
    private void await(String payment, Status status, long minor) {
        shop.await("its movement", nameOf(payment), () -> {
            for (List<String> events = fake.events(); deliveredEvents < events.size(); deliveredEvents++) {
                SharedStack.deliver(provider, events.get(deliveredEvents));
            }
            return owner.movements.ofPayment(new Caller("others"), nameOf(payment)).stream()
                    .anyMatch(movement -> movement.amountMinor() == (status == Status.RETURNED ? -minor : minor));
        });
        lines.add(new SettlementLine(
                lines.size() + 1, null, fake.refundIds(payment).getFirst(), new Money(minor, "EUR"), status));
    }

    /** Moves today's movements of this test to the given time, and compares every total. Returns what the provider paid in the month. */
    private long close(YearMonth month, LocalDateTime time) throws IOException {
        DeskClient.Page inbox = desk.open("/desk");
        String today = refunded(inbox.select("#today a").attr("href") + "&currency=EUR");
        assertThat(inbox.select(".today dt.paid ~ .hint").text().split(" \\+ ")).contains(today);
        owner.transactions.write(sql -> sql.execute(
                "UPDATE money_movements SET recorded_at = ?, occurred_at = ? WHERE caller = 'others' AND payment_id LIKE 'month-%' AND recorded_at > '2026-01-01'",
                time, time));

        long paid = payments.stream()
                        .flatMap(payment -> fake.paidOrPendingAmounts(payment).stream())
                        .mapToLong(Long::longValue)
                        .sum()
                - paidBefore;
        paidBefore += paid;
        String period = "from=" + month.atDay(1) + "&to=" + month.atEndOfMonth();
        long inApi = new OperatorProbe(SharedStack.STACK)
                .get("/movements?" + period)
                .body()
                .required("items")
                .valueStream()
                .mapToLong(item -> item.required("amount_minor").asLong())
                .sum();
        Statement statement = statementOf(month);
        Statement.Total total = statement.totals().getFirst();
        System.out.printf(
                "month: %s %s: the provider paid %d, the API lists %d, the statement has %d - %d, the inbox and Search had %s%n",
                provider,
                month,
                paid,
                inApi,
                total.refundedInBooks().minor(),
                total.cameBackInBooks().minor(),
                today);

        assertThat(List.of(
                        inApi,
                        sumOfCommand(month),
                        total.refundedInBooks().minor()
                                - total.cameBackInBooks().minor()))
                .containsOnly(paid);
        assertThat(List.of(
                        refunded("/desk/find?when=given_back&zone=UTC&" + period),
                        refunded("/desk/movements?zone=UTC&" + period)))
                .allMatch(shown -> shown.replaceAll("[€.]", "").equals("" + paid));
        assertThat(statement.open()).as("%s", statement).isZero();
        return paid;
    }

    private String refunded(String address) {
        return desk.open(address).select(".sums .first dd:not(.hint)").text();
    }

    private long sumOfCommand(YearMonth month) throws IOException {
        Path file = folder.resolve("month.csv");
        assertThat(refunds("movements", "--from", month.atDay(1), "--to", month.atEndOfMonth(), "--output", file))
                .endsWith("exit 0");
        return Files.readAllLines(file).stream()
                .skip(1)
                .mapToLong(line -> Long.parseLong(line.split(",", -1)[5].replace(".", "")))
                .sum();
    }

    private Statement statementOf(YearMonth month) {
        Instant from = month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
        Instant until = month.atEndOfMonth().atTime(23, 59, 59).toInstant(ZoneOffset.UTC);
        String account = owner.movements
                .ofPayment(new Caller("others"), nameOf(payments.getFirst()))
                .getFirst()
                .providerAccount();
        var content = new Content(
                provider,
                account,
                Sha256.hex(provider + month),
                "plain",
                "month",
                lines.size(),
                from,
                until,
                null,
                null);
        long id = owner.settlementFiles.beginUpload(content, "ann").id();
        owner.settlementFiles.addLines(id, 0, lines);
        owner.settlementFiles.markStored(id);
        lines.clear();
        return owner.statements.build(owner.settlementFiles.find(id), Duration.ofDays(7), null);
    }
}
