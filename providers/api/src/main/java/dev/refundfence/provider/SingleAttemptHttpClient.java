package dev.refundfence.provider;

import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoResponse;
import dev.refundfence.provider.HttpResult.Replied;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 client for calls that move money. It sends each request at most once, follows no redirects, and reports whether the
 * request may have been sent. Thread-safe; it never throws for a network failure.
 */
public final class SingleAttemptHttpClient {

    /** Far larger than any response about one refund. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private final HttpClient client;
    private final Duration connectTimeout;
    private final Duration readTimeout;
    private final int maxBodyBytes;
    private final Runnable onRequest;
    private final Consumer<Replied> onResponse;

    /** Adapters get an instance from {@link ProviderSettings#newHttpClient}. */
    SingleAttemptHttpClient(
            Duration connectTimeout,
            Duration readTimeout,
            int maxBodyBytes,
            Runnable onRequest,
            Consumer<Replied> onResponse) {
        this.onRequest = onRequest;
        this.onResponse = onResponse;
        this.connectTimeout = connectTimeout;
        this.readTimeout = readTimeout;
        this.maxBodyBytes = maxBodyBytes;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout)
                .build();
    }

    /**
     * Sends the request and waits for the whole response.
     *
     * @param request address and headers; method and body are set here
     * @param body what is sent; empty for none
     */
    public HttpResult exchange(HttpRequest.Builder request, String method, byte[] body) {
        onRequest.run();
        SendOnceBody onceBody = new SendOnceBody(body);
        CompletableFuture<HttpResponse<byte[]>> pending = client.sendAsync(
                request.copy().method(method, onceBody).build(), about -> new BoundedBody(maxBodyBytes));
        try {
            CompletableFuture.anyOf(pending, onceBody.sending()).get(connectTimeout.toNanos(), TimeUnit.NANOSECONDS);
            HttpResponse<byte[]> response = pending.get(readTimeout.toNanos(), TimeUnit.NANOSECONDS);
            String text = new String(response.body(), StandardCharsets.UTF_8);
            Map<String, String> headers = new HashMap<>();
            response.headers()
                    .map()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
            var replied = new Replied(response.statusCode(), headers, text);
            onResponse.accept(replied);
            return replied;
        } catch (TimeoutException late) {
            return abort(pending, onceBody, "connect_timeout", "read_timeout");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return abort(pending, onceBody, "interrupted", "interrupted");
        } catch (ExecutionException | CancellationException broken) {
            return abort(pending, onceBody, codeBeforeSending(broken.getCause()), codeAfterSending(broken.getCause()));
        }
    }

    /** Cancels the exchange. Returns {@link NeverSent} if {@code onceBody} could still prevent the sending, and else {@link NoResponse}. */
    private static HttpResult abort(
            CompletableFuture<?> pending, SendOnceBody onceBody, String codeIfUnsent, String codeIfSent) {
        boolean nothingSent = onceBody.tryToPreventSending();
        pending.cancel(true);
        return nothingSent ? new NeverSent(codeIfUnsent) : new NoResponse(codeIfSent);
    }

    private static String codeBeforeSending(@Nullable Throwable failure) {
        if (failure instanceof HttpConnectTimeoutException) {
            return "connect_timeout";
        }
        return failure instanceof ConnectException ? "connect_refused" : "connect_failed";
    }

    private static String codeAfterSending(@Nullable Throwable failure) {
        return failure instanceof BoundedBody.TooLarge ? "body_too_large" : "connection_lost";
    }

    /**
     * A request body that lets its request be sent at most once.
     *
     * <p>The JDK's client repeats a GET when the connection closes without a response, and that can be disabled only for the whole
     * process. But in every attempt it calls {@link #contentLength} after connecting and before writing the first header byte. That
     * method succeeds only once, so a second attempt, or one that was given up, fails before it writes anything.
     */
    private static final class SendOnceBody implements BodyPublisher {

        private enum State {
            NOT_YET_SENT,
            SENT,
            GIVEN_UP
        }

        private final BodyPublisher body;
        private final AtomicReference<State> state = new AtomicReference<>(State.NOT_YET_SENT);
        private final CompletableFuture<Void> sending = new CompletableFuture<>();

        SendOnceBody(byte[] content) {
            this.body = content.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(content);
        }

        /** Completes just before the first byte is written. */
        CompletableFuture<Void> sending() {
            return sending;
        }

        /** Prevents the request from being sent. Returns false if it is too late, because sending has begun. */
        boolean tryToPreventSending() {
            return state.compareAndSet(State.NOT_YET_SENT, State.GIVEN_UP);
        }

        @Override
        public long contentLength() {
            if (!state.compareAndSet(State.NOT_YET_SENT, State.SENT)) {
                throw new IllegalStateException("this request is " + state.get() + ": it must not be sent (again)");
            }
            sending.complete(null);
            return body.contentLength();
        }

        @Override
        public void subscribe(Subscriber<? super ByteBuffer> subscriber) {
            body.subscribe(subscriber);
        }
    }

    /** Reads a response's body, and aborts the exchange if the body exceeds a size limit. */
    private static final class BoundedBody implements BodySubscriber<byte[]> {

        static final class TooLarge extends IOException {

            private static final long serialVersionUID = 1L;

            TooLarge(int maxBytes) {
                super("the response body is larger than " + maxBytes + " bytes");
            }
        }

        private final int maxBytes;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final CompletableFuture<byte[]> completeBody = new CompletableFuture<>();
        private @Nullable Subscription subscription;

        BoundedBody(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public CompletionStage<byte[]> getBody() {
            return completeBody;
        }

        @Override
        public void onSubscribe(Subscription given) {
            subscription = given;
            given.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            for (ByteBuffer buffer : buffers) {
                if (completeBody.isDone()) {
                    return;
                }
                if (bytes.size() + buffer.remaining() > maxBytes) {
                    abortAsTooLarge();
                    return;
                }
                byte[] next = new byte[buffer.remaining()];
                buffer.get(next);
                bytes.writeBytes(next);
            }
        }

        @Override
        public void onError(Throwable failure) {
            completeBody.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            completeBody.complete(bytes.toByteArray());
        }

        private void abortAsTooLarge() {
            completeBody.completeExceptionally(new TooLarge(maxBytes));
            if (subscription != null) {
                subscription.cancel();
            }
        }
    }
}
