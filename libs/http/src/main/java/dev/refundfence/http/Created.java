package dev.refundfence.http;

import java.net.URI;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

public final class Created {

    private Created() {}

    /**
     * A 201 for the current request. Its {@code Location} has no scheme and no host, because a proxy may hide both from us.
     *
     * @param path where to GET the new resource, without the context path, such as {@code /v1/refunds/r-1}; already URL-safe
     */
    public static ResponseEntity.BodyBuilder at(String path) {
        String contextPath =
                ServletUriComponentsBuilder.fromCurrentContextPath().build().getPath();
        return ResponseEntity.created(URI.create(contextPath == null ? path : contextPath + path));
    }
}
