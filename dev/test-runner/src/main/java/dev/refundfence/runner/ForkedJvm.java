package dev.refundfence.runner;

import dev.refundfence.runner.Result.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program of a {@link Fork}. Progress goes to standard output, all that tests print to standard error. */
final class ForkedJvm implements TestExecutionListener {
    private static final int LIMIT_SECONDS = Integer.getInteger("fork.seconds", 1_800);

    // Tells the two runs of one test apart.
    private static final String ENGINE = Boolean.getBoolean("database.embedded") ? " (mariadb)" : "";

    private final PrintStream results;
    private final PrintStream progress;
    private final Map<TestIdentifier, Long> started = new ConcurrentHashMap<>();

    private ForkedJvm(PrintStream results, PrintStream progress) {
        this.results = results;
        this.progress = progress;
    }

    /** Arguments: the file for the results, then tags, names and classes as in {@link Fork}. */
    public static void main(String[] arguments) throws IOException {
        ProcessHandle.current().parent().ifPresent(runner -> {
            var unused = runner.onExit().thenRun(() -> System.exit(1));
        });
        PrintStream progress = System.out;
        System.setOut(System.err);
        Pattern names = Pattern.compile(arguments[2]);
        PostDiscoveryFilter named = test -> FilterResult.includedIf(
                names.matcher(test.getSource().map(ForkedJvm::name).orElse("")).matches());
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(arguments)
                        .skip(3)
                        .map(DiscoverySelectors::selectClass)
                        .toList())
                .filters(TagFilter.includeTags(arguments[1]), named)
                .build();
        // Tests leave threads behind that would keep the JVM alive, after a crash too.
        Thread.currentThread().setUncaughtExceptionHandler((thread, crash) -> {
            crash.printStackTrace();
            System.exit(1);
        });
        try (PrintStream results = new PrintStream(arguments[0], StandardCharsets.UTF_8)) {
            ForkedJvm listener = new ForkedJvm(results, progress);
            CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS, task -> new Thread(task).start())
                    .execute(listener::giveUp);
            LauncherFactory.create().execute(request, listener);
            results.println(new Result(Kind.END, 0, "", "").line());
        }
        System.exit(0);
    }

    private void giveUp() {
        Thread.getAllStackTraces().forEach((thread, stack) -> System.err.println(thread + " " + List.of(stack)));
        results.println(Result.failure(
                        ""
                                + started.keySet().stream()
                                        .filter(test -> test.getSource().isPresent())
                                        .map(ForkedJvm::name)
                                        .sorted()
                                        .toList(),
                        "still running after " + LIMIT_SECONDS + " s (-Dfork.seconds)")
                .line());
        System.exit(1);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        System.err.println("--- " + name(test));
        started.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        results.println(new Result(Kind.SKIPPED, 0, name(test), reason).line());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started.remove(test));
        Kind kind = switch (result.getStatus()) {
            case SUCCESSFUL -> Kind.PASSED;
            case ABORTED -> Kind.SKIPPED;
            case FAILED -> Kind.FAILED;
        };
        // A class whose set-up fails has no test to report it.
        if (test.isTest() || kind != Kind.PASSED) {
            results.println(new Result(
                            kind,
                            millis,
                            name(test),
                            result.getThrowable().map(Throwable::toString).orElse(""))
                    .line());
        }
        if (kind == Kind.FAILED) {
            progress.println("  FAILED   " + name(test));
            result.getThrowable().ifPresent(Throwable::printStackTrace);
        }
        if (test.getSource().orElse(null) instanceof ClassSource && !name(test).contains("$")) {
            results.println(new Result(Kind.CLASS, millis, name(test), "").line());
            progress.printf(Locale.ROOT, "%7.1f s  %s%n", millis / 1000.0, name(test));
        }
    }

    private static String name(TestIdentifier test) {
        boolean isCase = test.getUniqueIdObject().getLastSegment().getValue().startsWith("#");
        return test.getSource().map(ForkedJvm::name).orElse(test.getDisplayName())
                + (isCase ? " " + test.getDisplayName() : "")
                + ENGINE;
    }

    private static String name(TestSource source) {
        String qualified = switch (source) {
            case MethodSource method -> method.getClassName() + "#" + method.getMethodName();
            case ClassSource type -> type.getClassName();
            default -> source.toString();
        };
        return qualified.substring(qualified.lastIndexOf('.') + 1);
    }
}
