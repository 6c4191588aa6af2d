package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.app.support.RawRequest;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import org.apache.catalina.valves.RemoteIpValve;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;

/** What the application sees behind trusted proxies, which are this machine and 10.0.0.1. In the tables, + separates headers. */
class ForwardedHeadersValveTest {

    private static WebServer server;

    @BeforeAll
    static void start() {
        var factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        // As Spring Boot sets it up for server.forward-headers-strategy=native.
        var remoteIp = new RemoteIpValve();
        remoteIp.setHostHeader("X-Forwarded-Host");
        remoteIp.setPortHeader("X-Forwarded-Port");
        remoteIp.setInternalProxies("127\\.0\\.0\\.1|10\\.0\\.0\\.1");
        factory.addEngineValves(remoteIp);
        new ForwardedHeadersValve.Installer().customize(factory);
        server = factory.getWebServer(
                context -> context.addServlet("echo", new Echo()).addMapping("/"));
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop();
        server.destroy();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X-Forwarded-For: 203.0.113.9:51008                                   | 203.0.113.9
            X-Forwarded-For: [2001:db8::1]:51008                                 | 2001:db8:0:0:0:0:0:1
            X-Forwarded-For: [2001:db8::1]                                       | 2001:db8:0:0:0:0:0:1
            X-Forwarded-For: 2001:db8::1:80                                      | 2001:db8:0:0:0:0:1:80
            X-Forwarded-For: 192.0.2.66, 203.0.113.9:51008, 10.0.0.1:443         | 203.0.113.9
            X-Forwarded-For: 192.0.2.66 + X-Forwarded-For: 203.0.113.9:51008     | 203.0.113.9
            Forwarded: for=192.0.2.66, For="[2001:db8::1]:4711";proto=https      | 2001:db8:0:0:0:0:0:1
            Forwarded: for=192.0.2.66 + X-Forwarded-For: 203.0.113.9             | 203.0.113.9
            """)
    void client_ip_is_read_from_forwarded_header_skipping_trusted_proxies(String headers, String sender) {
        assertThat(call(headers)).contains("from " + sender + " to");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X-Forwarded-Proto: https + Host: refunds.example:9443                              | https://refunds.example:9443
            X-Forwarded-Proto: https + Host: refunds.example                                   | https://refunds.example
            X-Forwarded-Proto: https + Host: refunds.example:443                               | https://refunds.example
            X-Forwarded-Proto: https + Host: refunds.example + X-Forwarded-Port: 9443          | https://refunds.example:9443
            X-Forwarded-Proto: https + Host: app:8080 + X-Forwarded-Host: refunds.example      | https://refunds.example
            X-Forwarded-Proto: https + Host: app:8080 + X-Forwarded-Host: refunds.example:9443 | https://refunds.example:9443
            Forwarded: for=203.0.113.9;proto=https + Host: refunds.example:9443                | https://refunds.example:9443
            Forwarded: proto=https, for=203.0.113.9 + Host: refunds.example                    | http://refunds.example
            """)
    void server_url_behind_proxy_matches_url_that_browser_requested(String headers, String origin) {
        assertThat(call(headers + " + Origin: " + origin)).endsWith("to " + origin + "/desk, same origin");
        assertThat(call(headers + " + Origin: https://refunds.example:8443")).endsWith("foreign origin");
    }

    private static String call(String headers) {
        return RawRequest.call("http://127.0.0.1:" + server.getPort(), "GET /desk", headers.split(" \\+ "));
    }

    private static final class Echo extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter()
                    .print("from " + RequestSecurityChecks.remoteIp(request) + " to " + request.getRequestURL()
                            + (RequestSecurityChecks.checkSameOrigin(request) == null
                                    ? ", same origin"
                                    : ", foreign origin"));
        }
    }
}
