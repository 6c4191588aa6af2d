package dev.refundfence.services;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prepares every JVM that runs tests with this module on its class path, under Maven or in an IDE. It runs no test while
 * {@link ProductionVariables} are set, and prints the name of each skipped test. JUnit finds it in {@code META-INF/services}.
 */
public final class TestSession implements TestExecutionListener {
    // Surefire writes System.out and System.err into a file, but shows the process's own standard error on the console.
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        try {
            ProductionVariables.requireNoneIn(System.getenv());
        } catch (IllegalArgumentException found) {
            // JUnit would only log a listener's exception, and go on with the tests.
            announce("no tests will run: " + found.getMessage());
            System.exit(1);
        }
        // Make Folders cache the project's root now, before any test changes the system property refunds.home from
        // which it is read.
        Folders.home();
    }

    /** Prints a line that the developer sees, although the tests' other output goes to a file. */
    public static void announce(String line) {
        CONSOLE.println(line);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        announce("skipped: " + name(test) + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse(""));
        }
    }

    private static String name(TestIdentifier test) {
        return switch (test.getSource().orElse(null)) {
            case MethodSource method -> method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
            case ClassSource type -> type.getJavaClass().getSimpleName();
            case null, default -> test.getDisplayName();
        };
    }
}
