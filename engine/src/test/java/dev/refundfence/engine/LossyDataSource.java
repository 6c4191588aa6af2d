package dev.refundfence.engine;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/** A data source that can lose one response after the server has done the work, or refuse connections. */
public final class LossyDataSource {
    private final AtomicReference<String> armed = new AtomicReference<>();
    private final AtomicInteger rejections = new AtomicInteger();
    private final DataSource real;

    public LossyDataSource(DataSource real) {
        this.real = real;
    }

    /** Makes the next call of this Connection method succeed on the server and then throw. */
    public void loseNextResponseTo(String method) {
        armed.set(method);
    }

    /** Refuses the next {@code times} connections. */
    public void refuseConnections(int times) {
        rejections.set(times);
    }

    public DataSource dataSource() {
        return fake(DataSource.class, real, result -> result instanceof Connection c ? lossy(c) : result);
    }

    private Connection lossy(Connection connection) {
        return fake(Connection.class, connection, result -> result);
    }

    private <T> T fake(Class<T> type, T target, UnaryOperator<Object> wrap) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (type == DataSource.class && rejections.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new SQLException("the database is unavailable", "08001");
            }
            Object result;
            try {
                result = method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (method.getName().equals(armed.get()) && armed.getAndSet(null) != null) {
                throw new SQLException("the connection was lost before " + method.getName() + " returned", "08S01");
            }
            return wrap.apply(result);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
