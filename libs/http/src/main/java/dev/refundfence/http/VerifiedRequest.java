package dev.refundfence.http;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.security.Principal;

/** An authenticated caller's request, whose body comes from memory, because the check of its signature has read it. Not thread-safe. */
final class VerifiedRequest extends HttpServletRequestWrapper {

    private final String caller;
    private final ServletInputStream body;

    VerifiedRequest(HttpServletRequest request, String caller, byte[] body) {
        super(request);
        this.caller = caller;
        this.body = new CachedBody(body);
    }

    @Override
    public Principal getUserPrincipal() {
        return () -> caller;
    }

    @Override
    public String getRemoteUser() {
        return caller;
    }

    @Override
    public ServletInputStream getInputStream() {
        return body;
    }

    @Override
    public BufferedReader getReader() {
        return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    }

    private static final class CachedBody extends ServletInputStream {

        private final ByteArrayInputStream bytes;

        CachedBody(byte[] body) {
            bytes = new ByteArrayInputStream(body);
        }

        @Override
        public int read() {
            return bytes.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return length == 0 ? 0 : bytes.read(into, offset, length);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new IllegalStateException("the body is in memory, so read it directly");
        }
    }
}
