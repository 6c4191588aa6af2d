package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.support.Http;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Elements;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.HtmlUtils;

/**
 * A session at the desk, whose cookies and headers a test may read and change. Thread-safe.
 *
 * <p>{@link #open} and {@link Page#send} act like a browser: they follow redirects, and send the hidden fields of the page that was
 * read. {@link #get} and {@link #post} send one request and return its response.
 */
public final class DeskClient {

    static final String FORM = "application/x-www-form-urlencoded";
    private static final int MAX_REDIRECTS = 5;

    public final Map<String, String> cookies = new ConcurrentHashMap<>();
    public final Map<String, String> headers = new ConcurrentHashMap<>(Map.of("Accept-Language", "en"));
    private final String address;

    /** {@code location}: empty unless it is a redirect. {@code body}: with HTML's entities resolved. */
    public record Response(int status, String location, String body) {}

    /** Not logged in. */
    public DeskClient(String address) {
        this.address = address;
    }

    /** Not logged in. */
    public DeskClient(DeskFixture desk) {
        this(desk.address);
    }

    /** Logged in as an operator of {@link DeskFixture}. */
    DeskClient(String address, String operator) {
        this(address);
        logIn(operator);
    }

    public static DeskClient of(Stack stack, Operator operator) {
        return new DeskClient(stack.applicationUrl()).logIn(operator.name(), operator.secret());
    }

    /** {@code languages}: as the header Accept-Language has them. */
    DeskClient speaking(String languages) {
        headers.put("Accept-Language", languages);
        return this;
    }

    /** Logs in as an operator of {@link DeskFixture}. */
    public DeskClient logIn(String operator) {
        return logIn(operator, DeskFixture.SECRET);
    }

    public DeskClient logIn(String operator, String password) {
        open("/desk/login").send("/desk/login", "name", operator, "password", password);
        return this;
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
            return follow(exchange(request(action).header("Content-Type", FORM).POST(BodyPublishers.ofString(body))));
        }

        /** As {@link #send}, with evidence and a reason. */
        public Page decide(String action, String resolution, String... more) {
            Stream<String> fields = Stream.of("resolution", resolution, "evidence", "ticket 7", "reason", "checked");
            return send(action, Stream.concat(fields, Stream.of(more)).toArray(String[]::new));
        }
    }

    public Page open(String path) {
        return follow(exchange(request(path)));
    }

    public Response get(String path) {
        return send("GET", path, "text/plain", "");
    }

    /** Sends a form with a valid CSRF token. */
    public Response post(String path, String form) {
        return send("POST", path, FORM, form + "&_csrf=" + csrfToken());
    }

    /** Sends only the file, so the other fields must be in the path's query. */
    public Response upload(String path, String file) {
        return send(
                "POST",
                path,
                "multipart/form-data; boundary=b",
                "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\n\r\n" + file
                        + "\r\n--b--\r\n");
    }

    public String csrfToken() {
        return Jsoup.parse(get("/desk/login").body())
                .expectFirst("input[name=_csrf]")
                .val();
    }

    Response send(String method, String path, String type, String body) {
        HttpResponse<String> response =
                exchange(request(path).header("Content-Type", type).method(method, BodyPublishers.ofString(body)));
        return new Response(
                response.statusCode(),
                response.headers().firstValue("Location").orElse("").replace(address, ""),
                HtmlUtils.htmlUnescape(response.body()));
    }

    HttpResponse<String> download(String path) {
        return exchange(request(path));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path));
    }

    private Page follow(HttpResponse<String> first) {
        HttpResponse<String> response = first;
        for (int redirects = 0; response.statusCode() / 100 == 3 && redirects < MAX_REDIRECTS; redirects++) {
            String location = response.headers().firstValue("Location").orElseThrow();
            response = exchange(HttpRequest.newBuilder(response.uri().resolve(location)));
        }
        assertThat(response.statusCode()).as("%s", response.uri()).isLessThan(500);
        // A template that fails late has sent its status already.
        assertThat(response.body().strip())
                .as("%s", response.uri())
                .endsWith("</html>")
                .doesNotContain("??");
        return new Page(response.body());
    }

    private HttpResponse<String> exchange(HttpRequest.Builder request) {
        request.header(
                "Cookie", cookies.entrySet().stream().map(String::valueOf).collect(Collectors.joining("; ")));
        headers.forEach(request::header);
        HttpResponse<String> response = Http.exchange(request);
        for (String header : response.headers().allValues("Set-Cookie")) {
            String[] cookie = header.split(";", 2)[0].split("=", 2);
            cookies.compute(cookie[0], (_, _) -> cookie[1].isEmpty() ? null : cookie[1]);
        }
        return response;
    }
}
