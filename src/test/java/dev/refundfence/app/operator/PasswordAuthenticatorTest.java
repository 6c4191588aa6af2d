package dev.refundfence.app.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settings.RefundsProperties.Operator;
import io.github.bucket4j.TimeMeter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.authentication.BadCredentialsException;

/** Counts the work that bcrypt would do, with a fixed clock. */
@Timeout(60)
class PasswordAuthenticatorTest implements TimeMeter {

    private static final String SECRET = "s".repeat(32);

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong work = new AtomicLong();
    private final Set<Thread> hashers = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<String> mayHash = CompletableFuture.completedFuture("yes");

    @AutoClose
    private final PasswordAuthenticator logins = new PasswordAuthenticator(
            List.of(
                    new Operator("Ann", "{bcrypt}$2y$10$right", List.of(), "", List.of()),
                    new Operator("bob", "{bcrypt}$2y$13$right", List.of(), "", List.of()),
                    new Operator("robot", "{noop}" + SECRET, List.of(), "", List.of())),
            this::bcrypt,
            this);

    @Override
    public long currentTimeNanos() {
        return nanos.get();
    }

    @Override
    public boolean isWallClockBased() {
        return false;
    }

    private boolean bcrypt(String password, String hash) {
        hashers.add(Thread.currentThread());
        mayHash.join();
        work.addAndGet(1L << Integer.parseInt(hash.substring(4, 6)));
        return hash.substring(7).equals(password);
    }

    private String login(String name, String password, String address) {
        try {
            return logins.verifyPasswordWithRateLimit(name, password, address).name();
        } catch (BadCredentialsException e) {
            return "401";
        } catch (PasswordAuthenticator.TooManyLoginsException e) {
            return "429";
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob", "robot", "nobody"})
    void failed_login_does_not_reveal_whether_user_exists(String name) {
        for (int n = 0; n < PasswordAuthenticator.MAX_FAILURES_PER_NAME; n++) {
            assertThat(login(name, "wrong", "10.0.0." + n)).isEqualTo("401");
            assertThat(work.getAndSet(0)).isEqualTo(1 << 13);
        }
        assertThat(login(name.toUpperCase(Locale.ROOT), "wrong", "10.1.0.1")).isEqualTo("429");
        assertThat(work).hasValue(0);
    }

    @Test
    void rate_limited_address_cannot_try_passwords() {
        String network = "2001:db8:0:0:0:0:0:";
        login("ann", "right", network + 1);
        for (int n = 0; n < PasswordAuthenticator.MAX_FAILURES_PER_ADDRESS; n++) {
            assertThat(login("name-" + n, "wrong", network + n)).isEqualTo("401");
        }

        assertThat(login("ann", "right", network + 1)).isEqualTo("429");
        assertThat(login("robot", SECRET, network + 1)).isEqualTo("robot");
        nanos.addAndGet(PasswordAuthenticator.RETRY_AFTER.toNanos());
        assertThat(login("ann", "right", network + 1)).isEqualTo("Ann");
    }

    @Test
    void attacker_guessing_passwords_cannot_lock_out_an_operator() {
        login("ann", "right", "10.0.0.1");
        assertThat(login("ann", "wrong", "10.0.0.1")).isEqualTo("401");
        IntStream.range(0, 50).forEach(n -> login("ann", "wrong", "10.1.0." + n));
        work.set(0);

        assertThat(Stream.generate(() -> login("ann", "right", "10.0.0.1")).limit(100))
                .containsOnly("Ann");
        assertThat(work).hasValue(0);
    }

    @Test
    void login_flood_uses_one_thread_and_bounded_queue() throws Exception {
        mayHash = new CompletableFuture<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answers = new ExecutorCompletionService<String>(threads);
            var all = IntStream.range(0, 40)
                    .mapToObj(n -> answers.submit(() -> login("name-" + n, "wrong", "10.0.0." + n)))
                    .toList();
            try {
                for (int n = 1 + PasswordAuthenticator.HASHING_QUEUE_SIZE; n < all.size(); n++) {
                    assertThat(answers.take().get()).isEqualTo("429");
                }
            } finally {
                mayHash.complete("yes");
            }
        }
        assertThat(hashers).map(Thread::getName).containsExactly("password-hashing");
    }
}
