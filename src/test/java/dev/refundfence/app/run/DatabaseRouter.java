package dev.refundfence.app.run;

import dev.refundfence.services.MysqlNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands in for MySQL Router: it forwards each new connection to one server, and leaves the older ones where they are. */
final class DatabaseRouter implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private volatile int target;

    DatabaseRouter(MysqlNode first) throws IOException {
        routeTo(first);
        Thread.ofVirtual().start(this::accept);
    }

    void routeTo(MysqlNode server) {
        target = server.port();
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> connect(client));
            }
        } catch (IOException closed) {
            System.out.println("the router has ended: " + closed.getMessage());
        }
    }

    /** Returns whether both sides ended in order. The tests kill servers, so that is often not so. */
    private boolean connect(Socket client) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> forward(client, server));
            return forward(server, client);
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
            return true;
        } catch (IOException cut) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
