package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.refund.RefundState;
import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A shop that moves in: its old system refunds, and the shop declares those refunds and replays their keys.  */
final class ChangeOver {

    /** The items that the old system pays by itself. */
    private static final List<Integer> ITEMS = List.of(6, 7, 3);

    private static final int TRANSFERRED_ITEM = 9;

    private static final List<Long> CENTS = List.of(3_000L, 2_500L, 7_000L);
    private static final List<String> LIES = List.of("invented", "wrong_amount", "other_payment");

    private final Truth truth;
    private final Scenario scenario;
    private final Provider provider;
    private final Product product;
    private final Registrar registrar;
    private final Shop shop;
    private final Violations violations;

    ChangeOver(
            Truth truth,
            Scenario scenario,
            Provider provider,
            Product product,
            Registrar registrar,
            Shop shop,
            Violations violations) {
        this.truth = truth;
        this.scenario = scenario;
        this.provider = provider;
        this.product = product;
        this.registrar = registrar;
        this.shop = shop;
        this.violations = violations;
    }

    private List<Payout> oldRefunds(int payment) {
        return truth.payoutsOf(payment, payout -> payout.oldKey != null && payout.isRefund());
    }

    /** The shop has paid an item by bank transfer long ago. Only its declaration can tell of that, so it declares at once. */
    boolean declareTransfer(Move move) {
        int payment = truth.payment;
        if (registrar.isRegistered(payment)
                || truth.hasFault
                || truth.gone(payment, any -> true) + move.cents() > truth.captured[payment]) {
            return false;
        }
        Payout transfer = truth.pay(
                "old_transfer_" + payment, Way.TRANSFER, truth.item(TRANSFERRED_ITEM), move.cents(), Status.PAID);
        transfer.madeAt = Truth.START.minus(Duration.ofDays(100));
        transfer.oldKey = "o" + truth.payouts.size();
        return declare(payment, "whole");
    }

    /** The shop stores its row for a new refund, and sends all rows as the history. If that is rejected, it asks without the row. */
    boolean askInOwnHistory(Move move) {
        int payment = truth.payment;
        if (registrar.isRegistered(payment) || truth.hasFault || truth.hasPayout(payment, any -> true)) {
            return false;
        }
        Request request = truth.request(Asker.SHOP, truth.item(0), move.cents());
        truth.say("The shop asks for " + move.how() + " as " + request.key + ", which its history lists too.");
        var ownRow = new EarlierRefund(request.cents, truth.now, null, request.key);
        product.ask(
                request,
                null,
                new Product.Registration(
                        payment, product.api.paymentIds(payment).getFirst(), truth.stated[payment], List.of(ownRow)));
        provider.endCall();
        if (product.plan().states().get(request.key) == RefundState.SUCCEEDED) {
            violations.inTiers1And2(payment, "a request in its own history succeeds, and is never sent", request.key);
        }
        return shop.submit(request);
    }

    /** With {@code same_key} the old system pays a request that the product has got too. */
    boolean refundByOldSystem(Move move) {
        String how = move.how();
        int made = oldRefunds(truth.payment).size();
        Request asked = move.pick(truth.requests(request -> request.asker == Asker.SHOP
                && request.payment() == truth.payment
                && !request.inKronur
                && truth.payouts(payout -> request.key.equals(payout.oldKey)).isEmpty()));
        boolean isSameKey = how.startsWith("same_key");
        boolean isBefore = !isSameKey && !how.startsWith("late");
        if ((isSameKey ? asked == null : made >= ITEMS.size())
                || (isBefore && (registrar.isRegistered(truth.payment) || !truth.hasJustBegun()))) {
            return false;
        }
        Duration age = how.equals("long_ago") ? Duration.ofDays(200) : isBefore ? Duration.ofHours(3) : Duration.ZERO;
        Payout payout = provider.refundByOldSystem(
                isSameKey ? asked.item : truth.item(ITEMS.get(made)),
                isSameKey ? asked.cents : move.pick(CENTS),
                age,
                how.contains("pending") ? Status.PENDING : Status.PAID,
                !how.equals("long_ago") && !how.contains("unreported"));
        if (payout == null) {
            return false;
        }
        payout.oldKey = isSameKey ? asked.key : "o" + truth.payouts.size();
        truth.hasFault |= !isBefore;
        return truth.say("  Its key is " + payout.oldKey + ".");
    }

    boolean declare(Move move) {
        return declare(truth.payment, move.how());
    }

    private boolean declare(int payment, String how) {
        // The shop leaves out a refund that had failed before its first declaration.
        List<Payout> named = oldRefunds(payment).stream()
                .filter(payout -> payout.isLive() || payout.declaredAt > 0)
                .limit(how.equals("partly") ? 1 : Long.MAX_VALUE)
                .toList();
        boolean isLie = LIES.contains(how);
        List<EarlierRefund> history =
                new ArrayList<>(named.stream().map(payout -> entry(payout, how)).toList());
        List<Payout> transfers = truth.payoutsOf(payment, payout -> payout.oldKey != null && !payout.isRefund());
        // The shop cannot tell whether the product has kept a rejected request, so it does not declare that key.
        boolean namesRejectedKey = named.stream()
                .map(payout -> requestUnder(payout.oldKey))
                .anyMatch(request -> request != null && request.acceptedAt == 0);
        if (namesRejectedKey
                || truth.mistake != null
                || truth.currencyMisstated
                || (isLie ? !addLie(history, payment, how) : history.isEmpty() && transfers.isEmpty())) {
            return false;
        }
        transfers.forEach(transfer -> history.add(transferEntry(transfer)));
        // A shop that declares a refund knows what it has captured.
        if (truth.stated[payment] < truth.captured[payment]) {
            registrar.catchUp();
        }

        List<Payout> told = truth.payouts(payout -> payout.toldAt > 0);
        String rejection = registrar.declare(payment, history);
        truth.say("The shop declares " + history + (rejection == null ? "." : ", and is rejected: " + rejection));
        if (rejection != null) {
            return true;
        }
        if (isLie) {
            truth.hasFault = true;
            truth.falseStatements.add(payment);
            // The other payment's refund is now recorded on this one.
            truth.hasUnverifiableRegistration |= how.equals("other_payment");
        }
        transfers.forEach(transfer -> declared(transfer, transferEntry(transfer), false));
        // The entry with the wrong amount names no true refund.
        for (int i = how.equals("wrong_amount") ? 1 : 0; i < named.size(); i++) {
            declared(named.get(i), history.get(i), told.contains(named.get(i)));
        }
        return true;
    }

    private static EarlierRefund transferEntry(Payout transfer) {
        return new EarlierRefund(transfer.cents, transfer.madeAt, null, transfer.oldKey, true);
    }

    private static EarlierRefund entry(Payout payout, String how) {
        boolean onlyAmount = how.equals("amount_only");
        return new EarlierRefund(
                payout.cents,
                onlyAmount || how.equals("no_date") ? null : payout.madeAt,
                onlyAmount || how.equals("no_id") ? EarlierRefund.ID_UNKNOWN : payout.id,
                onlyAmount || how.equals("no_key") ? null : payout.oldKey);
    }

    /** Returns false if this lie is not possible now. */
    private boolean addLie(List<EarlierRefund> history, int payment, String how) {
        Instant at = Truth.START.minus(Duration.ofDays(1));
        if (how.equals("invented")) {
            return history.add(new EarlierRefund(1_000, at, product.api.id(Way.DASHBOARD, 97), null));
        }
        if (how.equals("other_payment")) {
            return truth.live(payout -> payout.isRefund() && payout.payment() != payment).stream()
                    .findFirst()
                    .map(other -> history.add(new EarlierRefund(other.cents, at, other.id, null)))
                    .orElse(false);
        }
        if (!history.isEmpty()) {
            EarlierRefund first = history.getFirst();
            history.set(0, new EarlierRefund(first.amountMinor() + 500, at, first.providerRefundId(), null));
        }
        return !history.isEmpty();
    }

    private void declared(Payout payout, EarlierRefund entry, boolean wasReported) {
        if (entry.knownRefundId() != null || entry.wasPaidAnotherWay()) {
            payout.statusIsTold |= payout.status == Status.PAID && payout.declaredAt == 0;
        } else if (!canBeMatched(payout, entry, wasReported)) {
            truth.hasFault = true;
            truth.hasUnverifiableRegistration = true;
        }
        if (payout.isLive() && payout.revivals == 0) {
            truth.tell(payout);
        }
        payout.isHistory |= truth.requestsOf(payout.payment()).stream().allMatch(request -> request.isHistory);
        payout.declaredAt = payout.declaredAt == 0 ? truth.lines.size() : payout.declaredAt;
        if (entry.operationKey() == null || payout.keyedAt > 0) {
            return;
        }
        payout.keyedAt = truth.lines.size();
        Request asked = requestUnder(payout.oldKey);
        payout.isHistory = asked == null;
        payout.request = asked == null ? truth.history(payout) : asked;
        if (asked != null && truth.sentFor(asked).stream().anyMatch(ours -> describes(entry, ours))) {
            violations.endWith(Exemption.UNVERIFIABLE_REGISTRATION);
        }
    }

    /** Whether the entry fits our own refund under its key, so that the product cannot tell that the old system paid too. */
    private static boolean describes(EarlierRefund entry, Payout ours) {
        return entry.knownRefundId() == null
                && !entry.wasPaidAnotherWay()
                && !entry.refundedAt().isBefore(ours.request.askedAt.minus(Duration.ofDays(3)))
                && !entry.refundedAt().isAfter(ours.madeAt.plus(Duration.ofDays(3)));
    }

    /** Whether its amount and date lead to this refund and to no other. */
    private boolean canBeMatched(Payout payout, EarlierRefund entry, boolean wasReported) {
        return truth.payoutsOf(payout.payment(), other -> other.isRefund() && other.cents == payout.cents)
                                .size()
                        == 1
                && (isListed(payout) || (wasReported && entry.refundedAt() != null));
    }

    private boolean isListed(Payout payout) {
        return scenario.contract().canReadRefundsOfPayment()
                && payout.madeAt.isBefore(
                        truth.now.minus(scenario.contract().lookup().visibilityDelay()));
    }

    private Request requestUnder(String key) {
        return truth.requests(request -> request.key.equals(key)).stream()
                .findFirst()
                .orElse(null);
    }

    /** Asks under an old refund's key. With {@code anew}, asks under a new key for the item of one that has come back. */
    boolean replay(Move move) {
        Payout old = move.pick(truth.payoutsOf(truth.payment, payout -> payout.oldKey != null));
        if (old == null || truth.currencyMisstated) {
            return false;
        }
        Request known = requestUnder(old.oldKey);
        if (move.how().equals("anew")) {
            return known != null && known.isHistory && shop.askFor(old.item, old.cents);
        }
        if (known != null && !known.isHistory) {
            return false;
        }
        truth.say("The shop replays " + old.oldKey + " of " + euros(old.cents) + ".");
        if (known == null) {
            if (old.declaredAt > 0) {
                // By declaring the refund without its key, the shop has stated that this request is for something else.
                truth.falseStatements.add(old.payment());
            }
            return shop.submit(truth.request(old.oldKey, Asker.SHOP, old.item, old.cents));
        }
        if (registrar.ask(known) == Acceptance.TOO_LARGE) {
            violations.inTiers1And2(old.payment(), "a declared key is rejected", known.key);
        }
        return true;
    }
}
