package dev.refundfence.provider.recordings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Reads the files that {@code .ci/fetch-recordings} has put into the folder {@code -Drecordings}. Paths begin with {@code OWNER/REPOSITORY}. */
final class Recordings {

    /** Also reads the literals in JavaScript and Java, in which some repositories keep their recordings. */
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    /**
     * A recorded request and its response.
     *
     * @param call the method and the path, such as {@code POST /v1/refunds}
     * @param seller the request's header {@code Stripe-Account}, or empty
     */
    record Exchange(String call, String seller, String request, int status, JsonNode response) {}

    private Recordings() {}

    /** The folder's files, at any depth, whose names match. Fails if there is none. */
    static List<Path> files(String folder, String namePattern) throws IOException {
        try (Stream<Path> all = Files.walk(path(folder))) {
            List<Path> files = all.filter(file -> file.getFileName().toString().matches(namePattern))
                    .sorted()
                    .toList();
            assertThat(files).as("the files %s in %s", namePattern, folder).isNotEmpty();
            return files;
        }
    }

    static String text(String file) throws IOException {
        return Files.readString(path(file));
    }

    /** The first value of the text; whatever follows it is ignored. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    /** The string or object that follows the first {@code marker} in source code. */
    static JsonNode literalAfter(String marker, String source) {
        assertThat(source.contains(marker)).as("the recording has %s", marker).isTrue();
        String rest = source.substring(source.indexOf(marker) + marker.length());
        return json(rest.replaceAll("\" \\+\\s+\"", ""));
    }

    /** The exchanges with one host in a cassette of Ruby's VCR, in their order. Those without a response in JSON are left out. */
    static List<Exchange> cassette(Path file, String host) throws IOException {
        String text = new String(Files.readAllBytes(file), UTF_8);
        if (!text.contains(host)) {
            return List.of();
        }
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        Object cassette = new Yaml(new SafeConstructor(options)).load(text.replace(" !binary ", " !!binary "));
        return JSON.<JsonNode>valueToTree(cassette)
                .path("http_interactions")
                .valueStream()
                .filter(each -> each.at("/request/uri").asText().startsWith(host))
                .filter(each -> each.at("/response/body/string").asText().startsWith("{"))
                .map(each -> new Exchange(
                        each.at("/request/method").asText().toUpperCase(Locale.ROOT) + " "
                                + each.at("/request/uri")
                                        .asText()
                                        .replace(host, "")
                                        .replaceFirst("\\?.*", ""),
                        each.at("/request/headers/Stripe-Account/0").asText(),
                        each.at("/request/body/string").asText(),
                        each.at("/response/status/code").asInt(),
                        json(each.at("/response/body/string").asText())))
                .toList();
    }

    private static Path path(String name) {
        return Path.of(System.getProperty("recordings"), name);
    }
}
