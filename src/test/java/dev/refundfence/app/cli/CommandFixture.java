package dev.refundfence.app.cli;

import dev.refundfence.services.StackState;
import java.nio.file.Path;
import java.util.Map;

/** Lets commands find a stack as if {@code up} had started it, until this is closed. */
public final class CommandFixture implements AutoCloseable {

    private final String before = System.getProperty("refunds.home", "");

    /** {@code home}: the stack keeps its files in {@code .cache/stack} there; {@code addresses}: where its services answer. */
    public CommandFixture(Path home, Map<String, String> addresses) {
        StackState.ofThisProcess(addresses).save(home.resolve(".cache/stack"));
        System.setProperty("refunds.home", home.toString());
    }

    @Override
    public void close() {
        System.setProperty("refunds.home", before);
    }
}
