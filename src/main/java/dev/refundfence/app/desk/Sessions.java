package dev.refundfence.app.desk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.Login;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.operator.SingleSignOn.Grant;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.core.Sha256;
import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.DeskSessions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts, checks and ends sessions. The cookie is a random token and its MAC, so a made-up one costs no query. Thread-safe.
 *
 * <p>After a password, the MAC's key is the configured password, and the roles are read from the configuration for each request. The
 * session ends when the account is removed or gets another password. After a single sign-on, the key is the client's secret, the cookie
 * also names the person, and the issuer is asked for the roles again when they are old.
 */
final class Sessions {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Bulkhead.Principal ISSUER = new Bulkhead.Principal("the", "single sign-on");

    // Use is recorded at most this often, so that most pages need no write.
    private static final Duration TOUCH_EVERY = Duration.ofMinutes(1);

    private final DeskSessions store;
    private final List<Operator> operators;
    private final Duration idleTimeout;
    private final SingleSignOn sso;
    private final String clientSecret;
    private final Bulkhead bulkhead;

    /** {@code clientSecret}: that of the single sign-on; empty if there is none. */
    Sessions(
            DeskSessions store,
            List<Operator> operators,
            Duration idleTimeout,
            SingleSignOn sso,
            String clientSecret,
            Bulkhead bulkhead) {
        this.bulkhead = bulkhead;
        this.store = store;
        this.operators = operators;
        this.idleTimeout = idleTimeout;
        this.sso = sso;
        this.clientSecret = clientSecret;
    }

    /** 32 random bytes, in hexadecimal digits. */
    static String newToken() {
        byte[] token = new byte[32];
        RANDOM.nextBytes(token);
        return HexFormat.of().formatHex(token);
    }

    /** Returns the new cookie's value. */
    String start(Operator operator) {
        String cookie = cookie(newToken(), operator);
        store.start(Sha256.hex(cookie), operator.recordedName(), null);
        return cookie;
    }

    /** The same after a single sign-on. */
    String start(Grant grant) {
        String cookie = cookie(newToken(), grant.claims().person());
        store.start(Sha256.hex(cookie), grant.claims().person(), seal(cookie, grant));
        return cookie;
    }

    /** Null if there is no session or it has ended. {@code isUse}: false for a page's own polling. */
    @Nullable
    Login check(String cookie, boolean isUse) {
        Login owner = owner(cookie);
        if (owner == null) {
            return null;
        }
        String id = Sha256.hex(cookie);
        DeskSessions.Session session = store.find(id);
        if (session == null || session.idle().compareTo(idleTimeout) > 0) {
            return null;
        }
        Login login = session.signOn() == null ? owner : signedOn(cookie, session.signOn());
        if (login == null || login.roles().isEmpty() || !login.name().equals(owner.name())) {
            store.end(id);
            return null;
        }
        if (isUse && session.idle().compareTo(TOUCH_EVERY) > 0) {
            touch(id);
        }
        return login;
    }

    private @Nullable Login signedOn(String cookie, String sealed) {
        try {
            String fresh = sso.isOld(open(cookie, sealed)) ? renew(cookie) : sealed;
            return fresh == null ? null : sso.login(open(cookie, fresh).claims());
        } catch (ProblemException refused) {
            if (refused.problem().status() != OperatorProblem.CREDENTIALS_INVALID.status()) {
                throw refused;
            }
            return null;
        }
    }

    private @Nullable String renew(String cookie) {
        Bulkhead.Permit permit = bulkhead.acquire(ISSUER, Bulkhead.Work.SIGN_ON);
        try (permit) {
            return store.renew(Sha256.hex(cookie), locked -> {
                Grant grant = open(cookie, locked);
                return sso.isOld(grant) ? seal(cookie, sso.refresh(grant)) : locked;
            });
        }
    }

    private String seal(String cookie, Grant grant) {
        return Base64.getEncoder()
                .encodeToString(cipher(cookie).encrypt(JsonMapper.shared().writeValueAsBytes(grant)));
    }

    private Grant open(String cookie, String sealed) {
        return JsonMapper.shared()
                .readValue(cipher(cookie).decrypt(Base64.getDecoder().decode(sealed)), Grant.class);
    }

    // Neither the table nor the cookie alone gives the refresh token, and both together cannot change the roles.
    private BytesEncryptor cipher(String cookie) {
        var key = new SecretKeySpec(mac(clientSecret, "key:" + cookie), "AES");
        return AesGcmBytesEncryptor.withSecretKey(key).build();
    }

    void end(String cookie) {
        if (owner(cookie) != null) {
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

    /** Who got this cookie, even if its session has ended; null if it is made up. Needs no query, so a single sign-on has no roles here. */
    @Nullable
    Login owner(String cookie) {
        String[] parts = cookie.split(":", -1);
        if (parts.length == 3 && !clientSecret.isEmpty()) {
            return isEqual(cookie(parts[0], parts[2]), cookie) ? new Login(parts[2], List.of()) : null;
        }
        return operators.stream()
                .filter(operator -> isEqual(cookie(parts[0], operator), cookie))
                .findFirst()
                .map(Login::of)
                .orElse(null);
    }

    private static boolean isEqual(String expected, String given) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8));
    }

    private static String cookie(String token, Operator operator) {
        return token + ":" + HexFormat.of().formatHex(mac(operator.password(), operator.name() + " " + token));
    }

    private String cookie(String token, String person) {
        return token + ":" + HexFormat.of().formatHex(mac(clientSecret, person + " " + token)) + ":" + person;
    }

    private static byte[] mac(String key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(UTF_8), "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException everyJdkHasIt) {
            throw new IllegalStateException(everyJdkHasIt);
        }
    }
}
