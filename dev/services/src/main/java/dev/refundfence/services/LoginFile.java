package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The generated passwords and secrets of a local stack, in a properties file that only the current user can read. The command line's {@code
 * LocalStack} reads it too, to log in to the stack.
 */
public final class LoginFile {
    static final String CALLER_SECRET = "caller." + StackCaller.NAME;
    static final String BEARER_KEY = "bearer-key." + StackCaller.NAME;
    static final String OPERATOR_PREFIX = "operator.";
    static final String LEDGER_SECRET = "ledger.secret";
    static final String SHOP_DATABASE_PASSWORD = "shop-database.password";

    private LoginFile() {}

    public static Path path(Path folder) {
        return folder.resolve("logins.properties");
    }

    static void save(Path folder, StackSettings settings) {
        Properties logins = new Properties();
        logins.setProperty(CALLER_SECRET, settings.caller.secret());
        logins.setProperty(BEARER_KEY, settings.caller.bearerKey());
        logins.setProperty(SHOP_DATABASE_PASSWORD, settings.shopDatabasePassword);
        Stream.of(settings.operators.first(), settings.operators.second())
                .forEach(operator -> logins.setProperty(OPERATOR_PREFIX + operator.name(), operator.secret()));
        logins.setProperty(LEDGER_SECRET, settings.ledgerSecret);
        logins.setProperty("database.url", settings.applicationSchema.url());
        logins.setProperty("database.user", settings.applicationSchema.user());
        logins.setProperty("database.password", settings.applicationSchema.password());
        logins.putAll(LedgerCommand.databaseVariables(settings.ledgerSchema));
        try (Writer out = Files.newBufferedWriter(recreateOwnerOnly(path(folder)))) {
            logins.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path(folder), e);
        }
    }

    /** The secret with which the example shop, the stack's only client, signs its requests to the refund application. */
    public static String callerSecret(Path folder) {
        return Folders.readProperties(path(folder)).getProperty(CALLER_SECRET, "");
    }

    /** The secret that signs requests to the ledger (the stack's payment provider) under the client name {@code refunds}. */
    public static String ledgerSecret(Path folder) {
        return Folders.readProperties(path(folder)).getProperty(LEDGER_SECRET, "");
    }

    /** The path of a shell script that exports the address and secrets with which a client program can request refunds from this stack. */
    public static Path callerScript(Path folder) {
        return folder.resolve("caller.env");
    }

    /** The path of a file with the Spring Boot starter's settings for this stack, for {@code spring.config.import}. */
    public static Path starterSettings(Path folder) {
        return folder.resolve("starter.properties");
    }

    /**
     * Writes {@link #starterSettings} and {@link #callerScript}, which also exports {@code moreVariables}. It creates a schema for the
     * example shop, and exports its login.
     */
    public static void saveCallerFiles(Path folder, Stack stack, Map<String, String> moreVariables) {
        Folders.write(
                recreateOwnerOnly(starterSettings(folder)),
                "refund-fence.url=%s\nrefund-fence.caller=%s\nrefund-fence.secret=%s\n"
                        .formatted(
                                stack.applicationUrl(),
                                stack.caller().caller(),
                                stack.caller().secret()));
        Map<String, String> variables = new TreeMap<>(Map.of(
                "REFUND_FENCE_URL", stack.applicationUrl(),
                "REFUND_FENCE_CALLER", stack.caller().caller(),
                "REFUND_FENCE_SECRET", stack.caller().secret(),
                "REFUND_FENCE_BEARER_KEY", stack.caller().bearerKey(),
                "TEMPORAL_ADDRESS", stack.temporal().address(),
                "TEMPORAL_NAMESPACE", stack.temporal().namespace(),
                "DESK_PASSWORD", stack.operators().first().secret()));
        SchemaAccess shop = stack.createShopSchema();
        variables.putAll(Map.of(
                "SHOP_DB_URL",
                shop.url(),
                "SHOP_DB_USER",
                shop.migrationUser(),
                "SHOP_DB_PASSWORD",
                shop.migrationPassword()));
        variables.putAll(moreVariables);
        String exports = variables.entrySet().stream()
                .map(variable -> "export " + variable.getKey() + "=" + quoted(variable.getValue()) + "\n")
                .collect(Collectors.joining());
        // At the end of the PATH, so that it hides none of the user's programs.
        String path = stack.temporal()
                .downloadedCli()
                .map(cli -> "export PATH=\"$PATH\":"
                        + quoted("" + cli.toAbsolutePath().getParent()) + "\n")
                .orElse("");
        Folders.write(recreateOwnerOnly(callerScript(folder)), exports + path);
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** The saved environment variables with the URL and login of the ledger's database. */
    static Map<String, String> ledgerVariables(Path folder) {
        Properties logins = Folders.readProperties(path(folder));
        return logins.stringPropertyNames().stream()
                .filter(name -> name.startsWith("LEDGER_"))
                .collect(Collectors.toMap(name -> name, logins::getProperty));
    }

    /** Replaces the file with an empty one that only its owner can read. */
    static Path recreateOwnerOnly(Path file) {
        try {
            Files.deleteIfExists(file);
            return Files.createFile(
                    file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
