package dev.refundfence.app.cli;

import dev.refundfence.services.LoginFile;
import dev.refundfence.services.StackState;
import java.io.IOException;
import java.nio.file.Files;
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

    /** One whose application is the {@link FakeIntake}. */
    static CommandFixture at(Path home, FakeIntake intake) throws IOException {
        Path stack = Files.createDirectories(home.resolve(".cache/stack"));
        Files.writeString(LoginFile.of(stack), "client." + FakeIntake.CLIENT + "=" + FakeIntake.SECRET);
        return new CommandFixture(home, Map.of("application", intake.url()));
    }

    @Override
    public void close() {
        System.setProperty("refunds.home", before);
    }
}
