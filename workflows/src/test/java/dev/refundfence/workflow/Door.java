package dev.refundfence.workflow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

/** A port of this machine behind which a server is that was ready before anybody could ask it. */
final class Door implements AutoCloseable {

    private final ServerSocket door;
    private final URI behind;

    private Door(ServerSocket door, URI behind) {
        this.door = door;
        this.behind = behind;
    }

    /** {@code server}: host and port. */
    static Door open(int port, String server) throws IOException {
        ServerSocket socket = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Door door = new Door(socket, URI.create("tcp://" + server));
        Thread.startVirtualThread(door::letIn);
        return door;
    }

    private void letIn() {
        try {
            while (true) {
                Socket caller = door.accept();
                Socket server = new Socket(behind.getHost(), behind.getPort());
                Thread.startVirtualThread(() -> carry(caller, server));
                Thread.startVirtualThread(() -> carry(server, caller));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void carry(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // One of the two has gone, and so does the other.
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
