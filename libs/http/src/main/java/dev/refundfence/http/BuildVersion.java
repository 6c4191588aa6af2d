package dev.refundfence.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version in Spring Boot's build info. Unlike the bean {@code BuildProperties}, it needs no application context. */
public final class BuildVersion {

    private BuildVersion() {}

    /** The pom's version; {@code unknown} if Maven has not built the classes. */
    public static String get() {
        Properties build = new Properties();
        try (InputStream file = BuildVersion.class.getResourceAsStream("/META-INF/build-info.properties")) {
            if (file != null) {
                build.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("build.version", "unknown");
    }
}
