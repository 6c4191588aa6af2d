package dev.refundfence.ledger.fault;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Lets a request close its connection without a response, like a proxy that crashes. */
@Component
@Profile({"dev", "test"})
class CuttableConnections implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

    /** The request attribute with the {@link Runnable} that closes the connection. */
    static final String CUT_CONNECTION_ATTRIBUTE = CuttableConnections.class.getName() + ".cut";

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        factory.addEngineValves(new CuttingValve());
    }

    private static final class CuttingValve extends ValveBase {

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            request.setAttribute(CUT_CONNECTION_ATTRIBUTE, (Runnable) () -> cut(response));
            getNext().invoke(request, response);
        }

        /** Suspends the response first, which discards anything written to it later, so the connection closes before any byte is sent. */
        private static void cut(Response response) {
            response.setSuspended(true);
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, null);
        }
    }
}
