package dev.refundfence.app.operator;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.core.Sha256;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;

/**
 * Checks operators' passwords. A bcrypt hash takes 70 ms or more and any request can trigger one, so hashes run one at
 * a time on their own thread, and failed logins are limited by address and by name. The limits are per instance.
 * Thread-safe.
 */
public final class PasswordAuthenticator implements AuthenticationProvider, AutoCloseable {

    /** The most failed logins per minute from one address. */
    static final int MAX_FAILURES_PER_ADDRESS = 20;

    /** The most failed logins per minute for one name. It does not block an operator who has logged in from the same address before. */
    static final int MAX_FAILURES_PER_NAME = 10;

    static final int HASHING_QUEUE_SIZE = 8;

    /** After this time the limits per address and per name each allow one more login attempt. */
    public static final Duration RETRY_AFTER = Duration.ofMinutes(1).dividedBy(MAX_FAILURES_PER_NAME);

    private static final Logger LOG = LoggerFactory.getLogger(PasswordAuthenticator.class);
    private static final String BCRYPT_PREFIX = "{bcrypt}";
    private static final String PLAIN_TEXT_PREFIX = "{noop}";

    private final Map<String, Operator> operators;
    private final int highestBcryptCost;
    private final BiPredicate<String, String> bcrypt;
    private final TimeMeter clock;
    private final String salt = UUID.randomUUID().toString();

    private final ExecutorService hashingExecutor = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(HASHING_QUEUE_SIZE),
            Thread.ofPlatform().name("password-hashing").daemon().factory());

    private final Cache<String, Bucket> failedLoginBuckets = Caffeine.newBuilder()
            .maximumSize(50_000)
            .expireAfterAccess(Duration.ofMinutes(2))
            .build();

    // Digests of verified passwords, by address and name, so that bcrypt need not run for every HTTP Basic request.
    private final Cache<String, String> verifiedPasswordDigests = Caffeine.newBuilder()
            .maximumSize(1_000)
            .expireAfterWrite(Duration.ofHours(12))
            .build();

    /** The login was not checked, because a limit is reached. The password may be right. */
    public static final class TooManyLoginsException extends AuthenticationException {
        private static final long serialVersionUID = 1L;

        TooManyLoginsException() {
            super("too many logins");
        }
    }

    /** {@code bcrypt} tests a password (first argument) against a hash. */
    public PasswordAuthenticator(List<Operator> operators, BiPredicate<String, String> bcrypt, TimeMeter clock) {
        this.operators = operators.stream()
                .collect(Collectors.toUnmodifiableMap(
                        operator -> operator.name().toLowerCase(Locale.ROOT), operator -> operator));
        this.highestBcryptCost = operators.stream()
                .mapToInt(PasswordAuthenticator::bcryptCost)
                .max()
                .orElse(0);
        this.bcrypt = bcrypt;
        this.clock = clock;
    }

    /**
     * Returns the authenticated operator. Names are case-insensitive.
     *
     * @throws BadCredentialsException for an unknown name and a wrong password alike
     * @throws TooManyLoginsException if a limit is reached
     */
    public Operator verifyPasswordWithRateLimit(String typedName, String password, String address) {
        String name = typedName.toLowerCase(Locale.ROOT);
        Operator operator = operators.get(name);
        String given = saltedDigest(PLAIN_TEXT_PREFIX + password);
        // A {noop} password is a generated secret and cannot be guessed. So a correct one bypasses the failed-login
        // limits, and an attacker's wrong guesses cannot lock its owner out.
        if (given.equals(saltedDigest(operator == null ? "" : operator.password())) && operator != null) {
            return operator;
        }
        String login = address + " " + name;
        Bucket byAddress = failureBucket(subscriberNetwork(address), MAX_FAILURES_PER_ADDRESS);
        Bucket byName;
        synchronized (this) {
            // Count a failure before comparing with verifiedPasswordDigests, and undo it on success. Otherwise an
            // attacker could test guesses against that cache without limit.
            consumeOrThrow(byAddress);
            if (given.equals(verifiedPasswordDigests.getIfPresent(login)) && operator != null) {
                byAddress.addTokens(1);
                return operator;
            }
            byName = failureBucket(saltedDigest(name), MAX_FAILURES_PER_NAME);
            consumeOrThrow(byName);
        }
        if (!matchesOnHashingThread(operator, password) || operator == null) {
            // Never log the typed name: it may be a password in the wrong field.
            LOG.warn("login_failed: {}", operator == null ? "unknown username" : operator.name());
            throw new BadCredentialsException("unknown username or wrong password");
        }
        verifiedPasswordDigests.put(login, given);
        byAddress.addTokens(1);
        byName.addTokens(1);
        return operator;
    }

    /** The details of {@code login} must be the sender's address. Throws as {@link #verifyPasswordWithRateLimit} does. */
    @Override
    public Authentication authenticate(Authentication login) {
        String password = String.valueOf(login.getCredentials());
        return AuthenticatedOperator.of(
                        verifyPasswordWithRateLimit(login.getName(), password, String.valueOf(login.getDetails())))
                .toAuthentication();
    }

    @Override
    public boolean supports(Class<?> type) {
        return type == UsernamePasswordAuthenticationToken.class;
    }

    /** Counts a single sign-on as a failed login until {@link #uncountSuccessfulSignOn} undoes that. False if the IP address is at its limit. */
    public boolean tryCountSignOnAttempt(String address) {
        return failureBucket(subscriberNetwork(address), MAX_FAILURES_PER_ADDRESS)
                .tryConsume(1);
    }

    public void uncountSuccessfulSignOn(String address) {
        failureBucket(subscriberNetwork(address), MAX_FAILURES_PER_ADDRESS).addTokens(1);
    }

    private boolean matchesOnHashingThread(@Nullable Operator operator, String password) {
        try {
            return highestBcryptCost > 0
                    && CompletableFuture.supplyAsync(() -> matchesWithPaddedTime(operator, password), hashingExecutor)
                            .join();
        } catch (RejectedExecutionException queueIsFull) {
            throw new TooManyLoginsException();
        }
    }

    /**
     * Tests the password. Every failure takes as long as the slowest configured bcrypt hash, so timing does not reveal whether the name
     * exists.
     */
    private boolean matchesWithPaddedTime(@Nullable Operator operator, String password) {
        if (operator == null || bcryptCost(operator) == 0) {
            dummyHash(password, highestBcryptCost);
            return false;
        }
        if (bcrypt.test(password, operator.password().substring(BCRYPT_PREFIX.length()))) {
            return true;
        }
        // Pad the time up to that of the costliest hash. Each cost step doubles the work, so these hashes add up to the
        // difference.
        for (int cost = bcryptCost(operator); cost < highestBcryptCost; cost++) {
            dummyHash(password, cost);
        }
        return false;
    }

    private void dummyHash(String password, int cost) {
        var unused = bcrypt.test(password, "$2a$" + cost + "$" + ".".repeat(53));
    }

    /** The bcrypt cost of the password, such as 12 in <code>{bcrypt}$2y$12$…</code>; zero for a plain secret. */
    private static int bcryptCost(Operator operator) {
        return operator.password().startsWith(BCRYPT_PREFIX)
                ? Integer.parseInt(operator.password().split("\\$", -1)[2])
                : 0;
    }

    /** Reduces an IPv6 address, as {@code InetAddress.getHostAddress} formats it, to its /64, which one subscriber owns. */
    private static String subscriberNetwork(String address) {
        return address.replaceFirst("^((?:\\p{XDigit}+:){4}).*", "$1");
    }

    private Bucket failureBucket(String key, int perMinute) {
        return failedLoginBuckets.get(
                key,
                absent -> Bucket.builder()
                        .withCustomTimePrecision(clock)
                        .addLimit(limit -> limit.capacity(perMinute).refillGreedy(perMinute, Duration.ofMinutes(1)))
                        .build());
    }

    private static void consumeOrThrow(Bucket bucket) {
        if (!bucket.tryConsume(1)) {
            throw new TooManyLoginsException();
        }
    }

    /** A salted SHA-256, so that comparison timing reveals nothing about the text. */
    private String saltedDigest(String text) {
        return Sha256.hex(salt + text);
    }

    @Override
    public void close() {
        hashingExecutor.shutdown();
    }
}
