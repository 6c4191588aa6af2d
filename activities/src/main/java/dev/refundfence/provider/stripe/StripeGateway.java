package dev.refundfence.provider.stripe;

import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderResult;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderContract.Way;
import dev.refundfence.refund.ProviderOutcome;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Refunds through Stripe's API, version 1. Thread-safe. */
public final class StripeGateway implements ProviderGateway {

    private static final String REFUNDS = "/v1/refunds";
    private static final int LARGEST_PAGE = 100;

    private final StripeSettings settings;
    private final ProviderContract contract;
    private final StripeWire wire;

    /** A gateway with its own connections, and the contract that Stripe's documentation gives. */
    public StripeGateway(StripeSettings settings) {
        this(settings, UnaryOperator.identity());
    }

    /** The same, where an agreement changes something in the contract. */
    public StripeGateway(StripeSettings settings, UnaryOperator<ProviderContract> agreement) {
        this.settings = settings;
        this.contract = agreement.apply(StripeContract.with(settings));
        this.wire = new StripeWire(settings);
    }

    @Override
    public ProviderContract contract() {
        return contract;
    }

    @Override
    public String account() {
        return settings.account();
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        new StripePayment(providerPaymentId);
    }

    /** Refuses a payment id of another form, and an amount that Stripe cannot express, with an {@link IllegalArgumentException}. */
    @Override
    public String render(CallOrder order) {
        return StripeRequest.of(order).toString();
    }

    @Override
    public boolean isRequestFor(CallOrder order, String stored) {
        return StripeRequest.of(order).meansTheSameAs(stored);
    }

    @Override
    public ProviderResult send(CallOrder order) {
        String request = Objects.requireNonNull(order.sentRequest(), "sent_request must be stored before a send");
        return StripeAnswers.toSend(
                order,
                wire.post(
                        REFUNDS,
                        StripeRequest.parse(request),
                        order.providerKey().value()));
    }

    @Override
    public ProviderResult lookUp(CallOrder order, Way way) {
        return switch (way) {
            case PROVIDER_ID -> {
                String id = Objects.requireNonNull(order.providerRefundId(), "no id of the refund is known");
                // An operator may have typed it.
                yield StripeBody.ID.matcher(id).matches()
                        ? StripeAnswers.toLookUp(order, wire.get(REFUNDS + "/" + id))
                        : new ProviderResult(new ProviderOutcome.Unknown("provider_refund_id_malformed"), null);
            }
            // It keeps our key as metadata, and refunds cannot be asked for by that: the payment's list shows it.
            case MERCHANT_REFERENCE, LIST_BY_PAYMENT -> {
                StripePayment payment = new StripePayment(order.providerPaymentId());
                String list = REFUNDS + "?" + payment.field() + "=" + payment.id() + "&limit=" + LARGEST_PAGE;
                yield new StripeListing(
                                order,
                                last -> wire.get(list
                                        + last.map(id -> "&starting_after=" + id)
                                                .orElse("")))
                        .read(contract.lookup().maxRequests());
            }
        };
    }
}
