package dev.refundfence.app.desk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.core.Sha256;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.DeskSessions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, checks and ends sessions. The cookie is a random token and its MAC under the operator's configured password, so a made-up one costs no query. A session holds no roles: they are read from the
 * configuration for each request. It ends when the operator is removed or gets another password. Thread-safe.
 */
final class Sessions {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

    // Use is recorded at most this often, so that most pages need no write.
    private static final Duration TOUCH_EVERY = Duration.ofMinutes(1);

    private final DeskSessions store;
    private final List<Operator> operators;
    private final Duration idleTimeout;
    private final SecureRandom random = new SecureRandom();

    Sessions(DeskSessions store, List<Operator> operators, Duration idleTimeout) {
        this.store = store;
        this.operators = operators;
        this.idleTimeout = idleTimeout;
    }

    /** Returns the new cookie's value. */
    String start(Operator operator) {
        byte[] token = new byte[32];
        random.nextBytes(token);
        String cookie = cookie(HexFormat.of().formatHex(token), operator);
        store.start(Sha256.hex(cookie), operator.name());
        return cookie;
    }

    /** The session's operator; null if there is no session or it has ended. {@code isUse}: false for a page's own polling. */
    @Nullable
    Operator check(String cookie, boolean isUse) {
        Operator operator = owner(cookie);
        if (operator == null) {
            return null;
        }
        String id = Sha256.hex(cookie);
        Duration idle = store.idleTime(id);
        if (idle == null || idle.compareTo(idleTimeout) > 0) {
            return null;
        }
        if (isUse && idle.compareTo(TOUCH_EVERY) > 0) {
            touch(id);
        }
        return operator;
    }

    void end(String cookie) {
        Operator operator = owner(cookie);
        if (operator != null) {
            store.end(Sha256.hex(cookie));
        }
    }

    // Pages must stay readable while writes fail. The session then only ends sooner.
    private void touch(String id) {
        try {
            store.touch(id);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the use of a session was not recorded: {}", e.getMessage());
        }
    }

    /** Who got this cookie, even if its session has ended; null if it is made up. Needs no query. */
    @Nullable
    Operator owner(String cookie) {
        String token = cookie.split(":", 2)[0];
        return operators.stream()
                .filter(operator ->
                        MessageDigest.isEqual(cookie(token, operator).getBytes(UTF_8), cookie.getBytes(UTF_8)))
                .findFirst()
                .orElse(null);
    }

    private static String cookie(String token, Operator operator) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(operator.password().getBytes(UTF_8), "HmacSHA256"));
            return token + ":" + HexFormat.of().formatHex(mac.doFinal((operator.name() + " " + token).getBytes(UTF_8)));
        } catch (GeneralSecurityException everyJdkHasIt) {
            throw new IllegalStateException(everyJdkHasIt);
        }
    }
}
