package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.fake.FakeStripeServer;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/how-to/test-your-service.md on a local stack. */
class FakeStripeIT {

    private static final String FUNCTIONS = """
            export no_proxy='*'
            api() { path=$1; shift; curl -s "$REFUND_FENCE_URL/v1/$path" -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" "$@"; }
            refund() {
              api refunds -H "Idempotency-Key: $1" \\
                --json '{"amount_minor":3000,"currency":"EUR","payment":{"provider":"stripe","provider_payment_id":"'$2'"}}'
            }
            await() { for try in $(seq 90); do api $1 | grep -E "$2" && return; sleep 1; done; api $1; echo "expected $2"; exit 1; }
            control() { curl -fs "$FAKE_STRIPE_URL/control/$1" -d amount_minor=8400; }
            """;

    @Test
    @Tag("service")
    @Tag("long")
    @Tag("shop")
    void each_action_reaches_the_refund_even_after_a_restart() throws Exception {
        List<String> blocks = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Folders.home().resolve("docs/how-to/test-your-service.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("docker"))
                .toList();
        ProjectCopy project = ProjectCopy.alreadyBuilt();
        try {
            project.run(FUNCTIONS + String.join("", blocks) + "await refunds/return-1001 re_0");
            project.run("./refunds down && ./refunds up");
            String printed = project.runAsCaller(FUNCTIONS + """
                    ./refunds fake-stripe pi_1001 | grep pending
                    ./refunds fake-stripe pi_1001 finish
                    await refunds/return-1001 '"state":"succeeded"'
                    ./refunds fake-stripe pi_1001 return
                    await refunds/return-1001 '"state":"returned"'

                    control pi_3/pay
                    ./refunds fake-stripe pi_3 dashboard_refund --amount 30
                    refund duplicate pi_3
                    await refunds/duplicate '"state":"manual_review"'

                    for end in win:succeeded lose:paid_another_way; do
                      name=${end%:*}
                      control pi_$name/pay
                      ./refunds fake-stripe pi_$name dispute
                      refund $name pi_$name
                      await refunds/$name 'the payment is disputed'
                      control pi_$name/${name}_dispute
                      await refunds/$name '"state":"'${end#*:}
                    done

                    ! ./refunds fake-stripe pi_typo hold
                    """);

            assertThat(printed).contains("there is no payment pi_typo");
        } finally {
            project.run("./refunds down");
        }
    }

    @Test
    void compose_file_configures_the_fake_like_the_local_stack(@TempDir Path folder) throws IOException {
        Map<String, String> inCompose = Pattern.compile("(REFUNDS_\\w+): \"?([^\"\n]+)")
                .matcher(Files.readString(Folders.home().resolve("deploy/compose.fake-stripe.yml")))
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2)));

        try (var stripe = new FakeStripeServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                folder.resolve("journal"),
                URI.create("http://127.0.0.1/unused"))) {
            Map<String, String> expected = new HashMap<>(stripe.environment());
            expected.put("REFUNDS_PROVIDERS_STRIPE_BASE_URL", "http://fake-stripe:8092");
            assertThat(inCompose).isEqualTo(expected);
        }
    }
}
