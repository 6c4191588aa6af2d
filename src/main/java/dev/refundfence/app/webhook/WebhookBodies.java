package dev.refundfence.app.webhook;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.SlowClientProtocol;
import dev.refundfence.provider.WebhookReader;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ContinueResponseTiming;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/**
 * Reads a webhook's body before Spring sees the request. Anybody can reach this path, and {@link SlowClientProtocol} may cut hundreds of
 * slow requests a second. Each must therefore end without the cost of our filters, an error page and a warning in the log.
 */
@Component
final class WebhookBodies implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookBodies.class);

    // Holds the body, or the exception that says why it is too large.
    private static final String ATTRIBUTE = WebhookBodies.class.getName();

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        factory.addEngineValves(new ReadingValve());
    }

    /** The webhook's raw body. Throws a {@link ProblemException} if it is too large. */
    static byte[] of(HttpServletRequest request) {
        return switch (request.getAttribute(ATTRIBUTE)) {
            case byte[] body -> body;
            case ProblemException tooLarge -> throw tooLarge;
            // The valve does not recognize the path if spring.mvc.servlet.path is set.
            case null, default -> read(request);
        };
    }

    private static byte[] read(HttpServletRequest request) {
        return RequestReader.readBytes(request, WebhookReader.MAX_BODY_BYTES, () -> {
            if (!SlowClientProtocol.tryReserveLargeBody(request)) {
                throw new ProblemException(
                        WebhookController.WebhookProblem.SIGNATURE_UNVERIFIABLE,
                        "too many large webhooks are arriving; retry the webhook later");
            }
        });
    }

    private static final class ReadingValve extends ValveBase {

        ReadingValve() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            if (isWebhook(request)) {
                try {
                    response.sendAcknowledgement(ContinueResponseTiming.ALWAYS);
                    request.setAttribute(ATTRIBUTE, read(request));
                } catch (ProblemException rejected) {
                    if (!rejected.code().equals(RequestProblem.BODY_TOO_LARGE.word())) {
                        LOG.debug("A webhook was not read: {}", rejected.getMessage());
                        response.setStatus(rejected.status());
                        return;
                    }
                    request.setAttribute(ATTRIBUTE, rejected);
                }
            }
            getNext().invoke(request, response);
        }

        private static boolean isWebhook(Request request) {
            // Null if Tomcat has already rejected the request.
            String path = request.getServletPath();
            return path != null && path.startsWith("/webhooks/");
        }
    }
}
