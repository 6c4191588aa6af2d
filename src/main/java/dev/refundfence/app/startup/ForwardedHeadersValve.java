package dev.refundfence.app.startup;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.catalina.Valve;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/**
 * Rewrites proxies' headers into the one form that Tomcat's {@code RemoteIpValve} understands. This class does not decide whether to trust
 * them: {@code RemoteIpValve} runs next, and accepts them only from a trusted proxy. Thread-safe.
 */
final class ForwardedHeadersValve extends ValveBase {

    private static final String FOR = "X-Forwarded-For";
    private static final String PROTO = "X-Forwarded-Proto";
    private static final String PORT = "X-Forwarded-Port";

    // 203.0.113.9:51008, as Azure's Application Gateway writes it, [2001:db8::1]:51008, or [2001:db8::1].
    private static final Pattern ADDRESS_AND_PORT = Pattern.compile("([\\d.]+):\\w+|\\[([^]]+)](:\\w+)?");
    private static final Pattern HOST_AND_PORT = Pattern.compile("[^,]+:(\\d{1,5})");

    ForwardedHeadersValve() {
        super(true);
    }

    @Component
    static final class Installer implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

        @Override
        public void customize(TomcatServletWebServerFactory factory) {
            List<Valve> valves = new ArrayList<>(factory.getEngineValves());
            valves.addFirst(new ForwardedHeadersValve());
            factory.setEngineValves(valves);
        }
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // A proxy that writes X-Forwarded-* passes its client's Forwarded header through unchecked, so that header may
        // be forged.
        if (request.getHeader(FOR) == null && request.getHeader(PROTO) == null) {
            translateForwarded(request);
        }
        if (request.getHeader(FOR) != null) {
            set(
                    request,
                    FOR,
                    entries(request, FOR).stream()
                            .map(ForwardedHeadersValve::withoutPort)
                            .collect(Collectors.joining(", ")));
        }
        // Otherwise Tomcat would turn https://refunds.example:9443 into https://refunds.example.
        if (request.getHeader(PROTO) != null && request.getHeader(PORT) == null) {
            String host = Objects.requireNonNullElse(
                    request.getHeader("X-Forwarded-Host"), Objects.toString(request.getHeader("Host"), ""));
            Matcher port = HOST_AND_PORT.matcher(host);
            if (port.matches()) {
                set(request, PORT, port.group(1));
            }
        }
        getNext().invoke(request, response);
    }

    /** RFC 7239. The last entry is that of the nearest proxy. */
    private static void translateForwarded(Request request) {
        List<String> proxies = entries(request, "Forwarded");
        if (proxies.isEmpty()) {
            return;
        }
        set(
                request,
                FOR,
                proxies.stream()
                        .map(proxy -> Objects.requireNonNullElse(parameter(proxy, "for="), "unknown"))
                        .collect(Collectors.joining(", ")));
        String protocol = parameter(proxies.getLast(), "proto=");
        if (protocol != null) {
            set(request, PROTO, protocol);
        }
    }

    private static @Nullable String parameter(String entry, String start) {
        return Stream.of(entry.split(";", -1))
                .map(String::strip)
                .filter(pair -> pair.regionMatches(true, 0, start, 0, start.length()))
                .map(pair -> pair.substring(start.length()).replace("\"", ""))
                .findFirst()
                .orElse(null);
    }

    private static String withoutPort(String address) {
        Matcher parts = ADDRESS_AND_PORT.matcher(address);
        return parts.matches() ? Objects.requireNonNullElse(parts.group(1), parts.group(2)) : address;
    }

    private static List<String> entries(Request request, String header) {
        return Collections.list(request.getHeaders(header)).stream()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(String::strip)
                .toList();
    }

    /** Replaces all lines of the header. */
    private static void set(Request request, String header, String value) {
        request.getCoyoteRequest().getMimeHeaders().setValue(header).setString(value);
    }
}
