package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Webhook;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers, the ledger and the fake providers of every {@link EndToEndTest}; started on first use and stopped with the JVM. Classes
 * run in any order, so each leaves the servers running and no refund open.
 */
public final class SharedStack {
    /** Where commands look for {@code .cache/stack}. */
    public static final Path HOME = Folders.createTemporary("refunds-stack");

    public static final Path FOLDER = HOME.resolve(".cache/stack");

    /** The provider {@code stripe}. */
    public static final FakeStripe STRIPE;

    /** The other providers that have a fake, by name. {@code adyenuk} is a second merchant account at Adyen. */
    public static final Map<String, FakeProvider> OTHERS = new HashMap<>();

    /** Receives the events of all refunds. */
    public static final Receiver RECEIVER;

    /** A caller's secret is this prefix followed by its name. */
    public static final String SECRET = "a-secret-of-32-letters-or-more-for-";

    /** The bearer key of the caller {@code mover}. */
    public static final String BEARER_KEY = "the-bearer-key-of-the-caller-mover";

    private static final String BEARER_KEY_SHA256 = "3bf99237b1d83eb8130f168b1062b3784d560265e4d3b482d61e3f1aad53b62d";

    /** An operator who may only read. */
    public static final Operator VIEWER = new Operator("viewer", SECRET + "viewer");

    /** Operators with one role each. */
    public static final Operator REVIEWER = new Operator("reviewer", SECRET + "reviewer");

    public static final Operator APPROVER = new Operator("approver", SECRET + "approver");

    /** An operator with both roles, who is limited to the caller {@code mover}. */
    public static final Operator LIMITED = new Operator("limited", SECRET + "limited");

    public static final Stack STACK;

    static {
        Map<String, String> others = new HashMap<>();
        try {
            for (String name : List.of("adyen", "paypal", "mollie")) {
                OTHERS.put(name, FakeProvider.start(name));
                others.putAll(OTHERS.get(name).environment(name));
            }
            OTHERS.put("adyenuk", new FakeAdyen("ShopUK", "U"));
            others.putAll(OTHERS.get("adyenuk").environment("adyenuk"));
            others.put("REFUNDS_PROVIDERS_ADYENUK_TYPE", "adyen");
            for (String name : List.of("STRIPE", "ADYEN", "PAYPAL", "MOLLIE")) {
                others.put("REFUNDS_PROVIDERS_" + name + "_SEND_REASON", "true");
                others.put("REFUNDS_PROVIDERS_" + name + "_ORDER_NUMBER_FROM", "metadata.order");
            }
            others.put("REFUNDS_PROVIDERS_STRIPE_REVERSE_TRANSFER", "true");
            others.put("REFUNDS_PROVIDERS_STRIPE_REFUND_APPLICATION_FEE", "true");
            STRIPE = new FakeStripe();
            RECEIVER = Receiver.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        STACK = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(STRIPE, StackPlan.temporary(FOLDER))
                        .with(others)
                        .with(
                                "SPRING_APPLICATION_JSON",
                                callers(
                                        "it-shop",
                                        "it-misled",
                                        "web-shop",
                                        "review-shop",
                                        "victim",
                                        "stall",
                                        "boutique",
                                        "gallery",
                                        "antiques",
                                        "cases",
                                        "disputes",
                                        "reads",
                                        "approvals",
                                        "between",
                                        "limited",
                                        "clients",
                                        "desk-shop",
                                        "others",
                                        "rejections",
                                        "sso-shop",
                                        "mass-shop",
                                        "small-shop",
                                        "costs",
                                        "rules",
                                        "past",
                                        "retention",
                                        "returns",
                                        "mover",
                                        "thief"))
                        .with(account(2, VIEWER, "viewer"))
                        .with(account(3, REVIEWER, "reviewer"))
                        .with(account(4, APPROVER, "approver"))
                        .with(account(5, LIMITED, "reviewer,approver"))
                        .with("REFUNDS_OPERATORS_5_CALLERS", "mover")
                        .with("REFUNDS_CALLERS_MOVER_REQUESTSPERSECOND", "100000")
                        .with("SPRING_MAIN_CLOUD_PLATFORM", "kubernetes")
                        .with("LOGGING_LEVEL_ORG_SPRINGDOC", "info")
                        // With one approval limit, every currency needs one. Only that of CHF is ever reached.
                        .with("REFUNDS_APPROVAL_ABOVE_CHF", "5000")
                        .with("REFUNDS_APPROVAL_ABOVE_ANG", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_BGN", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_EUR", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_HRK", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_GBP", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_INR", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_ISK", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_JPY", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_TWD", "" + Money.MAX_MINOR)
                        .with("REFUNDS_APPROVAL_ABOVE_USD", "" + Money.MAX_MINOR)
                        .with("REFUNDS_ALONE_PERPAYMENT_CHF", "5000")
                        .with("REFUNDS_ALONE_PERDAY_CHF", "100000")
                        .with("REFUNDS_CALLERS_LIMITED_LIMITS_EUR", "10000")
                        .with("REFUNDS_CALLERS_THIEF_LIMITS_TWD", "100")
                        .with("REFUNDS_CALLERS_MOVER_BEARERKEYHASHES_0", BEARER_KEY_SHA256)
                        // The default of 3 s is too short for a ledger on a busy machine.
                        .with("REFUNDS_PROVIDERS_LEDGER_READ_TIMEOUT", "7s")
                        .with("REFUNDS_SWEEP_EVERY", "1s")
                        .with("REFUNDS_DESK_SEARCHMETADATA", "email,ticket")
                        // Recovers a refund that lost its run quickly.
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s")
                        .with("REFUNDS_CALLERS_SHOP_EVENTS_URL", "" + RECEIVER.address())
                        .with("REFUNDS_CALLERS_SHOP_EVENTS_SECRET", Receiver.SECRET),
                DatabaseStartup::migrate);
    }

    private SharedStack() {}

    /** A new session of the second operator. */
    public static DeskClient desk() {
        return DeskClient.of(STACK, STACK.operators().second());
    }

    public static FakeProvider fake(String provider) {
        return provider.equals("stripe") ? STRIPE : OTHERS.get(provider);
    }

    /** Sends one of the fake's events as a signed webhook, which must be acknowledged. The fakes send none by themselves. */
    public static void deliver(String provider, String event) {
        assertThat(post(provider, fake(provider).signedWebhook(event))).isBetween(200, 204);
    }

    /** Sends a webhook, and returns the HTTP status. */
    public static int post(String provider, Webhook webhook) {
        return Http.post(webhook, URI.create(STACK.applicationUrl() + "/webhooks/" + provider));
    }

    private static Map<String, String> account(int index, Operator operator, String roles) {
        String prefix = "REFUNDS_OPERATORS_" + index;
        return Map.of(
                prefix + "_NAME",
                operator.name(),
                prefix + "_PASSWORD",
                "{noop}" + operator.secret(),
                prefix + "_PERSON",
                operator.name(),
                prefix + "_ROLES",
                roles);
    }

    private static String callers(String... callers) {
        return Stream.of(callers)
                .map(caller -> """
                        "refunds.callers.%s":{"secrets":"%s","events":{"url":"%s","secret":"%s"}}\
                        """.formatted(caller, SECRET + caller, RECEIVER.address(), Receiver.SECRET))
                .collect(Collectors.joining(",", "{", "}"));
    }
}
