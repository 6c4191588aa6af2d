package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.annotation.Propagation.NESTED;
import static org.springframework.transaction.annotation.Propagation.NOT_SUPPORTED;
import static org.springframework.transaction.annotation.Propagation.REQUIRES_NEW;
import static org.springframework.transaction.annotation.Propagation.SUPPORTS;
import static org.springframework.transaction.event.TransactionPhase.AFTER_COMMIT;
import static org.springframework.transaction.event.TransactionPhase.AFTER_COMPLETION;
import static org.springframework.transaction.event.TransactionPhase.AFTER_ROLLBACK;
import static org.springframework.transaction.event.TransactionPhase.BEFORE_COMMIT;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.services.Folders;
import dev.refundfence.spring.WiredShop.Wiring;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NestedTransactionNotSupportedException;

/**
 * Tests that a call to {@link Refunds} is never silently lost, in each kind of transaction. The table in sends-or-throws.txt has the
 * expected results.
 */
@Tag("service")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class SendsOrThrowsTest {

    /** {@code place} runs the call of {@code Refunds.request} that it is given. */
    record Way(String name, Wiring wiring, boolean needsJpa, BiConsumer<WiredShop, Runnable> place) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final FakeRefundClient service = new FakeRefundClient();
    private final Map<WiredShop.Setup, WiredShop> shops = new HashMap<>();
    private ShopDatabases databases;

    static List<Way> ways() {
        return List.of(
                way("in a transaction", WiredShop::inTransaction),
                way("in a transaction that rolls back", WiredShop::rolledBack),
                way("without a transaction", (shop, call) -> call.run()),
                way("in a read-only transaction", WiredShop::readOnly),
                way("`SUPPORTS`, without a transaction", (shop, call) -> shop.with(SUPPORTS, shop.afterRead(call))),
                way(
                        "`SUPPORTS`, in a transaction",
                        (shop, call) -> shop.inTransaction(() -> shop.with(SUPPORTS, call))),
                way(
                        "`NOT_SUPPORTED`, in a transaction",
                        (shop, call) -> shop.inTransaction(() -> shop.with(NOT_SUPPORTED, shop.afterRead(call)))),
                way(
                        "`REQUIRES_NEW`, in a transaction that rolls back",
                        (shop, call) -> shop.rolledBack(() -> shop.with(REQUIRES_NEW, call))),
                way("`NESTED`", (shop, call) -> shop.inTransaction(() -> shop.with(NESTED, call))),
                way(
                        "`NESTED`, rolled back to its savepoint",
                        (shop, call) -> shop.inTransaction(() -> shop.rolledBack(NESTED, call))),
                way("`beforeCommit`", WiredShop::beforeCommit),
                way("`afterCommit`", WiredShop::afterCommit),
                way("`afterCommit`, with `REQUIRED`", (shop, call) -> shop.afterCommit(() -> shop.inTransaction(call))),
                way(
                        "`afterCommit`, with `REQUIRES_NEW`",
                        (shop, call) -> shop.afterCommit(() -> shop.with(REQUIRES_NEW, call))),
                way("`afterCompletion`", WiredShop::afterCompletion),
                way("event listener, `BEFORE_COMMIT`", (shop, call) -> shop.inListener(BEFORE_COMMIT, call)),
                way(
                        "event listener, `AFTER_COMMIT` (the default)",
                        (shop, call) -> shop.inListener(AFTER_COMMIT, call)),
                way("event listener, `AFTER_ROLLBACK`", (shop, call) -> shop.inListener(AFTER_ROLLBACK, call)),
                way("event listener, `AFTER_COMPLETION`", (shop, call) -> shop.inListener(AFTER_COMPLETION, call)),
                way(
                        "event listener, `AFTER_COMMIT`, with `REQUIRED`",
                        (shop, call) -> shop.inListener(AFTER_COMMIT, () -> shop.inTransaction(call))),
                way(
                        "event listener, `AFTER_COMMIT`, with `REQUIRES_NEW`",
                        (shop, call) -> shop.inListener(AFTER_COMMIT, () -> shop.with(REQUIRES_NEW, call))),
                way(
                        "event listener, `AFTER_ROLLBACK`, with `REQUIRES_NEW`",
                        (shop, call) -> shop.inListener(AFTER_ROLLBACK, () -> shop.with(REQUIRES_NEW, call))),
                way("`@Async`, started in a transaction", (shop, call) -> shop.inTransaction(() -> shop.async(call))),
                way("`@Async`, with its own transaction", (shop, call) -> shop.async(() -> shop.inTransaction(call))),
                way("in a second database's transaction", (shop, call) -> shop.inWarehouse(shop.afterRead(call))),
                way(
                        "in a second database's transaction, in `afterCommit`",
                        (shop, call) -> shop.afterCommit(() -> shop.inWarehouse(call))),
                way(
                        "in a second database's transaction, inside the primary one's",
                        (shop, call) -> shop.inTransaction(() -> shop.inWarehouse(call))),
                way(
                        "in the primary database's transaction, inside a second one's",
                        (shop, call) -> shop.inWarehouse(() -> shop.inTransaction(call))),
                way(
                        "transaction manager that is not a bean",
                        (shop, call) -> shop.withOwnManager().inTransaction(call)),
                way(
                        "transaction manager that is not a bean, in `afterCommit`",
                        (shop, call) -> shop.withOwnManager().afterCommit(call)),
                new Way("`@PostPersist`, during the commit's flush", Wiring.POOL, true, WiredShop::postPersist),
                new Way(
                        "`JpaTransactionManager` without the `DataSource`",
                        Wiring.POOL,
                        true,
                        (shop, call) -> shop.withoutExposedDataSource().inTransaction(shop.afterRead(call))),
                way("`TransactionAwareDataSourceProxy`", Wiring.TRANSACTION_AWARE, WiredShop::inTransaction),
                way("routing, default tenant", Wiring.ROUTING, WiredShop::inTransaction),
                way("routing, second pool of the same database", Wiring.ROUTING, as(ShopDatabases.SECOND_POOL)),
                way("routing, tenant with its own database", Wiring.ROUTING, as(ShopDatabases.OWN_DATABASE)),
                way("routing, tenant with its own schema", Wiring.ROUTING, as(ShopDatabases.OWN_SCHEMA)),
                way("lazy proxy, read/write routing", Wiring.LAZY_ROUTING, WiredShop::inTransaction),
                way("lazy proxy, in `afterCommit`", Wiring.LAZY_ROUTING, WiredShop::afterCommit),
                way("lazy proxy, tenant with its own database", Wiring.LAZY_ROUTING, as(ShopDatabases.OWN_DATABASE)));
    }

    @BeforeAll
    void open() throws SQLException {
        databases = new ShopDatabases();
        service.register(new NewPayment("pay", "stripe", "pi_1", new Money(1_000_000, "EUR")));
    }

    @AfterAll
    void close() {
        shops.values().forEach(WiredShop::close);
        databases.close();
    }

    @ParameterizedTest
    @MethodSource("ways")
    void refund_is_never_silently_lost_in_any_transaction_setup(Way way) throws IOException {
        List<String> cells = new ArrayList<>();
        for (boolean jpa : List.of(false, true)) {
            for (boolean autoCommit : List.of(true, false)) {
                cells.add(
                        way.needsJpa() && !jpa
                                ? "n/a"
                                : outcome(way, new WiredShop.Setup(way.wiring(), jpa, autoCommit)));
            }
        }
        String row = "| " + way.name() + " | " + String.join(" | ", cells) + " |";
        System.out.println(row);

        assertThat(Files.readAllLines(
                        Folders.home().resolve("clients/spring-boot-starter/src/test/resources/sends-or-throws.txt")))
                .filteredOn(line -> line.startsWith("| " + way.name() + " |"))
                .containsExactly(row);
    }

    private String outcome(Way way, WiredShop.Setup setup) {
        WiredShop shop = shops.computeIfAbsent(setup, any -> WiredShop.start(setup, databases, service));
        databases.emptyOutbox();
        String key = UUID.randomUUID().toString();
        var result = new AtomicReference<>("never called");
        try {
            way.place().accept(shop, () -> {
                try {
                    shop.bean(Refunds.class).request(key, "pay", new Money(100, "EUR"));
                    result.set("returned");
                } catch (IllegalTransactionStateException rejected) {
                    result.set("thrown");
                } catch (RuntimeException other) {
                    result.set(other.getClass().getSimpleName());
                }
            });
        } catch (NestedTransactionNotSupportedException rejectedBySpring) {
            result.set("thrown");
        }

        shop.bean(OutboxRelay.class).drain();

        boolean paid =
                service.paidRefunds().stream().anyMatch(refund -> refund.key().equals(key));
        if (result.get().equals("returned")) {
            return paid ? "sent" : "not sent";
        }
        return result.get() + (paid ? ", yet sent" : "");
    }

    private static Way way(String name, BiConsumer<WiredShop, Runnable> place) {
        return way(name, Wiring.POOL, place);
    }

    private static Way way(String name, Wiring wiring, BiConsumer<WiredShop, Runnable> place) {
        return new Way(name, wiring, false, place);
    }

    private static BiConsumer<WiredShop, Runnable> as(String tenant) {
        return (shop, call) -> ShopDatabases.as(tenant, () -> shop.inTransaction(call));
    }
}
