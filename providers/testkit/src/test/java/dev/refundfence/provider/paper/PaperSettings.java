package dev.refundfence.provider.paper;

import java.net.URI;
import java.time.Duration;

/** The toy provider's address and our password. */
record PaperSettings(URI baseUrl, String password, Duration connectTimeout, Duration readTimeout) {

    @Override
    public String toString() {
        return "PaperSettings[baseUrl=" + baseUrl + "]";
    }
}
