package dev.refundfence.provider.stripe;

import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundFields;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SendRequest.CallerFields;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a caller may add to a refund at Stripe: metadata, an e-mail address, and two fields that override {@link ConnectSettings} for that refund. */
final class StripeFields {

    /** Where Stripe asks the customer for bank details, for payment methods such as Konbini. */
    static final String INSTRUCTIONS_EMAIL = "instructions_email";

    private static final String REVERSE_TRANSFER = "reverse_transfer";
    private static final String REFUND_APPLICATION_FEE = "refund_application_fee";

    // Stripe takes 50 keys (https://docs.stripe.com/metadata#data), and StripeRequest adds up to four.
    private static final RefundFields.MetadataLimits METADATA_LIMITS = new RefundFields.MetadataLimits(
            46,
            40,
            StripeRequest.MAX_METADATA_LENGTH,
            Set.of(StripeRequest.PROVIDER_KEY_FIELD, StripeRequest.OPERATION_KEY_FIELD));

    static final RefundFields DECLARED = new RefundFields(
            Map.of(
                    REVERSE_TRANSFER,
                    new RefundFields.Flag(),
                    REFUND_APPLICATION_FEE,
                    new RefundFields.Flag(),
                    INSTRUCTIONS_EMAIL,
                    new RefundFields.Text(254)),
            METADATA_LIMITS,
            false,
            request -> isSet(request, REVERSE_TRANSFER));

    private StripeFields() {}

    /** The settings that decide who bears this refund. Without settings, {@code reverse_transfer} alone keeps the fee, as at Stripe. */
    static ProviderSettings settingsFor(CallerFields fields, ProviderSettings account) {
        Map<String, String> values = new HashMap<>();
        for (String setting : Set.of(ConnectSettings.REVERSE_TRANSFER, ConnectSettings.REFUND_APPLICATION_FEE)) {
            Object own = valueOf(fields, setting.replace('-', '_'));
            values.put(setting, own == null ? account.get(setting) : own.toString());
        }
        return new ProviderSettings(
                account.baseUrl(), account.account(), account.contract(), account.webhookSecrets(), values);
    }

    /**
     * Returns which parts of the payment the request reverses. An account setting applies only if the payment has a transfer or fee to
     * reverse. A field on the refund itself is always sent, so that Stripe declines a reversal that it cannot make. For example, the caller
     * expects to recover 30.00 from a seller who was paid by a separate transfer. Without the field, the platform would silently bear the
     * 30.00. The exception is a Connect charge with a zero fee, where nothing is owed to the seller.
     */
    static Split partsToSend(SendRequest send, ProviderSettings account, Split payment) {
        CallerFields fields = send.callerFields();
        Split parts = ConnectSettings.partsToReverse(settingsFor(fields, account), payment);
        boolean isConnectCharge = payment != Split.NONE || send.seller() != null;
        boolean transfer = parts == Split.TRANSFER
                || parts == Split.TRANSFER_AND_FEE
                || Boolean.TRUE.equals(valueOf(fields, REVERSE_TRANSFER));
        boolean fee = parts == Split.FEE
                || parts == Split.TRANSFER_AND_FEE
                || (!isConnectCharge && Boolean.TRUE.equals(valueOf(fields, REFUND_APPLICATION_FEE)));
        if (transfer) {
            return fee ? Split.TRANSFER_AND_FEE : Split.TRANSFER;
        }
        return fee ? Split.FEE : Split.NONE;
    }

    /**
     * Returns why the refund cannot be sent with the requested fields, or null if it can. Dropping the fee refund instead would silently
     * cost the seller money.
     */
    static @Nullable String contradiction(CallerFields fields, ProviderSettings account, Split payment) {
        boolean reverses = settingsFor(fields, account)
                .get(ConnectSettings.REVERSE_TRANSFER)
                .equals("true");
        return payment == Split.TRANSFER_AND_FEE
                        && Boolean.TRUE.equals(valueOf(fields, REFUND_APPLICATION_FEE))
                        && !reverses
                ? "the payment is a Connect destination charge, so the provider field " + REFUND_APPLICATION_FEE
                        + " requires " + REVERSE_TRANSFER
                        + "; cancel this refund, and request a new one with both fields"
                : null;
    }

    /** Whether the stored request takes back something that the refund's fields rule out. */
    static boolean rulesOut(CallerFields fields, String stored) {
        return Stream.of(REVERSE_TRANSFER, REFUND_APPLICATION_FEE)
                .anyMatch(name -> Boolean.FALSE.equals(valueOf(fields, name)) && isSet(stored, name));
    }

    private static @Nullable Object valueOf(CallerFields fields, String name) {
        return fields.withoutReversal() ? false : fields.providerFields().get(name);
    }

    // A caller's text cannot contain this, because its & and = are encoded.
    private static boolean isSet(String request, String name) {
        return request.contains("&" + name + "=true");
    }
}
