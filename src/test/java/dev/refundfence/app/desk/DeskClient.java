package dev.refundfence.app.desk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.page.CurrentUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Elements;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** An operator's session at the desk. Like a browser, it sends the hidden fields of the page that was read. */
public final class DeskClient {

    private final HttpClient http = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final String address;

    private String languages = "en";

    DeskClient(String address, String operator) {
        this(address, operator, "en");
    }

    /** {@code languages}: as the header Accept-Language has them. */
    DeskClient(String address, String operator, String languages) {
        this(address);
        this.languages = languages;
        open("/desk/login").send("/desk/login", "name", operator, "password", DeskFixture.SECRET);
    }

    private DeskClient(String address) {
        this.address = address;
    }

    /** Logged in with that password, in English. */
    public static DeskClient logIn(String address, String operator, String password) {
        DeskClient client = new DeskClient(address);
        client.open("/desk/login").send("/desk/login", "name", operator, "password", password);
        return client;
    }

    /** Not logged in. */
    static DeskClient stranger(String address, String languages) {
        DeskClient client = new DeskClient(address);
        client.languages = languages;
        return client;
    }

    /** A page as it was when it was read. */
    public final class Page {

        private final Document html;

        private Page(String html) {
            this.html = Jsoup.parse(html);
        }

        /** All text, with a blank in place of each tag. */
        public String text() {
            return html.nodeStream(TextNode.class)
                    .map(TextNode::getWholeText)
                    .collect(Collectors.joining(" ", " ", " "))
                    .replaceAll("\\s+", " ");
        }

        /** The elements that match this CSS selector. */
        public Elements select(String selector) {
            return html.select(selector);
        }

        /** The value of the first field whose value begins so. */
        public String valueStartingWith(String start) {
            return html.getElementsByAttributeValueStarting("value", start)
                    .getFirst()
                    .val();
        }

        public List<String> offered() {
            return select("input[type=radio]").eachAttr("value");
        }

        /** Sends the form of this action, even if the page has none. {@code typed}: names and values in turn; a name may repeat. */
        public Page send(String action, String... typed) {
            MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();
            fields.set("_csrf", html.expectFirst("input[name=_csrf]").val());
            html.getElementsByAttributeValue("action", action)
                    .select("input[type=hidden]")
                    .forEach(field -> fields.set(field.attr("name"), field.val()));
            MultiValueMap<String, String> entered = new LinkedMultiValueMap<>();
            for (int i = 0; i < typed.length; i += 2) {
                entered.add(typed[i], typed[i + 1]);
            }
            fields.putAll(entered);
            String body = fields.entrySet().stream()
                    .flatMap(field ->
                            field.getValue().stream().map(value -> field.getKey() + "=" + CurrentUser.encode(value)))
                    .collect(Collectors.joining("&"));
            return call(HttpRequest.newBuilder(URI.create(address + action))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(body)));
        }

        /** As {@link #send}, with evidence and a reason. */
        public Page decide(String action, String resolution, String... more) {
            Stream<String> fields = Stream.of("resolution", resolution, "evidence", "ticket 7", "reason", "checked");
            return send(action, Stream.concat(fields, Stream.of(more)).toArray(String[]::new));
        }
    }

    public Page open(String path) {
        return call(HttpRequest.newBuilder(URI.create(address + path)));
    }

    HttpResponse<String> download(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(address + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private Page call(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(
                    request.header("Accept-Language", languages).build(), HttpResponse.BodyHandlers.ofString(UTF_8));
            assertThat(response.statusCode()).as("%s", response.uri()).isLessThan(500);
            // A template that fails late has sent its status already.
            assertThat(response.body().strip())
                    .as("%s", response.uri())
                    .endsWith("</html>")
                    .doesNotContain("??");
            return new Page(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
