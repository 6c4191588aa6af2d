package dev.refundfence.app.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a gRPC server behind mutual TLS. It accepts any client certificate that has not expired, and resumes no sessions. */
public final class MutualTlsProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MutualTlsProxy.class);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final URI target;
    private volatile TestCertificate serverCertificate;
    private volatile String lastClient = "";

    /** {@code target} is {@code host:port}. */
    public MutualTlsProxy(String target, TestCertificate serverCertificate) throws IOException {
        this.target = URI.create("tcp://" + target);
        this.serverCertificate = serverCertificate;
        Thread.ofPlatform().daemon().start(this::acceptUntilClosed);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** The subject of the last certificate that was accepted, such as {@code CN=renewed}. */
    public String lastClient() {
        return lastClient;
    }

    public void setServerCertificate(TestCertificate certificate) {
        serverCertificate = certificate;
    }

    public void closeConnections() throws IOException {
        for (Socket connection : connections) {
            connections.remove(connection);
            connection.close();
        }
    }

    private void acceptUntilClosed() {
        try {
            while (true) {
                Socket connection = listener.accept();
                connections.add(connection);
                Thread.ofPlatform().daemon().start(() -> serve(connection));
            }
        } catch (IOException e) {
            LOG.debug("the proxy has stopped", e);
        }
    }

    private void serve(Socket connection) {
        try (var client = (SSLSocket) newContext().getSocketFactory().createSocket(connection, null, true);
                var server = new Socket(target.getHost(), target.getPort())) {
            client.setNeedClientAuth(true);
            client.setHandshakeApplicationProtocolSelector((socket, offered) -> "h2");
            client.startHandshake();
            lastClient = client.getSession().getPeerPrincipal().getName();
            Thread.ofPlatform().daemon().start(() -> copy(server, client));
            copy(client, server);
        } catch (IOException | GeneralSecurityException e) {
            LOG.info("the proxy has rejected a connection: {}", e.toString());
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.debug("a connection has ended", e);
        }
    }

    private SSLContext newContext() throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(serverCertificate.keyStore(), TestCertificate.PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {new UnexpiredClients()}, null);
        return context;
    }

    private static final class UnexpiredClients implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            chain[0].checkValidity();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("the proxy is no client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        closeConnections();
    }
}
