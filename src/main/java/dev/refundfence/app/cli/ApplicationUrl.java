package dev.refundfence.app.cli;

import java.nio.file.Path;
import java.util.Map;

/** Where the application is, for every command that asks it something. */
final class ApplicationUrl {

    private ApplicationUrl() {}

    /** What {@code REFUNDS_URL} says, else the stack that is up, else the usual address. Without a slash at the end. */
    static String find(Map<String, String> given, Path folder) {
        String url = given.getOrDefault(
                "REFUNDS_URL",
                LocalStack.running(folder).flatMap(LocalStack::applicationUrl).orElse("http://127.0.0.1:8080"));
        if (!url.matches("https?://[^/?#]+/*")) {
            throw new IllegalArgumentException(
                    "REFUNDS_URL must be like http://127.0.0.1:8080, with nothing behind the port, but is " + url);
        }
        return url.replaceFirst("/+$", "");
    }
}
