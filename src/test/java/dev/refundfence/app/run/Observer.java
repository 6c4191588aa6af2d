package dev.refundfence.app.run;

import dev.refundfence.store.database.ObservedApplication;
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

/** Hears of every pause point that a refund reaches in an {@link ObservedApplication}, and says how it goes on. */
final class Observer implements AutoCloseable {

    /** A thread that stands at a pause point, until it is told {@code go} or {@code throw}. */
    record Arrival(long pid, String refund, String step, String point) {}

    /** What an arrival is told. It may take its time: only the one thread waits. */
    interface Judge {
        String verdict(Arrival arrival) throws InterruptedException;
    }

    private final ServerSocket door;
    private volatile Judge judge = arrival -> "go";

    Observer() {
        try {
            door = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::listen);
    }

    String port() {
        return Integer.toString(door.getLocalPort());
    }

    /** What java is told to run in the place of the packaged application. */
    static List<String> program() {
        return List.of("-cp", System.getProperty("java.class.path"), ObservedApplication.class.getName());
    }

    void judge(Judge judge) {
        this.judge = judge;
    }

    private void listen() {
        try {
            while (true) {
                Socket application = door.accept();
                Thread.ofVirtual().start(() -> hear(application));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void hear(Socket application) {
        try (application) {
            BufferedReader said =
                    new BufferedReader(new InputStreamReader(application.getInputStream(), StandardCharsets.UTF_8));
            PrintWriter answers = new PrintWriter(application.getOutputStream(), true, StandardCharsets.UTF_8);
            long pid = Long.parseLong(said.readLine());
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                String[] words = line.split(" ", -1);
                Arrival arrival = new Arrival(pid, words[1], words[2], words[3]);
                Thread.ofVirtual().start(() -> answer(answers, words[0], arrival));
            }
        } catch (IOException killed) {
            // As the test wants it.
        }
    }

    private void answer(PrintWriter answers, String number, Arrival arrival) {
        try {
            answers.println(number + " " + judge.verdict(arrival));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
