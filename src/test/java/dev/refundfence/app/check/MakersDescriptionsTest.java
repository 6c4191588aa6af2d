package dev.refundfence.app.check;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.Request;
import dev.refundfence.fake.Response;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the adapters' requests and the fakes' responses against the API specifications and samples that the providers publish. Those files
 * are not in this repository. Copy them from GitHub into these subfolders of one folder, each with the extension {@code .json}, and pass
 * {@code -Dproviders.specs=FOLDER}:
 *
 * <ul>
 *   <li>{@code adyen}: checkout-v72 and webhooks-v1 are CheckoutService-v72.json and Webhooks-v1.json in Adyen/adyen-openapi. hmac-vectors
 *       is a list of {@code hmacKey} and {@code item}, taken from {@code UtilTest} in Adyen's Java and Python libraries.
 *   <li>{@code paypal}: payments-v2, orders-v2, disputes-v1 and webhooks-v1, from the folder openapi in
 *       paypal/paypal-rest-api-specifications.
 *   <li>{@code mollie}: refund, refund-list, payment, chargeback, chargeback-list, unprocessable-entity, webhook-event and event-blueprint,
 *       from src/Fake in mollie/mollie-api-php.
 * </ul>
 */
@Tag("long")
@Tag("providers")
@EnabledIfSystemProperty(named = "providers.specs", matches = ".+", disabledReason = "-Dproviders.specs is not set")
class MakersDescriptionsTest {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Money TEN = new Money(1_000, "EUR");

    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Set<String> validated = new ConcurrentSkipListSet<>();
    private final Set<String> undescribed = new ConcurrentSkipListSet<>();

    @Test
    void adyen_messages_match_published_specification() throws IOException {
        JsonNode webhooks = file("adyen/webhooks-v1.json");
        try (FakeProvider adyen = FakeProvider.start("adyen")) {
            exercise("adyen", adyen, List.of(file("adyen/checkout-v72.json")));
            for (String status : List.of("REFUNDED_REVERSED", "POSTPONED_REFUND", FakeAdyen.DECLINED)) {
                adyen.setStatusOfAllRefunds(adyen.paymentId(1), status);
            }
            Stream.of("CHARGEBACK", "CHARGEBACK_REVERSED", "SECOND_CHARGEBACK")
                    .forEach(status -> adyen.dispute(adyen.paymentId(1), status));
            for (String event : adyen.events()) {
                String code = JSON.readTree(event).findValue("eventCode").asString();
                validate(
                        "event " + code,
                        webhooks,
                        content(webhooks.findValue("/" + code).at("/post/requestBody")),
                        event);
            }
        }
        // Adyen signs every item, but its description of this one event allows no signature.
        assertThat(faults.removeIf(
                        fault -> fault.matches("event POSTPONED_REFUND: .*'hmacSignature' is not defined.*")))
                .isTrue();
        report(10);
    }

    @Test
    void adyen_sample_webhooks_verify_and_parse() throws IOException {
        try (var adyen = new FakeAdyen()) {
            for (JsonNode vector : file("adyen/hmac-vectors.json")) {
                Map<String, String> settings = new HashMap<>(adyen.settings());
                settings.put("webhook-secrets", vector.path("hmacKey").asString());
                var account = new TestAccount(InstalledProviders.types().get("adyen"), adyen.address(), settings);
                String body = "{\"notificationItems\":[{\"NotificationRequestItem\":" + vector.path("item") + "}]}";

                assertThat(account.readWebhook(adyen.signedWebhook(body).headers(), body))
                        .containsExactly(new Ignored());
                assertThat(account.readWebhook(
                                adyen.signedWebhook(body).headers(), body.replace("\"true\"", "\"false\"")))
                        .doesNotContain(new Ignored());
            }
            List<String> kept = new ArrayList<>();
            // The file also has notices about changed bank accounts, which use a different format.
            JsonNode examples = file("adyen/webhooks-v1.json").at("/components/examples");
            for (JsonNode sample : examples.findValues("NotificationRequestItem")) {
                ObjectNode item = (ObjectNode) sample;
                if (hearSignedAnew(adyen, item) instanceof Authentic(ProviderEvent event) && event.refund() == null) {
                    kept.add(item.path("eventCode").asString());
                }
            }
            // A copy of the file may leave out the events about payouts.
            boolean hasPayouts = examples.findValuesAsString("eventCode").contains("PAIDOUT_REVERSED");
            assertThat(kept.remove("PAIDOUT_REVERSED")).isEqualTo(hasPayouts);
            assertThat(kept).containsExactly("VOID_PENDING_REFUND");
        }
    }

    /** The samples' signatures are placeholders. */
    private static WebhookMessage hearSignedAnew(FakeAdyen adyen, ObjectNode item) {
        item.put("merchantAccountCode", "ShopECOM");
        String[] fields = Stream.of(("pspReference originalReference merchantAccountCode merchantReference amount/value"
                                + " amount/currency eventCode success")
                        .split(" "))
                .map(field -> item.at("/" + field).asString(""))
                .toArray(String[]::new);
        item.withObjectProperty("additionalData")
                .set(
                        "hmacSignature",
                        JSON.readTree(adyen.signedEventJson(fields)).findValue("hmacSignature"));
        String body = "{\"live\":\"false\",\"notificationItems\":[{\"NotificationRequestItem\":" + item + "}]}";
        WebhookMessage message = account("adyen", adyen)
                .readWebhook(adyen.signedWebhook(body).headers(), body)
                .getFirst();
        assertThat(message).isNotInstanceOf(Forged.class);
        return message;
    }

    @Test
    void paypal_messages_match_published_specification() throws IOException {
        JsonNode webhooks = file("paypal/webhooks-v1.json");
        try (FakeProvider paypal = FakeProvider.start("paypal")) {
            paypal.capture(paypal.paymentId(1), 1_500, "EUR");
            paypal.dispute(paypal.paymentId(1), "RESOLVED_SELLER_FAVOUR");
            exercise(
                    "paypal",
                    paypal,
                    List.of(
                            file("paypal/payments-v2.json"),
                            file("paypal/orders-v2.json"),
                            file("paypal/disputes-v1.json")));
            JsonNode schema = JSON.createObjectNode().put("$ref", "#/components/schemas/event");
            paypal.events().forEach(event -> validate("event", webhooks, schema, event));
        }
        report(10);
    }

    @Test
    void mollie_sample_responses_and_webhooks_are_parsed() throws IOException {
        try (FakeProvider mollie = FakeProvider.start("mollie");
                var samples = new RawServer(
                        sample(201, "refund", "re_1"),
                        sample(422, "unprocessable-entity", ""),
                        sample(200, "refund-list", ""),
                        sample(200, "payment", "tr_7UhSN1zuXS"),
                        sample(200, "chargeback-list", ""))) {
            var account =
                    new TestAccount(InstalledProviders.types().get("mollie"), samples.address(), mollie.settings());
            SendRequest send = account.newSendRequest("tr_7UhSN1zuXS", new Money(595, "EUR"));

            assertThat(account.gateway().send(send).outcome()).isEqualTo(new Pending("re_1", "pending"));
            assertThat(account.gateway().send(send).outcome()).isInstanceOf(Declined.class);
            assertThat(account.gateway().find("re_4qqhO89gsT").reports()).hasSize(1);
            assertThat(account.gateway()
                            .readPayment(new PaymentQuery("mollie", "", "tr_7UhSN1zuXS", TEN, null, null))
                            .disputes())
                    .hasSize(2);
            ObjectNode event = (ObjectNode) JSON.readTree(
                    text("mollie/event-blueprint.json", "chb_1").replace("{{ TYPE }}", "chargeback.received"));
            event.putObject("_embedded").set("entity", JSON.readTree(text("mollie/chargeback.json", "chb_1")));
            assertThat(account.readWebhook(mollie.signedWebhook("" + event).headers(), "" + event))
                    .hasOnlyElementsOfType(WebhookMessage.Disputed.class);
            String other = text("mollie/webhook-event.json", "");
            assertThat(account.readWebhook(mollie.signedWebhook(other).headers(), other))
                    .containsExactly(new Ignored());
        }
    }

    private static RawServer.Reaction sample(int status, String name, String id) throws IOException {
        return answering(status, text("mollie/" + name + ".json", id), "Content-Type: application/hal+json");
    }

    /** Makes every request that the adapter has, and meets every error of the fake. */
    private void exercise(String name, FakeProvider fake, List<JsonNode> descriptions) {
        fake.observeRequestsAndResponses((request, response) -> validate(descriptions, request, response));
        TestAccount account = account(name, fake);
        String payment = fake.paymentId(1);
        fake.capture(payment, 1_500, "EUR");
        SendRequest send = account.newSendRequest(payment, TEN);
        account.readPayment(send);
        fake.injectFaults(
                payment,
                FakeProvider.Fault.KEY_IN_USE,
                FakeProvider.Fault.TOO_MANY_REQUESTS,
                FakeProvider.Fault.ERROR_AFTER_THE_REFUND);
        IntStream.range(0, 3).forEach(any -> account.gateway().send(send));
        account.gateway().find(account.gateway().send(send).outcome().namedRefundId());
        account.gateway().find("UNKNOWN");
        account.gateway().lookUp(send, LookupWay.LIST_BY_PAYMENT);
        account.gateway().send(account.newSendRequest(payment, TEN));
        account.gateway().send(account.newSendRequest(fake.paymentId(2), TEN));
        fake.failAllRefunds(payment);
    }

    private void validate(List<JsonNode> descriptions, Request request, Response response) {
        String method = request.method().toLowerCase(Locale.ROOT);
        for (JsonNode description : descriptions) {
            for (Map.Entry<String, JsonNode> path : description.path("paths").properties()) {
                if (request.path().matches("(/v72)?" + path.getKey().replaceAll("\\{\\w+}", "[^/]+"))) {
                    JsonNode operation = path.getValue().path(method);
                    String name = request.method() + " " + path.getKey();
                    if (!request.body().isEmpty()) {
                        JsonNode schema = content(operation.path("requestBody"));
                        validate(name, description, schema, request.body());
                        JsonNode known =
                                description.at(schema.path("$ref").asString().substring(1) + "/properties");
                        JSON.readTree(request.body()).propertyNames().stream()
                                .filter(field -> !known.has(field))
                                .forEach(field -> faults.add(name + " has no field " + field));
                    }
                    validate(
                            name + " " + response.status(),
                            description,
                            content(operation.path("responses").path("" + response.status())),
                            response.body());
                    return;
                }
            }
        }
        undescribed.add(request.method() + " " + request.path());
    }

    private void validate(String name, JsonNode description, JsonNode schema, String body) {
        if (schema.isMissingNode()) {
            undescribed.add(name);
            return;
        }
        ObjectNode whole = (ObjectNode) schema.deepCopy();
        whole.set("components", description.path("components"));
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(whole.toString(), InputFormat.JSON)
                .validate(body, InputFormat.JSON)
                .forEach(error -> faults.add(name + ": " + error));
        validated.add(name);
    }

    private void report(int least) {
        System.out.println("validated: " + validated + "\nnot in the description: " + undescribed);
        assertThat(faults).isEmpty();
        assertThat(validated).hasSizeGreaterThanOrEqualTo(least);
    }

    private static JsonNode content(JsonNode message) {
        return message.at("/content/application~1json/schema");
    }

    private static TestAccount account(String name, FakeProvider fake) {
        return new TestAccount(InstalledProviders.types().get(name), fake.address(), fake.settings());
    }

    private static JsonNode file(String name) throws IOException {
        return JSON.readTree(text(name, ""));
    }

    private static String text(String name, String id) throws IOException {
        return Files.readString(Path.of(System.getProperty("providers.specs"), name))
                .replace("{{ RESOURCE_ID }}", id);
    }
}
