package dev.refundfence.app.deployment;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.support.Guide;
import dev.refundfence.services.Folders;
import io.temporal.client.WorkflowClient;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Version 0.1.0 itself: its jar, and the Temporal client in that jar. */
final class FirstRelease {
    private static final String COMMIT = "1926c0ac39f30b5d54e552ea8012087ef05bde94";

    private FirstRelease() {}

    /**
     * The jar that {@code -Dupgrade.old-jar} names. Otherwise it is built from the repository's history, once for each checkout. Aborts the
     * test if that history is missing.
     */
    static Path jar() throws IOException, InterruptedException {
        String given = System.getProperty("upgrade.old-jar");
        if (given != null) {
            return Folders.home().resolve(given);
        }
        Path jar = Folders.home().resolve(".cache/refund-fence-0.1.0.jar");
        if (!Files.exists(jar)) {
            Path sources = Folders.createTemporary("refunds-0.1.0");
            var shell = new Guide(sources, Map.of("CHECKOUT", "" + Folders.home(), "COMMIT", COMMIT));
            assumeTrue(
                    shell.shell("git -C \"$CHECKOUT\" cat-file -e $COMMIT")
                                    .start()
                                    .waitFor()
                            == 0,
                    "this checkout lacks the commit of 0.1.0: run git fetch --unshallow, or give -Dupgrade.old-jar=FILE");
            shell.run("""
                    git -C "$CHECKOUT" archive $COMMIT | tar -x
                    "$CHECKOUT/refunds" mvn -B -q -f "$PWD/pom.xml" -Dquick -pl src -am package
                    """);
            // An interrupted copy must not pass for the jar.
            Path copy = Files.copy(
                    sources.resolve("src/target/refunds-exec.jar"),
                    jar.resolveSibling(jar.getFileName() + ".part"),
                    StandardCopyOption.REPLACE_EXISTING);
            Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
        }
        return jar;
    }

    /** A caller that still has the {@code TemporalRefundClient} of 0.1.0. Answers are the {@code toString} of that version's records. */
    static final class Client implements AutoCloseable {
        // Longer than the upgrade, so that a call waits for the new version's workers.
        private static final Duration TIMEOUT = Duration.ofMinutes(10);

        private final URLClassLoader classes;
        private final Object client;

        /** {@code libraries}: the folder {@code lib} of the unpacked jar. */
        Client(Path libraries, WorkflowClient temporal, String caller, String secret)
                throws IOException, ReflectiveOperationException {
            List<URL> jars = new ArrayList<>();
            try (DirectoryStream<Path> ours = Files.newDirectoryStream(libraries, "refund-fence-*.jar")) {
                for (Path jar : ours) {
                    jars.add(jar.toUri().toURL());
                }
            }
            classes = new URLClassLoader(jars.toArray(URL[]::new), new LibrariesOnly());
            client = classes.loadClass("dev.refundfence.workflow.contract.TemporalRefundClient")
                    .getConstructor(WorkflowClient.class, String.class, String.class, Duration.class)
                    .newInstance(temporal, caller, secret, TIMEOUT);
        }

        /** Requests a refund in EUR of the payment that is named like the key. */
        String request(String key, long amountMinor) throws ReflectiveOperationException {
            Class<?> money = classes.loadClass("dev.refundfence.core.Money");
            Class<?> refund = classes.loadClass("dev.refundfence.client.NewRefund");
            Object request = refund.getConstructor(String.class, String.class, money)
                    .newInstance(
                            key,
                            key,
                            money.getConstructor(long.class, String.class).newInstance(amountMinor, "EUR"));
            return "" + client.getClass().getMethod("request", refund).invoke(client, request);
        }

        /** Returns when the refund is closed. */
        String await(String key) throws ReflectiveOperationException {
            return ""
                    + client.getClass()
                            .getMethod("await", String.class, Duration.class)
                            .invoke(client, key, TIMEOUT);
        }

        @Override
        public void close() throws IOException {
            classes.close();
        }
    }

    /** Shares Temporal's SDK and the other libraries with the test, and hides today's version of our own classes. */
    private static final class LibrariesOnly extends ClassLoader {
        LibrariesOnly() {
            super(FirstRelease.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.refundfence.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
