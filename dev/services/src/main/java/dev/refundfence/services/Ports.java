package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Free and busy ports on the loopback address. */
public final class Ports {
    // This range lies below the one from which the system picks ports for outgoing connections (on Linux, from 32768),
    // so none of those can take a port that we have handed out.
    private static final int RANGE_START = 20_000;
    private static final int RANGE_END = 32_768;
    private static final int MAX_TRIES = 100;

    /**
     * The UDP sockets that reserve the ports which this JVM has handed out. Our other JVMs skip a number whose UDP port
     * is taken, while the TCP port stays free for the service.
     */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private Ports() {}

    /**
     * A free port that stays free while its service starts or restarts, unless a program asks for this very number. Thread-safe.
     *
     * @throws UncheckedIOException if none is found
     */
    public static synchronized int reserveFree() {
        for (int tries = 1; ; tries++) {
            int port = ThreadLocalRandom.current().nextInt(RANGE_START, RANGE_END);
            try {
                RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (IOException taken) {
                if (tries == MAX_TRIES) {
                    throw new UncheckedIOException("no free port on the loopback address", taken);
                }
            }
        }
    }

    static int reserveFreeIfZero(int port) {
        return port == 0 ? reserveFree() : port;
    }

    public static boolean isBusy(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            return true;
        } catch (IOException rejected) {
            return false;
        }
    }
}
