package dev.refundfence.app.limits;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.http.RequestAuthenticator;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;

/**
 * Gives HTTP requests their own connection pools, with short timeouts. When the database blocks writes, background workers and write
 * requests exhaust their pools, but read requests still get a connection. Thread-safe.
 */
public final class RequestPools implements Filter, AutoCloseable {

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

    public HikariDataSource writes() {
        return writes;
    }

    public HikariDataSource reads() {
        return reads;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        transactions.beginRequest(RequestAuthenticator.isReadOnly((HttpServletRequest) request) ? reads : writes);
        try {
            chain.doFilter(request, response);
        } finally {
            transactions.endRequest();
        }
    }

    @Override
    public void close() {
        reads.close();
        writes.close();
    }
}
