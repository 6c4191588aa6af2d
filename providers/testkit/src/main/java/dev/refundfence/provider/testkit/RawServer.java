package dev.refundfence.provider.testkit;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP server on a plain socket, which can also send malformed, partial or no responses. It records each request
 * whole. The n-th request gets the n-th reaction, and the last reaction repeats.
 */
public final class RawServer implements AutoCloseable {

    /** What the server does after reading a request. It returns true to keep the connection open; {@code closing} signals shutdown. */
    @FunctionalInterface
    public interface Reaction {
        boolean respond(OutputStream out, CountDownLatch closing) throws IOException, InterruptedException;
    }

    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    private final ServerSocket listener;
    private final List<Reaction> reactions;
    private final Map<String, Reaction> sideResponses;
    private final AtomicInteger requestCount = new AtomicInteger();
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final List<Socket> sockets = Collections.synchronizedList(new ArrayList<>());
    private final List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch closing = new CountDownLatch(1);

    public RawServer(Reaction... reactions) throws IOException {
        this(Map.of(), reactions);
    }

    /**
     * {@code sideResponses} answers requests that are not under test, such as one for an access token, by the start of
     * their request line. They are not recorded, and use up none of the {@code reactions}.
     */
    public RawServer(Map<String, Reaction> sideResponses, Reaction... reactions) throws IOException {
        this.sideResponses = Map.copyOf(sideResponses);
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.reactions = List.of(reactions);
        threads.add(Thread.ofVirtual().start(this::acceptConnections));
    }

    public static Reaction closingWithoutResponse() {
        return (out, closing) -> false;
    }

    /** Writes this text as it is, and closes the connection. */
    public static Reaction closingAfter(String raw) {
        return (out, closing) -> {
            out.write(raw.getBytes(StandardCharsets.ISO_8859_1));
            out.flush();
            return false;
        };
    }

    /** Writes this text as it is, and keeps the connection open and silent until the server is closed. */
    public static Reaction hangingAfter(String raw) {
        return (out, closing) -> {
            closingAfter(raw).respond(out, closing);
            closing.await();
            return false;
        };
    }

    /** An HTTP response; the connection stays open. */
    public static Reaction answering(int status, String body, String... headers) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + status + " X\r\nContent-Length: " + bytes.length + "\r\n"
                + (headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n") + "\r\n";
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
        whole.writeBytes(bytes);
        return (out, closing) -> {
            // Head and body go out in one write. A second write would wait 40 ms for TCP to acknowledge the first.
            whole.writeTo(out);
            out.flush();
            return true;
        };
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /** All recorded requests so far, oldest first, each with its request line, headers and body. */
    public List<String> requests() {
        synchronized (requests) {
            return List.copyOf(requests);
        }
    }

    /** How many connections were made, whether a request came or not. */
    public int connections() {
        return sockets.size();
    }

    private void acceptConnections() {
        try {
            while (true) {
                Socket socket = listener.accept();
                sockets.add(socket);
                threads.add(Thread.ofVirtual().start(() -> serve(socket)));
            }
        } catch (IOException closed) {
            closing.countDown();
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            boolean open = true;
            while (open) {
                String request = readRequest(in);
                if (request.isEmpty()) {
                    return;
                }
                open = reactionTo(request).respond(socket.getOutputStream(), closing);
            }
        } catch (IOException gone) {
            // The client disconnected or the test is over.
            return;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private Reaction reactionTo(String request) {
        for (Map.Entry<String, Reaction> side : sideResponses.entrySet()) {
            if (request.startsWith(side.getKey())) {
                return side.getValue();
            }
        }
        requests.add(request);
        return reactions.get(Math.min(requestCount.getAndIncrement(), reactions.size() - 1));
    }

    private static String readRequest(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                return "";
            }
            head.write(next);
        }
        String headers = head.toString(StandardCharsets.ISO_8859_1);
        Matcher length = CONTENT_LENGTH.matcher(headers);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return headers + new String(body, StandardCharsets.UTF_8);
    }

    /** Stops, and waits until no more requests can be recorded. */
    @Override
    public void close() throws IOException {
        listener.close();
        closing.countDown();
        for (Socket socket : List.copyOf(sockets)) {
            socket.close();
        }
        for (Thread thread : List.copyOf(threads)) {
            join(thread);
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the server was stopping", stopped);
        }
    }
}
