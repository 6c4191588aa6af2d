package dev.refundfence.app.limits;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.http.RequestAuthenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Gives HTTP requests their own connection pools, with short time-outs. When the database blocks writes, background workers and write
 * requests exhaust their pools, but read requests still get a connection. Thread-safe.
 */
public final class RequestPools implements WebMvcConfigurer, HandlerInterceptor, AutoCloseable {

    private final Transactions transactions;
    private final HikariDataSource reads;
    private final HikariDataSource writes;

    /** Connects immediately. {@code timeout} is {@code refunds.db.request-timeout}. */
    public RequestPools(Transactions transactions, DatabaseLogin login, Duration timeout) {
        this.transactions = transactions;
        this.reads = Databases.forReadRequests(login, timeout);
        try {
            this.writes = Databases.forWriteRequests(login, timeout);
        } catch (RuntimeException e) {
            reads.close();
            throw e;
        }
    }

    public DataSource writes() {
        return writes;
    }

    public HikariDataSource reads() {
        return reads;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object target) {
        transactions.beginRequest(RequestAuthenticator.isReadOnly(request) ? reads : writes);
        return true;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object target, @Nullable Exception failure) {
        transactions.endRequest();
    }

    @Override
    public void close() {
        reads.close();
        writes.close();
    }
}
