package dev.refundfence.provider.adyen;

import static java.util.Map.entry;

import dev.refundfence.provider.RefundFields;
import dev.refundfence.provider.RefundFields.FieldType;
import java.util.Map;

/**
 * What a caller may add to a refund at Adyen, whose refunds have no metadata
 * (https://docs.adyen.com/api-explorer/Checkout/latest/post/payments/_paymentPspReference_/refunds). The limits are ours.
 */
final class AdyenFields {

    private static final FieldType NUMBER = new RefundFields.WholeNumber();
    private static final FieldType TEXT = new RefundFields.Text(1_000);

    private static final Map<String, FieldType> LINE_ITEM = Map.ofEntries(
            entry("amountExcludingTax", NUMBER),
            entry("amountIncludingTax", NUMBER),
            entry("quantity", NUMBER),
            entry("taxAmount", NUMBER),
            entry("taxPercentage", NUMBER),
            entry("brand", TEXT),
            entry("color", TEXT),
            entry("description", TEXT),
            entry("id", TEXT),
            entry("imageUrl", TEXT),
            entry("itemCategory", TEXT),
            entry("manufacturer", TEXT),
            entry("marketplaceSellerId", TEXT),
            entry("productUrl", TEXT),
            entry("receiverEmail", TEXT),
            entry("returnShippingCompany", TEXT),
            entry("returnTrackingNumber", TEXT),
            entry("returnTrackingUri", TEXT),
            entry("riskCategory", TEXT),
            entry("shippingCompany", TEXT),
            entry("shippingMethod", TEXT),
            entry("size", TEXT),
            entry("sku", TEXT),
            entry("trackingNumber", TEXT),
            entry("trackingUri", TEXT),
            entry("upc", TEXT));

    static final RefundFields DECLARED = RefundFields.of(Map.of(
            "lineItems",
            new RefundFields.ListOf(LINE_ITEM, 200),
            "store",
            new RefundFields.Text(256),
            "capturePspReference",
            new RefundFields.Text(16)));

    private AdyenFields() {}
}
