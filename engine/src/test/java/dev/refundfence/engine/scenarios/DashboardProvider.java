package dev.refundfence.engine.scenarios;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A provider with one payment and a dashboard. It honours keys but checks no balance, so that every refund too many shows. */
public class DashboardProvider implements ProviderGateway {
    static final ProviderContract CONTRACT = StoreFixture.CONTRACT.with(new LookupPromise(
            List.of(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT), Duration.ZERO, 1, Duration.ZERO, 1));

    /** How much a report says. */
    public enum Form {
        FULL,
        WITHOUT_KEY,
        THIN
    }

    /** A refund at the provider; {@code key} is null if it was made in the dashboard. */
    public static final class Refund {
        final String id;
        final String key;
        public final long minor;
        public Status status = Status.SUCCEEDED;
        Instant madeBy;

        Refund(String id, String key, long minor) {
            this.id = id;
            this.key = key;
            this.minor = minor;
        }

        public long gone() {
            return status == Status.FAILED ? 0 : minor;
        }
    }

    final String name;
    public final List<Refund> refunds = new ArrayList<>();

    /** {@code name} is that of its account and of its payment. */
    public DashboardProvider(String name) {
        this.name = name;
    }

    public Refund make(String key, long minor) {
        refunds.add(new Refund("re-" + name + "-" + refunds.size(), key, minor));
        return refunds.getLast();
    }

    /** Null if no request with that key has arrived. */
    Refund withKey(String key) {
        return refunds.stream()
                .filter(refund -> key.equals(refund.key))
                .findAny()
                .orElse(null);
    }

    Refund withId(String id) {
        return refunds.stream().filter(refund -> id.equals(refund.id)).findAny().orElse(null);
    }

    public ProviderEvent event(Refund refund, Form form) {
        return form == Form.THIN
                ? ProviderEvent.changed(UUID.randomUUID().toString(), refund.id)
                : event(UUID.randomUUID().toString(), refund, refund.status, form);
    }

    ProviderEvent event(String id, Refund refund, Status status, Form form) {
        Money amount = new Money(refund.minor, "EUR");
        ReportedRefund reported =
                new ReportedRefund(refund.id, List.of("charge-" + name, name), amount, status, refund.madeBy);
        return new ProviderEvent(
                id,
                new ProviderEvent.RefundRef(form == Form.FULL ? refund.key : null, refund.id),
                send -> reported.outcome(),
                new Response(status.name(), amount, "{}"),
                reported);
    }

    @Override
    public ProviderContract contract() {
        return CONTRACT;
    }

    @Override
    public String account() {
        return name;
    }

    @Override
    public String render(SendRequest send) {
        return "refund " + send.providerKey();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        String key = send.providerKey().value();
        return response(withKey(key) == null ? make(key, send.amount().minor()) : withKey(key));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        if (way == LookupWay.PROVIDER_ID) {
            return response(withId(send.providerRefundId()));
        }
        List<RefundListSearch.ListedRefund> listed = refunds.stream()
                .map(refund -> new RefundListSearch.ListedRefund(
                        refund.id,
                        refund.key,
                        new Money(refund.minor, "EUR"),
                        null,
                        response(refund).outcome(),
                        null,
                        event(refund.id, refund, refund.status, Form.FULL)))
                .toList();
        return RefundListSearch.search(
                send,
                1,
                cursor -> new HttpResult.Replied(200, Map.of(), ""),
                body -> new RefundListSearch.Page(new Response("listed", null, "{}"), listed, true, Optional.empty()),
                error -> silence());
    }

    @Override
    public ProviderResult find(String id) {
        return withId(id) == null
                ? new ProviderResult(new ProviderOutcome.NotFound("by its id"), null)
                : ProviderResult.fromFoundRefund(id, event(withId(id), Form.FULL));
    }

    static ProviderResult silence() {
        return new ProviderResult(new ProviderOutcome.Unknown("timeout"), null);
    }

    private ProviderResult response(Refund refund) {
        ProviderEvent event = event(refund, Form.FULL);
        return new ProviderResult(event.refund().outcome(), event.response());
    }
}
