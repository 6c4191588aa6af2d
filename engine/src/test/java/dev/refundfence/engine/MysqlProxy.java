package dev.refundfence.engine;

import dev.refundfence.engine.db.DatabaseLogin;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A TCP proxy between the JDBC driver and a real MySQL server. It records the driver's statements, and can cut the connection at one of
 * them. It parses only the packet header (three bytes of length, one of sequence) and the text of a command.
 */
public final class MysqlProxy implements AutoCloseable {
    /** When the connection is cut, relative to the statement. */
    public enum Cut {
        /** The server never receives the statement. */
        BEFORE_STATEMENT,
        /** The client disconnects while the server is still running the statement. */
        DURING_STATEMENT,
        /** The server has run the statement, and its response is lost. */
        AFTER_STATEMENT
    }

    private record Armed(String verb, Cut cut, CompletableFuture<Void> responded) {}

    private static final int HEADER = 4;
    private static final int COM_QUERY = 0x03;
    private static final int COM_STMT_PREPARE = 0x16;

    private final String server;
    private final ServerSocket listener;
    private final AtomicReference<Armed> armed = new AtomicReference<>();
    private volatile CompletableFuture<Void> lostResponse = new CompletableFuture<>();
    private final List<String> statements = new CopyOnWriteArrayList<>();
    private final List<Socket> open = new CopyOnWriteArrayList<>();

    /** {@code server} is the host and port of the real server. */
    public MysqlProxy(String server) {
        this.server = server;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().name("mysql-line").start(() -> whileOpen(this::connect, listener::close));
    }

    /** Returns a login that connects through this proxy, without TLS, so that the proxy can read the statements. */
    public DatabaseLogin through(DatabaseLogin login) {
        String address = login.url()
                .replace(server, listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort())
                .replace("sslMode=PREFERRED", "sslMode=DISABLED");
        // Turn off server-side prepared statements, so that the proxy sees the text of each statement.
        return new DatabaseLogin(address + "&useServerPrepStmts=false", login.user(), login.password());
    }

    /** Cuts the connection that sends the next statement starting with this verb. Applies only once. */
    public void cutAtNext(String verb, Cut cut) {
        statements.clear();
        lostResponse = new CompletableFuture<>();
        armed.set(new Armed(verb.toLowerCase(Locale.ROOT), cut, lostResponse));
    }

    /** Whether the server has responded to the statement at which the connection was cut. */
    public boolean hasLostResponse() {
        return lostResponse.isDone();
    }

    /** Waits until the server has run or rejected the statement at which the connection was cut. */
    public void awaitLostResponse() {
        lostResponse.join();
    }

    /**
     * The statements that were recorded since the last call of {@link #cutAtNext} or {@link #clearStatements}, in order. A prepared
     * statement starts with {@code PREPARE}.
     */
    public List<String> statements() {
        return List.copyOf(statements);
    }

    public void clearStatements() {
        statements.clear();
    }

    private boolean connect() throws IOException {
        Socket client = listener.accept();
        int colon = server.lastIndexOf(':');
        Socket mysql = new Socket(server.substring(0, colon), Integer.parseInt(server.substring(colon + 1)));
        client.setTcpNoDelay(true);
        mysql.setTcpNoDelay(true);
        open.add(client);
        Session session = new Session(client, mysql, new AtomicReference<>());
        Thread.ofVirtual().name("to-server").start(() -> whileOpen(session::forwardRequest, session::clientIsGone));
        Thread.ofVirtual().name("to-client").start(() -> whileOpen(session::forwardResponse, session::closeBothSides));
        return true;
    }

    /** One connection, read in both directions. */
    private final class Session {
        private final Socket client;
        private final Socket mysql;
        private final AtomicReference<Armed> pendingCut;

        Session(Socket client, Socket mysql, AtomicReference<Armed> pendingCut) {
            this.client = client;
            this.mysql = mysql;
            this.pendingCut = pendingCut;
        }

        boolean forwardRequest() throws IOException {
            byte[] packet = packet(client.getInputStream());
            Armed here = cutAt(statement(packet));
            if (here == null) {
                mysql.getOutputStream().write(packet);
                return true;
            }
            if (here.cut() == Cut.BEFORE_STATEMENT) {
                return false;
            }
            pendingCut.set(here);
            mysql.getOutputStream().write(packet);
            return here.cut() == Cut.AFTER_STATEMENT;
        }

        boolean forwardResponse() throws IOException {
            byte[] bytes = new byte[16 * 1024];
            int count = mysql.getInputStream().read(bytes);
            // The driver sends nothing until it has a response, so the server's next bytes are that response.
            Armed lost = pendingCut.get();
            if (lost != null && count >= 0) {
                lost.responded().complete(null);
                closeBothSides();
            }
            if (lost != null || count < 0) {
                return false;
            }
            client.getOutputStream().write(bytes, 0, count);
            return true;
        }

        // Half-closed, so the server still reads and runs everything that was sent.
        void clientIsGone() throws IOException {
            client.close();
            if (!mysql.isClosed()) {
                mysql.shutdownOutput();
            }
        }

        void closeBothSides() throws IOException {
            client.close();
            mysql.close();
        }
    }

    private Armed cutAt(String statement) {
        if (statement.isEmpty()) {
            return null;
        }
        statements.add(statement);
        Armed next = armed.get();
        boolean matches = next != null && statement.toLowerCase(Locale.ROOT).startsWith(next.verb());
        return matches && armed.compareAndSet(next, null) ? next : null;
    }

    private static byte[] packet(InputStream from) throws IOException {
        byte[] header = from.readNBytes(HEADER);
        int length =
                header.length < HEADER ? 0 : (header[0] & 0xff) | (header[1] & 0xff) << 8 | (header[2] & 0xff) << 16;
        byte[] body = from.readNBytes(length);
        if (header.length < HEADER || body.length < length) {
            throw new EOFException("the client closed the connection");
        }
        byte[] packet = Arrays.copyOf(header, HEADER + length);
        System.arraycopy(body, 0, packet, HEADER, length);
        return packet;
    }

    /** The text of a command; empty for any other packet. */
    private static String statement(byte[] packet) {
        boolean isCommand = packet.length > HEADER && packet[HEADER - 1] == 0;
        int command = isCommand ? packet[HEADER] : -1;
        if (command != COM_QUERY && command != COM_STMT_PREPARE) {
            return "";
        }
        int words = HEADER + 1;
        // In current MySQL a query starts with its attributes: zero attributes, in one set.
        if (packet[words] == 0) {
            words += 2;
        }
        String text = new String(packet, words, packet.length - words, StandardCharsets.UTF_8);
        return command == COM_STMT_PREPARE ? "PREPARE " + text : text;
    }

    private interface Step {
        boolean runAndContinue() throws IOException;
    }

    private interface Cleanup {
        void run() throws IOException;
    }

    private static void whileOpen(Step step, Cleanup cleanup) {
        try {
            boolean open = true;
            while (open) {
                open = runAndContinue(step);
            }
            cleanup.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean runAndContinue(Step step) throws IOException {
        try {
            return step.runAndContinue();
        } catch (EOFException | SocketException closed) {
            // One of the two sides has closed the connection, which is how every connection ends.
            return false;
        }
    }

    /** Closes all connections. */
    @Override
    public void close() {
        try {
            listener.close();
            for (Socket client : open) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
