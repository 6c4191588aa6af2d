package dev.refundfence.services;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/** Reads docker-compose.yml, so that a server which we start without Compose has the same image and options. Thread-safe. */
final class ComposeFile {
    private static final Map<String, Map<String, Map<String, Object>>> FILE =
            new Yaml().load(String.join("\n", Folders.readLines(Folders.home().resolve("docker-compose.yml"))));

    private ComposeFile() {}

    /** The service's image, such as {@code mysql:8.4.13@sha256:76f0…}. */
    static String image(String service) {
        return (String) value(service, "image");
    }

    /** The values of an option that the service's command may repeat: {@code --search-attribute} gives {@code RefundBatch=Int}, and more. */
    static List<String> optionValues(String service, String option) {
        return ((List<?>) value(service, "command"))
                .stream()
                        .map(String::valueOf)
                        .filter(word -> word.startsWith(option + "="))
                        .map(word -> word.substring(option.length() + 1))
                        .toList();
    }

    private static Object value(String service, String key) {
        Object value = FILE.getOrDefault("services", Map.of())
                .getOrDefault(service, Map.of())
                .get(key);
        return Objects.requireNonNull(value, "docker-compose.yml has no " + key + " of " + service);
    }
}
