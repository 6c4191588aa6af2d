package dev.refundfence.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.TestSql;
import dev.refundfence.app.upgrade.Users.Request;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.ChildProcess;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.json.JsonMapper;

/** Records the dump of the release whose jar {@code -Ddump.jar} names, for {@link UpgradeIT}. See docs/how-to/release.md. */
@Tag("service")
@EnabledIfSystemProperty(named = "dump.jar", matches = ".+")
class RecordDumpIT {

    private final Path jar = Folders.home().resolve(System.getProperty("dump.jar"));
    private final Progress progress = Progress.printingTo(System.out);
    private final Path work = Folders.createTemporary("refunds-dump");

    @Test
    void records_dump() throws IOException {
        Dump dump = new Dump(version());
        assertThat(dump.database()).as("a release's dump is recorded once").doesNotExist();

        try (var providers = new RecordedProviders();
                Receiver events = Receiver.open();
                Stack stack = Stack.start(progress, plan(providers, events), this::migrate)) {
            providers.sendWebhooksTo(stack.applicationUrl());
            Users users = new Users(stack);
            List<Request> requests = new DumpScenario(users, providers).play(events);

            DumpWriter.write(TestSql.owner(users.stack()), jar, dump);
            Files.write(dump.providerSteps(), providers.steps());
            Files.write(
                    dump.requests(),
                    requests.stream()
                            .map(JsonMapper.shared()::writeValueAsString)
                            .toList());
        }
    }

    private String version() throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
        }
    }

    private StackPlan plan(RecordedProviders providers, Receiver events) {
        return StackPlan.temporary(work)
                .withoutLedger()
                .withJavaArguments(List.of("-jar", jar.toString()))
                .with(providers.environment())
                .with(Users.environment(events))
                // A manual payout must wait that long after a send.
                .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAX_IN_FLIGHT", "10s")
                // The held sends must still wait for their responses when the application is killed.
                .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "10s");
    }

    /** A {@link SchemaAccess.Migration} that runs the release's own command. */
    private void migrate(String url, String migrationUser, String migrationPassword, String user, String password) {
        var command = new ChildProcess.Command(
                "migrate",
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-jar",
                        "" + jar,
                        "migrate"),
                Map.of(
                        "REFUNDS_DB_URL", url,
                        "REFUNDS_DB_MIGRATION_USER", migrationUser,
                        "REFUNDS_DB_MIGRATION_PASSWORD", migrationPassword,
                        "REFUNDS_DB_USER", user,
                        "REFUNDS_DB_PASSWORD", password),
                work.resolve("migrate.log"));
        assertThat(ChildProcess.start(command, Duration.ofSeconds(5)).awaitExitOrStop(Duration.ofMinutes(3)))
                .as("the exit status of migrate; see %s", command.log())
                .isZero();
    }
}
