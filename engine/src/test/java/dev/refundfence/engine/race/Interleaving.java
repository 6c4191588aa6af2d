package dev.refundfence.engine.race;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stops one step before a lock, a write or its commit, and runs another there until that has ended or waits. Single use. */
final class Interleaving {

    private static final Pattern LOCKS = Pattern.compile("(?is)(insert|update|delete) .*|.* for update.*");
    private static final int SIGHTINGS = 3;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(3);

    private final StoreFixture store;
    private final Function<Engine, String> second;
    private int untilStop;
    private @Nullable CompletableFuture<String> secondAnswer;

    /** {@code stop}: how many of its locks and writes the first step makes before the second begins. */
    Interleaving(StoreFixture store, int stop, Function<Engine, String> second) {
        this.store = store;
        this.untilStop = stop;
        this.second = second;
    }

    /** Both results, or none if the first step has ended before the stop. */
    List<String> with(Function<Engine, String> first) {
        DataSource stopping = proxy(DataSource.class, (pool, method, arguments) -> {
            Object result = invoke(store.pool, method, arguments);
            return result instanceof Connection connection ? stopping(connection) : result;
        });
        Engine engine = StoreFixture.engineOn(stopping);
        engine.transactions.failOnDeadlock();
        String answer = first.apply(engine);
        return secondAnswer == null ? List.of() : List.of(answer, secondAnswer.join());
    }

    private Connection stopping(Connection connection) {
        return proxy(Connection.class, (proxy, method, arguments) -> {
            boolean locks = method.getName().equals("prepareStatement")
                    && LOCKS.matcher((String) arguments[0]).matches();
            if ((locks || method.getName().equals("commit")) && untilStop-- == 0) {
                runSecond();
            }
            return invoke(connection, method, arguments);
        });
    }

    // A slow statement may be taken for a waiting one. The steps then meet elsewhere, which must be right as well.
    private void runSecond() {
        CompletableFuture<String> answer =
                CompletableFuture.supplyAsync(() -> second.apply(store.engine), Thread::startVirtualThread);
        secondAnswer = answer;
        List<String> before = List.of();
        int sightings = 0;
        while (!answer.isDone() && sightings < SIGHTINGS) {
            List<String> running = lockingStatements();
            sightings = !running.isEmpty() && running.equals(before) ? sightings + 1 : 0;
            before = running;
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private List<String> lockingStatements() {
        String others = "SELECT info FROM information_schema.processlist"
                + " WHERE id <> CONNECTION_ID() AND db = DATABASE() AND info IS NOT NULL";
        return store.transactions.read(sql -> sql.fetch(others).getValues(0, String.class)).stream()
                .filter(LOCKS.asMatchPredicate())
                .toList();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(Interleaving.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
