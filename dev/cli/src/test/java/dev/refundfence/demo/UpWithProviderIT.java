package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.StackState;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the commands of docs/how-to/try-a-test-account.md against the Stripe fake, and pastes what they print. Needs curl. */
@Tag("service")
@Tag("long")
@Tag("shop")
class UpWithProviderIT {

    @Test
    void refund_with_stripe_test_account_pays_once_without_leaking_api_key() throws Exception {
        ProjectCopy project = ProjectCopy.alreadyBuilt();
        try (FakeStripe stripe = new FakeStripe()) {
            stripe.capture("pi_1", 2_000, "USD");
            String key = stripe.settings().get("api-key");
            String commands = Files.readString(Folders.home().resolve("docs/how-to/try-a-test-account.md"))
                    .replaceFirst("(?s).*?```sh\n(.*?)```.*", "$1")
                    .replace("sk_test_…", key)
                    .replace("pi_…", "pi_1");

            // The application would not start if it got the Mollie key.
            String printed = project.run("export REFUNDS_PROVIDERS_STRIPE_BASE_URL=" + stripe.address()
                    + " REFUNDS_PROVIDERS_MOLLIE_API_KEY=live_1\n" + commands);
            String request = printed.replaceFirst("(?s).*paste this:\n\n(.*?)\n\n.*", "$1");
            project.run("""
                    export no_proxy='*'
                    for try in $(seq 120); do (%s) | tee response | grep '"state":"succeeded"' && exit; sleep 1; done
                    cat response; exit 1
                    """.formatted(request));

            assertThat(stripe.paidOrPendingAmounts("pi_1")).containsExactly(100L);
            assertThat(project.stack().resolve("ledger.log")).doesNotExist();
            assertThat(printed + project.run("cat .cache/stack/*.*")).doesNotContain(key);
            ProcessHandle owner = ProcessHandle.of(StackState.findRunning(project.stack())
                            .orElseThrow()
                            .pid())
                    .orElseThrow();
            String pids = Stream.concat(Stream.of(owner), owner.descendants())
                    .map(process -> "" + process.pid())
                    .collect(Collectors.joining(","));
            assertThat(project.run("ps -ww -o args -p " + pids))
                    .contains("--foreground", " serve")
                    .doesNotContain(key);
        } finally {
            project.run("./refunds down");
        }
    }
}
