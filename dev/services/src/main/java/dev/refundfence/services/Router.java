package dev.refundfence.services;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy that simulates MySQL Router, a load balancer or a slow network. It forwards each new connection to the
 * current target port on this machine; open connections keep their old target. Thread-safe.
 */
public final class Router implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Duration roundTripDelay;
    private volatile int targetPort;
    private volatile boolean partitioned;

    /** {@code roundTripDelay} simulates a slow network: each chunk of bytes from a client waits that long before it is forwarded. */
    public Router(int targetPort, Duration roundTripDelay) throws IOException {
        this.targetPort = targetPort;
        this.roundTripDelay = roundTripDelay;
        Thread.ofPlatform().daemon().start(this::acceptConnections);
    }

    public void routeTo(int port) {
        targetPort = port;
    }

    /** Simulates a network partition: no byte passes and no connection is closed. What was sent meanwhile arrives when it ends. */
    public void setPartitioned(boolean isPartitioned) {
        partitioned = isPartitioned;
    }

    /** Closes every connection, as a load balancer does with those of a node that fails its health check. */
    public void disconnectClients() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    private boolean acceptConnections() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofPlatform().daemon().start(() -> proxyConnection(client));
            }
        } catch (IOException closed) {
            return false;
        }
    }

    /** Forwards one connection until it ends. Returns false if it broke, which is normal when a test kills a server. */
    private boolean proxyConnection(Socket client) {
        clients.add(client);
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread.ofPlatform().daemon().start(() -> forward(client, server, roundTripDelay));
            return forward(server, client, Duration.ZERO);
        } catch (IOException rejected) {
            return false;
        } finally {
            clients.remove(client);
        }
    }

    private boolean forward(Socket from, Socket to, Duration wait) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                LockSupport.parkNanos(wait.toNanos());
                while (partitioned) {
                    Processes.sleepBetweenPolls();
                }
                to.getOutputStream().write(bytes, 0, count);
            }
            return true;
        } catch (IOException cut) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        partitioned = false;
        listener.close();
    }
}
