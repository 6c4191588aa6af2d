package dev.refundfence.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;

@Timeout(60)
class SlowClientProtocolTest {
    private static final int NO_LIMIT = -1;
    private static final String HALF_A_BODY = " HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\n1";

    private final List<Socket> sockets = new ArrayList<>();
    private final Semaphore authenticated = new Semaphore(0);
    private final Semaphore writing = new Semaphore(0);
    private final AtomicInteger reading = new AtomicInteger();
    private final AtomicInteger mostReading = new AtomicInteger();
    private WebServer server;

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.stop();
        server.destroy();
    }

    @Test
    void slow_requests_give_way_to_others_but_an_authenticated_upload_continues() throws Exception {
        start(NO_LIMIT, NO_LIMIT);
        Socket upload = send("POST /upload" + HALF_A_BODY);
        authenticated.acquire();
        List<Socket> slow = List.of(
                send("POST /read HTTP/1.1\r\nHost"),
                send("POST /unknown" + HALF_A_BODY),
                send("POST /upload" + HALF_A_BODY + "2POST /read" + HALF_A_BODY));
        sendCrowd();

        assertThat(status(send("POST /read" + HALF_A_BODY + "2"))).isEqualTo("HTTP/1.1 200");

        // A slow request that the server began after the first crowd may have outlasted it.
        sendCrowd();
        for (Socket socket : slow) {
            assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                    .doesNotContain("/read: 2");
        }
        assertThat(mostReading).hasValueBetween(1, SlowClientProtocol.SLOTS);
        upload.getOutputStream().write('2');
        assertThat(status(upload)).isEqualTo("HTTP/1.1 200");
    }

    @Test
    void clients_that_never_read_their_response_give_way_to_others() throws Exception {
        start(NO_LIMIT, NO_LIMIT);
        for (int i = 0; i < SlowClientProtocol.SLOTS; i++) {
            send("GET /read HTTP/1.1\r\nHost: x\r\n\r\n");
        }
        writing.acquire(SlowClientProtocol.SLOTS);

        assertThat(status(send("POST /read" + HALF_A_BODY + "2"))).isEqualTo("HTTP/1.1 200");
    }

    @Test
    void body_that_keeps_trickling_has_a_deadline() throws Exception {
        start(NO_LIMIT, 500);
        Socket socket = send("POST /read HTTP/1.1\r\nHost: x\r\nContent-Length: 200\r\n\r\n");
        socket.setSoTimeout(50);
        String status = "";

        while (status.isEmpty()) {
            try {
                status = status(socket);
            } catch (SocketTimeoutException stillOpen) {
                socket.getOutputStream().write('1');
            }
        }

        assertThat(status).startsWith("HTTP/1.1 4");
    }

    @Test
    void silent_connections_give_way_when_the_server_is_full() throws Exception {
        start(3, NO_LIMIT);
        for (int i = 0; i < 3; i++) {
            send("");
        }

        assertThat(status(send("POST /read" + HALF_A_BODY + "2"))).isEqualTo("HTTP/1.1 200");
    }

    private void start(int maxConnections, int timeoutMillis) {
        var factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        factory.addConnectorCustomizers(connector -> {
            connector.getProtocolHandler().setExecutor(new VirtualThreadExecutor("test"));
            connector.setProperty("maxConnections", "" + maxConnections);
            connector.setProperty("connectionTimeout", "" + timeoutMillis);
            connector.setProperty("acceptCount", "1000");
            connector.setProperty("socket.txBufSize", "8192");
        });
        new SlowClientProtocol.Installer().customize(factory);
        server = factory.getWebServer(
                context -> context.addServlet("reader", new Reader()).addMapping("/read", "/upload"));
        server.start();
    }

    private void sendCrowd() throws IOException {
        for (int i = 0; i < 2 * SlowClientProtocol.SLOTS; i++) {
            send("POST /read" + HALF_A_BODY);
        }
    }

    private Socket send(String text) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        sockets.add(socket);
        // Only ends a test that has failed.
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1))
                .readLine()
                .strip();
    }

    @SuppressWarnings("serial") // Never serialized.
    private final class Reader extends HttpServlet {

        /** The response never ends. */
        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            writing.release();
            byte[] chunk = new byte[8192];
            while (true) {
                response.getOutputStream().write(chunk);
            }
        }

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            if (request.getServletPath().equals("/upload")) {
                SlowClientProtocol.markAuthenticated(request);
                authenticated.release();
                request.getInputStream().readAllBytes();
                return;
            }
            mostReading.accumulateAndGet(reading.incrementAndGet(), Math::max);
            try {
                response.getWriter().print("/read: " + request.getInputStream().readAllBytes().length);
            } catch (IOException cut) {
                response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            } finally {
                reading.decrementAndGet();
            }
        }
    }
}
