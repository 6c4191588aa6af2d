package dev.refundfence.engine.db;

import dev.refundfence.app.cli.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.MDC;

/**
 * The application as it is, which tells a test of every pause point that a refund's step reaches, and stands there until the test says
 * {@code go}, or {@code throw}. A line {@code 7 refund/shop/r-1 claim ROW_LOCKED} is answered by {@code 7 go}. Once the test is gone, nobody
 * waits. It stands in this package because nobody else may arm the points.
 */
public final class ObservedApplication {

    /** Where the test listens, on the loopback address. */
    public static final String PORT = "OBSERVER_PORT";

    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();
    private final PrintWriter out;

    private ObservedApplication(PrintWriter out) {
        this.out = out;
    }

    /** Takes the arguments of the usual program. */
    public static void main(String[] arguments) throws IOException {
        Socket test = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(System.getenv(PORT)));
        ObservedApplication observed =
                new ObservedApplication(new PrintWriter(test.getOutputStream(), true, StandardCharsets.UTF_8));
        observed.out.println(ProcessHandle.current().pid());
        BufferedReader answers =
                new BufferedReader(new InputStreamReader(test.getInputStream(), StandardCharsets.UTF_8));
        Thread.ofPlatform().daemon().name("observer").start(() -> observed.listen(answers));
        PausePoint.arm(observed::reached);
        Main.main(arguments);
    }

    private void listen(BufferedReader answers) {
        try {
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                String[] words = line.split(" ", 2);
                waiting.remove(Long.valueOf(words[0])).complete(words[1]);
            }
        } catch (IOException gone) {
            System.err.println("the test is gone: " + gone.getMessage());
        }
        PausePoint.disarm();
        waiting.values().forEach(answer -> answer.complete("go"));
    }

    private void reached(PausePoint point) {
        String refund = MDC.get("refund");
        String step = MDC.get("step");
        if (refund == null || step == null) {
            return;
        }
        long number = numbers.incrementAndGet();
        CompletableFuture<String> answer = new CompletableFuture<>();
        waiting.put(number, answer);
        out.println(number + " " + refund + " " + step + " " + point);
        if (answer.join().equals("throw")) {
            throw new IllegalStateException("thrown by the test in " + step + " at " + point);
        }
    }
}
