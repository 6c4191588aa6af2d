package dev.refundfence.app.desk;

import com.mysql.cj.MysqlConnection;
import com.mysql.cj.Query;
import com.mysql.cj.interceptors.QueryInterceptor;
import com.mysql.cj.log.Log;
import com.mysql.cj.protocol.Resultset;
import com.mysql.cj.protocol.ServerSession;
import dev.refundfence.engine.db.DatabaseLogin;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Counts the queries of a {@link DeskFixture}'s requests, in the driver. Only one test at a time may count. */
public final class StatementCounter implements QueryInterceptor {

    private static final Pattern QUERY = Pattern.compile("(?i)[( ]*select");

    // Whether a request opens a connection or renews its session depends on the time.
    private static final Pattern NOT_OF_THE_PAGE = Pattern.compile("(?i)^select +@@|SPRING_SESSION");

    private static final AtomicInteger QUERIES = new AtomicInteger();

    static DatabaseLogin counting(DatabaseLogin login) {
        String url = login.url() + (login.url().contains("?") ? "&" : "?") + "queryInterceptors="
                + StatementCounter.class.getName();
        return new DatabaseLogin(url, login.user(), login.password());
    }

    public static int queriesDuring(Runnable requests) {
        int before = QUERIES.get();
        requests.run();
        return QUERIES.get() - before;
    }

    @Override
    public <T extends Resultset> T preProcess(Supplier<String> sql, Query query) {
        String text = String.valueOf(sql.get());
        if (QUERY.matcher(text).lookingAt() && !NOT_OF_THE_PAGE.matcher(text).find()) {
            QUERIES.incrementAndGet();
        }
        return null;
    }

    @Override
    public <T extends Resultset> T postProcess(Supplier<String> sql, Query query, T result, ServerSession session) {
        return null;
    }

    @Override
    public QueryInterceptor init(MysqlConnection connection, Properties properties, Log log) {
        return this;
    }

    @Override
    public boolean executeTopLevelOnly() {
        return true;
    }

    @Override
    public void destroy() {}
}
