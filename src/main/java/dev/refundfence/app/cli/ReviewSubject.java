package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that name one refund or one payment. */
final class ReviewSubject {

    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The refund's operation key.")
    private @Nullable String key;

    @Option(
            names = "--scope",
            description = "The refund's caller; required unless exactly one open review has that key.")
    private @Nullable String scope;

    @Option(
            names = "--payment",
            paramLabel = "SCOPE/PAYMENT_ID",
            description = "A payment with its outflows and cases, instead of a refund.")
    private @Nullable String payment;

    /** Where the operator API shows it, and where it takes resolutions about it. */
    record Paths(String details, String resolutions) {}

    /** A missing scope is taken from the open review with that key. */
    Paths paths(OperatorClient api) {
        if (key != null && payment == null) {
            String caller = scope != null
                    ? scope
                    : ReviewSelection.byKey(api, key).path("scope").asString();
            String name = Call.part(caller) + "/" + Call.part(key);
            return new Paths("/refunds/" + name, "/reviews/" + name + "/resolutions");
        }
        if (key != null || scope != null || payment == null || !payment.matches("[^/]+/.+")) {
            throw new IllegalArgumentException(
                    "name either a refund by its KEY, or a payment by --payment SCOPE/PAYMENT_ID");
        }
        String[] parts = payment.split("/", 2);
        String path = "/payments/" + Call.part(parts[0]) + "/" + Call.part(parts[1]);
        return new Paths(path, path + "/resolutions");
    }
}
