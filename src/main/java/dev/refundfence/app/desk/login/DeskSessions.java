package dev.refundfence.app.desk.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.desk.page.DeskCookie;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Sha256;
import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.MySqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.session.web.http.HttpSessionIdResolver;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Spring Session JDBC for the desk, with two changes. Methods throw {@link DatabaseFailedException}. Thread-safe.
 *
 * <ul>
 *   <li>The cookie and the attributes are encrypted with {@code refunds.desk.session-key}. So a made-up cookie costs no query, and access
 *       to the database is not enough to take over a session, read a refresh token or plant an object for deserialization.
 *   <li>A session that has not changed is written at most once a minute, and never by a page's polling. So pages stay readable while
 *       writes fail, and an open page keeps no session alive.
 * </ul>
 */
@Component
public final class DeskSessions implements SessionRepository<Session>, HttpSessionIdResolver {

    private static final Logger LOG = LoggerFactory.getLogger(DeskSessions.class);

    private static final Duration LAST_ACCESS_WRITE_INTERVAL = Duration.ofMinutes(1);
    private static final SerializingConverter SERIALIZER = new SerializingConverter();

    // A session's owner is unknown until it is read, so all session queries share one quota of database connections.
    private static final Bulkhead.Principal SHARED_CONNECTION_QUOTA = new Bulkhead.Principal("the", "session store");

    private final BytesEncryptor cipher;
    private final Bulkhead bulkhead;
    private final JdbcTemplate sql;
    private final TransactionTemplate readTransaction;
    private final TransactionTemplate writeTransaction;
    private final JdbcIndexedSessionRepository jdbc;

    /** A session as this request has last read or written it, kept to skip needless queries and writes. */
    private record Snapshot(Session session, String content, Instant lastUse) {

        static final String ATTRIBUTE = Snapshot.class.getName();

        static Snapshot of(Session session) {
            Map<String, @Nullable Object> attributes = new TreeMap<>();
            session.getAttributeNames().forEach(name -> attributes.put(name, session.getAttribute(name)));
            String content = session.getId() + HexFormat.of().formatHex(SERIALIZER.convert(attributes));
            return new Snapshot(session, content, session.getLastAccessedTime());
        }
    }

    @SuppressWarnings("NullAway") // Spring Session treats an attribute that is converted to null as missing.
    DeskSessions(RequestPools pools, Bulkhead bulkhead, RefundsProperties properties) {
        this.bulkhead = bulkhead;
        // The setting session-key is empty only if nobody can log in, so a random key does no harm.
        String secret = properties.desk().sessionKey();
        byte[] key = Sha256.digest((secret.isEmpty() ? UUID.randomUUID().toString() : secret).getBytes(UTF_8));
        cipher = AesGcmBytesEncryptor.withSecretKey(new SecretKeySpec(key, "AES"))
                .build();
        var connections = new LazyConnectionDataSourceProxy(pools.writes());
        connections.setReadOnlyDataSource(pools.reads());
        connections.setDefaultAutoCommit(false);
        connections.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        sql = new JdbcTemplate(connections);
        var transactions = new DataSourceTransactionManager(connections);
        writeTransaction = new TransactionTemplate(transactions);
        readTransaction = new TransactionTemplate(transactions);
        readTransaction.setReadOnly(true);

        var attributes = new GenericConversionService();
        attributes.addConverter(Object.class, byte[].class, this::encrypt);
        attributes.addConverter(byte[].class, Object.class, this::decrypt);
        jdbc = new JdbcIndexedSessionRepository(sql, writeTransaction);
        jdbc.setConversionService(attributes);
        jdbc.setDefaultMaxInactiveInterval(properties.desk().idleTimeout());
        new MySqlJdbcIndexedSessionRepositoryCustomizer().customize(jdbc);
    }

    public byte[] encrypt(Object value) {
        return cipher.encrypt(SERIALIZER.convert(value));
    }

    /** Reverses {@link #encrypt}; null if the bytes are unreadable. */
    public @Nullable Object decrypt(byte[] stored) {
        try {
            return new DeserializingConverter(DeskSessions.class.getClassLoader()).convert(cipher.decrypt(stored));
        } catch (RuntimeException unreadable) {
            LOG.warn("ignoring a session attribute that was tampered with or written by another version");
            return null;
        }
    }

    @Override
    public List<String> resolveSessionIds(HttpServletRequest request) {
        // Static files get no session, because an error page needs its style sheet while the database is down.
        return DeskRequests.isStaticFile(request)
                ? List.of()
                : DeskCookie.SESSION.readAll(request).stream()
                        .flatMap(this::decryptSessionId)
                        .toList();
    }

    private Stream<String> decryptSessionId(String cookie) {
        try {
            return Stream.of(new String(cipher.decrypt(Base64.getUrlDecoder().decode(cookie)), UTF_8));
        } catch (RuntimeException forged) {
            // A forged cookie fails in the decoder or in the cipher, which throw different exceptions.
            return Stream.empty();
        }
    }

    @Override
    public void setSessionId(HttpServletRequest request, HttpServletResponse response, String id) {
        byte[] encrypted = cipher.encrypt(id.getBytes(UTF_8));
        DeskCookie.SESSION.write(
                request, response, Base64.getUrlEncoder().withoutPadding().encodeToString(encrypted));
    }

    @Override
    public void expireSession(HttpServletRequest request, HttpServletResponse response) {
        DeskCookie.SESSION.write(request, response, "");
    }

    /** Also deletes the sessions that have expired. */
    @Override
    public Session createSession() {
        write(jdbc::cleanUpExpiredSessions);
        return repository().createSession();
    }

    @Override
    public @Nullable Session findById(String id) {
        // Spring Session reads the session again after the response. The snapshot is returned then, because a second
        // query could fail, and its exception would hide the request's own error.
        if (currentRequest().getAttribute(Snapshot.ATTRIBUTE) instanceof Snapshot known
                && known.session().getId().equals(id)) {
            return known.session();
        }
        Session session = inTransaction(Bulkhead.Work.READ, () -> repository().findById(id));
        if (session != null) {
            currentRequest().setAttribute(Snapshot.ATTRIBUTE, Snapshot.of(session));
        }
        return session;
    }

    /**
     * A failed write is only logged, because the request's action is already done. At worst a flash message is lost, or the session expires
     * sooner.
     */
    @Override
    public void save(Session session) {
        Snapshot now = Snapshot.of(session);
        if (currentRequest().getAttribute(Snapshot.ATTRIBUTE) instanceof Snapshot before
                && before.content().equals(now.content())
                && (DeskRequests.isPolling(currentRequest())
                        || before.lastUse().plus(LAST_ACCESS_WRITE_INTERVAL).isAfter(now.lastUse()))) {
            return;
        }
        currentRequest().setAttribute(Snapshot.ATTRIBUTE, now);
        try {
            write(() -> repository().save(session));
        } catch (DatabaseFailedException | ProblemException e) {
            LOG.warn("a session could not be saved: {}", e.getMessage());
        }
    }

    @Override
    public void deleteById(String id) {
        currentRequest().removeAttribute(Snapshot.ATTRIBUTE);
        write(() -> jdbc.deleteById(id));
    }

    /**
     * Replaces an attribute with what {@code renewal} makes of its stored value, and returns the result; null if the session has ended.
     * A row lock makes renewals run one at a time across all instances, because an identity provider may accept a refresh token only once.
     */
    <T> @Nullable T updateAttributeUnderLock(String id, String attribute, UnaryOperator<T> renewal) {
        return inTransaction(Bulkhead.Work.ROLE_REFRESH, () -> {
            sql.queryForList("SELECT PRIMARY_ID FROM SPRING_SESSION WHERE SESSION_ID = ? FOR UPDATE", id);
            Session session = repository().findById(id);
            if (session == null) {
                return null;
            }
            T renewed = renewal.apply(session.getRequiredAttribute(attribute));
            session.setAttribute(attribute, renewed);
            repository().save(session);
            return renewed;
        });
    }

    private void write(Runnable work) {
        inTransaction(Bulkhead.Work.WRITE, () -> {
            work.run();
            return null;
        });
    }

    private <T> @Nullable T inTransaction(Bulkhead.Work kind, Supplier<@Nullable T> work) {
        Bulkhead.Permit permit = bulkhead.acquire(SHARED_CONNECTION_QUOTA, kind);
        try (permit) {
            return (kind == Bulkhead.Work.READ ? readTransaction : writeTransaction).execute(transaction -> work.get());
        } catch (DataAccessException | TransactionException e) {
            throw new DatabaseFailedException(String.valueOf(e.getMessage()), e);
        }
    }

    @SuppressWarnings("unchecked") // The repository's own type of session is not public.
    private SessionRepository<Session> repository() {
        return (SessionRepository<Session>) (SessionRepository<?>) jdbc;
    }

    private static HttpServletRequest currentRequest() {
        return ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest();
    }
}
