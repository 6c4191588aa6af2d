package dev.refundfence.engine.simulator;

import dev.refundfence.engine.simulator.Line.Fault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** The fixture of stories about one payment of NT$1,000 at a provider without keys. */
abstract class OnePaymentWithoutKeys {

    private static Stage stage;

    @AutoClose
    Account account;

    Till till;

    @BeforeAll
    static void open() {
        stage = new Stage();
    }

    @AfterAll
    static void close() {
        stage.close();
    }

    /** Captures the payment. Its sends meet these faults, one each. */
    final void at(String provider, boolean onlyRefunder, Fault... faults) {
        account = new Account(provider);
        till = new Till(stage, account, onlyRefunder, 1_000);
        var next = new ArrayDeque<>(List.of(faults));
        till.line.faults = () -> Objects.requireNonNullElse(next.poll(), Fault.NONE);
    }

    /** Hour by hour, because {@link Till#pass} makes the due reads of a payment only at its end. */
    final void passHours(int hours) {
        for (int i = 0; i < hours; i++) {
            till.pass(Duration.ofHours(1));
        }
    }

    final void refund(String name, long dollars, Duration thenPasses) {
        till.ask(name, dollars);
        till.pass(thenPasses);
    }
}
