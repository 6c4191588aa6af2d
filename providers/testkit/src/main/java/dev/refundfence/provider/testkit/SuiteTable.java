package dev.refundfence.provider.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestWatcher;

/** Writes the suite's results by case and provider to {@code target/provider-suite.md} at the end of the run. */
final class SuiteTable implements TestWatcher {

    private static final Path PAGE = Path.of("target", "provider-suite.md");

    @Override
    public void testSuccessful(ExtensionContext test) {
        tally(test).passed++;
    }

    @Override
    public void testFailed(ExtensionContext test, @Nullable Throwable cause) {
        tally(test).failed++;
    }

    private static Tally tally(ExtensionContext test) {
        String provider = test.getRequiredTestClass().getSimpleName().replace("SuiteTest", "");
        return test.getRoot()
                .getStore(Namespace.create(SuiteTable.class))
                .computeIfAbsent(Results.class, any -> new Results(), Results.class)
                .of(test.getRequiredTestMethod().getName().replace('_', ' '), provider);
    }

    private static final class Tally {
        private int passed;
        private int failed;

        @Override
        public String toString() {
            return failed == 0 ? passed + " passed" : "**" + failed + " failed**, " + passed + " passed";
        }
    }

    /** By case and provider. JUnit closes it at the end of all tests. */
    private static final class Results implements AutoCloseable {
        private final Map<String, Map<String, Tally>> cases = new TreeMap<>();

        Tally of(String name, String provider) {
            return cases.computeIfAbsent(name, any -> new TreeMap<>()).computeIfAbsent(provider, any -> new Tally());
        }

        @Override
        public void close() {
            TreeSet<String> providers = cases.values().stream()
                    .flatMap(row -> row.keySet().stream())
                    .collect(Collectors.toCollection(TreeSet::new));
            String head =
                    "| case | " + String.join(" | ", providers) + " |\n" + "|---".repeat(providers.size() + 1) + "|\n";
            String rows = cases.entrySet().stream()
                    .map(row -> "| " + row.getKey() + " | "
                            + providers.stream()
                                    .map(provider -> row.getValue().containsKey(provider)
                                            ? row.getValue().get(provider).toString()
                                            : "has none")
                                    .collect(Collectors.joining(" | "))
                            + " |\n")
                    .collect(Collectors.joining());
            try {
                Files.writeString(PAGE, head + rows);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
