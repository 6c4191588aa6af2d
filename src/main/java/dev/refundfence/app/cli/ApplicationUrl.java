package dev.refundfence.app.cli;

import java.nio.file.Path;
import java.util.Map;

/** Finds the application's address. */
final class ApplicationUrl {

    private ApplicationUrl() {}

    /** Returns {@code REFUNDS_URL}, else the running stack's address, else the default; without a trailing slash. */
    static String find(Map<String, String> environment, Path folder) {
        String url = environment.getOrDefault(
                "REFUNDS_URL",
                LocalStack.running(folder).flatMap(LocalStack::applicationUrl).orElse("http://127.0.0.1:8080"));
        if (!url.matches("https?://[^/?#]+/*")) {
            throw new IllegalArgumentException(
                    "REFUNDS_URL must be like http://127.0.0.1:8080, with nothing behind the port, but is " + url);
        }
        return url.replaceFirst("/+$", "");
    }
}
