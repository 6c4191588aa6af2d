package dev.refundfence.services;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

/**
 * A fake for the ledger and the application. It is ready at once, and prints its environment, its arguments and when it is
 * stopped.
 */
public final class FakeService {
    private FakeService() {}

    public static void main(String[] arguments) throws IOException {
        if ("tools".equals(System.getProperty("jarmode"))) {
            unpack(Path.of(System.getProperty("java.class.path")), Path.of(arguments[arguments.length - 1]));
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("stopped at " + System.nanoTime())));
        System.getenv().forEach((name, value) -> System.out.println(name + "=" + value));
        System.out.println("arguments " + String.join(" ", arguments));
        int port = Integer.parseInt(System.getenv("MANAGEMENT_SERVER_PORT"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/actuator/health/readiness", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    /** Imitates Spring Boot's {@code extract} tool. */
    private static void unpack(Path jar, Path folder) throws IOException {
        Files.copy(jar, Files.createDirectories(folder).resolve(jar.getFileName()));
    }

    /** Puts this class into executable jars where a stack expects its own. */
    static void packInto(Path home) throws IOException, URISyntaxException {
        pack(home.resolve("src/target/refunds-exec.jar"));
        pack(home.resolve("ledger/target/ledger-exec.jar"));
        pack(home.resolve("dev/ledger-faults/target/ledger-faults.jar"));
    }

    private static void pack(Path jar) throws IOException, URISyntaxException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, FakeService.class.getName());
        String entry = FakeService.class.getName().replace('.', '/') + ".class";
        Path classes = Path.of(FakeService.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Files.createDirectories(jar.getParent());
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file, manifest)) {
            out.putNextEntry(new ZipEntry(entry));
            out.write(Files.readAllBytes(classes.resolve(entry)));
            out.closeEntry();
        }
    }
}
