package dev.refundfence.http;

import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.AbstractGenericHttpMessageConverter;

/**
 * Reads every {@code @RequestBody} with {@link StrictJson}, up to {@link RequestReader#MAX_BODY_BYTES}. It claims all media types and
 * rejects those that are not JSON, so that no body falls through to Spring's lenient converter. Thread-safe.
 */
final class StrictJsonConverter extends AbstractGenericHttpMessageConverter<Object> {

    StrictJsonConverter() {
        super(MediaType.APPLICATION_JSON);
    }

    @Override
    protected boolean canRead(@Nullable MediaType type) {
        return true;
    }

    @Override
    protected boolean canWrite(@Nullable MediaType type) {
        return false;
    }

    @Override
    public Object read(Type type, @Nullable Class<?> controller, HttpInputMessage request) throws IOException {
        HttpHeaders headers = request.getHeaders();
        byte[] body = RequestReader.readBytes(
                request.getBody(), headers.getContentLength(), RequestReader.MAX_BODY_BYTES, () -> {});
        RequestReader.requireJson(headers.getFirst(HttpHeaders.CONTENT_TYPE));
        return StrictJson.readAs(body, type);
    }

    @Override
    protected Object readInternal(Class<?> type, HttpInputMessage request) throws IOException {
        return read(type, null, request);
    }

    @Override
    protected void writeInternal(Object body, @Nullable Type type, HttpOutputMessage response) {
        throw new UnsupportedOperationException("this converter only reads");
    }
}
