package dev.refundfence.app.support;

import dev.refundfence.engine.db.ObservedApplication;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Receives every pause point that a refund reaches in an {@link ObservedApplication}, and decides how the thread continues. */
public final class PausePointServer implements AutoCloseable {

    /** A thread that waits at a pause point for the response {@code go} or {@code throw}. */
    public record Arrival(long pid, String refund, String step, String point) {}

    /** Chooses the response to an arrival. It may block, which holds only that one thread. */
    public interface Responder {
        String response(Arrival arrival) throws InterruptedException;
    }

    private final ServerSocket server;
    private volatile Responder responder = arrival -> "go";

    public PausePointServer() {
        try {
            server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::listen);
    }

    public String port() {
        return Integer.toString(server.getLocalPort());
    }

    /** The arguments to {@code java} that run the observed application instead of the packaged one. */
    public static List<String> program() {
        return List.of("-cp", System.getProperty("java.class.path"), ObservedApplication.class.getName());
    }

    public void respondWith(Responder responder) {
        this.responder = responder;
    }

    private void listen() {
        try {
            while (true) {
                Socket application = server.accept();
                Thread.ofVirtual().start(() -> serve(application));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket application) {
        try (application) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(application.getInputStream(), StandardCharsets.UTF_8));
            PrintWriter out = new PrintWriter(application.getOutputStream(), true, StandardCharsets.UTF_8);
            long pid = Long.parseLong(in.readLine());
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] fields = line.split(" ", -1);
                Arrival arrival = new Arrival(pid, fields[1], fields[2], fields[3]);
                Thread.ofVirtual().start(() -> response(out, fields[0], arrival));
            }
        } catch (IOException killed) {
            // Expected: tests kill the application.
        }
    }

    private void response(PrintWriter out, String number, Arrival arrival) {
        try {
            out.println(number + " " + responder.response(arrival));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
