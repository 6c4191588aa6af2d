package dev.refundfence.workflow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

/** Forwards a local port to a running server, so that a test can make Temporal appear at a chosen moment. */
final class TcpProxy implements AutoCloseable {

    private final ServerSocket listener;
    private final URI target;

    private TcpProxy(ServerSocket listener, URI target) {
        this.listener = listener;
        this.target = target;
    }

    /** {@code server}: host and port. */
    static TcpProxy open(int port, String server) throws IOException {
        ServerSocket socket = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        TcpProxy proxy = new TcpProxy(socket, URI.create("tcp://" + server));
        Thread.startVirtualThread(proxy::acceptConnections);
        return proxy;
    }

    private void acceptConnections() {
        try {
            while (true) {
                Socket caller = listener.accept();
                Socket server = new Socket(target.getHost(), target.getPort());
                Thread.startVirtualThread(() -> forward(caller, server));
                Thread.startVirtualThread(() -> forward(server, caller));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // One side closed, so close the other.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
