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

/** What a caller may add to a refund at Stripe: metadata, and two fields that override {@link ConnectSettings} for that refund. */
final class StripeFields {

    private static final String REVERSE_TRANSFER = "reverse_transfer";
    private static final String REFUND_APPLICATION_FEE = "refund_application_fee";

    // Stripe takes 50 keys (https://docs.stripe.com/metadata#data), and StripeRequest adds up to four.
    private static final RefundFields.MetadataLimits METADATA_LIMITS = new RefundFields.MetadataLimits(
            46,
            40,
            StripeRequest.MAX_METADATA_LENGTH,
            Set.of(StripeRequest.PROVIDER_KEY_FIELD, StripeRequest.OPERATION_KEY_FIELD));

    static final RefundFields DECLARED = new RefundFields(
            Map.of(REVERSE_TRANSFER, new RefundFields.Flag(), REFUND_APPLICATION_FEE, new RefundFields.Flag()),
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
     * What the request takes back. A setting applies only to a payment that has its transfer or fee, but a refund's own field is sent
     * anyway, so that Stripe declines what it cannot do. For example, the caller expects to get 30.00 back from a seller who was paid by
     * a separate transfer. Without the field, the platform would bear them unnoticed. The exception is a Connect charge with a fee of
     * zero, where nothing is owed to the seller.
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
     * Why a refund of a payment with this split cannot be sent as its caller asks; null if it can. Leaving the fee out instead would cost
     * the seller money in silence.
     */
    static @Nullable String contradiction(CallerFields fields, ProviderSettings account, Split payment) {
        boolean reverses = settingsFor(fields, account)
                .get(ConnectSettings.REVERSE_TRANSFER)
                .equals("true");
        return payment == Split.TRANSFER_AND_FEE
                        && Boolean.TRUE.equals(valueOf(fields, REFUND_APPLICATION_FEE))
                        && !reverses
                ? "it is a Connect destination charge, so its provider field " + REFUND_APPLICATION_FEE + " needs "
                        + REVERSE_TRANSFER + "; end this refund, and have it requested with both"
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
