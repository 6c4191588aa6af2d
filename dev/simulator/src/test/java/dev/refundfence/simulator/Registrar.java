package dev.refundfence.simulator;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Product.Registration;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Mistake;
import dev.refundfence.simulator.Truth.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The part of the shop that registers payments: parcel by parcel, inside a request, or wrongly and then with a correction. */
final class Registrar {

    private static final long FIRST_PARCEL = 4_000;

    private final Truth truth;
    private final Scenario scenario;
    private final Provider provider;
    private final Product product;
    private final Violations violations;
    private final Set<Integer> registered = new HashSet<>();

    /** How requests carry their payment; null if they do not. */
    private String carrying;

    private boolean correctsInNextRead;

    Registrar(Truth truth, Scenario scenario, Provider provider, Product product, Violations violations) {
        this.truth = truth;
        this.scenario = scenario;
        this.provider = provider;
        this.product = product;
        this.violations = violations;
    }

    /** Done as late as possible, so that the provider can report things before. */
    void register(int payment) {
        if (registered.add(payment)) {
            product.register(Asker.SHOP, asBelieved(payment));
            if (scenario.hasSellers()) {
                // The product keeps nothing of the read that verifies the seller.
                provider.endCall();
            }
        }
    }

    boolean isRegistered(int payment) {
        return registered.contains(payment);
    }

    boolean hasRegistered() {
        return !registered.isEmpty();
    }

    void forgetRegistrations() {
        registered.clear();
    }

    private Registration asBelieved(int payment) {
        int atProvider = truth.mistake == Mistake.ID ? payment + 1 : payment;
        return new Registration(payment, providersId(atProvider), truth.stated[payment], List.of());
    }

    private String providersId(int payment) {
        return product.api.paymentIds(payment).getFirst();
    }

    /** Registers the payment with its earlier refunds. Returns the rejection; null if there is none. */
    String declare(int payment, List<EarlierRefund> history) {
        String rejection = product.register(
                Asker.SHOP, new Registration(payment, providersId(payment), truth.stated[payment], history));
        Provider.Call read = provider.endCall();
        if (rejection == null) {
            registered.add(payment);
            read.shown().forEach(provider::received);
            // As after any read that has shown a dispute.
            truth.now = truth.now.plusSeconds(2);
        }
        return rejection;
    }

    /** Asks for the refund, after its payment's registration or with it. */
    Acceptance ask(Request request) {
        int payment = request.payment();
        boolean carries = carrying != null && truth.mistake == null && request.asker != Asker.STRANGER;
        if (!carries) {
            register(payment);
        }
        Acceptance answer = product.ask(
                request, request.asker == Asker.OPERATOR ? Desk.FIRST : null, carries ? carried(payment) : null);
        provider.endCall();
        if (carries && product.refundable(payment).isPresent()) {
            registered.add(payment);
        }
        return answer;
    }

    private Registration carried(int payment) {
        if (carrying.equals("id")) {
            return asBelieved(payment);
        }
        String id = product.api.otherFormOfId(payment);
        // The simulator knows payments by the shop's ids, so the first registration always has one.
        return new Registration(
                carrying.equals("alone") && isRegistered(payment) ? null : payment, id, null, List.of());
    }

    boolean carry(Move move) {
        if (move.how().equals(carrying) || !(move.how().equals("id") || scenario.showsCapture())) {
            return false;
        }
        carrying = move.how();
        return truth.say("From now on requests carry their payment: " + carrying + ".");
    }

    /** At PayPal each capture is a payment of its own. */
    boolean captureFirstParcel() {
        int payment = truth.payment;
        if (scenario.isAt(Brand.PAYPAL)
                || isRegistered(payment)
                || truth.mistake != null
                || truth.captured[payment] == FIRST_PARCEL
                || !truth.payoutsOf(payment, any -> true).isEmpty()) {
            return false;
        }
        truth.captured[payment] = FIRST_PARCEL;
        truth.stated[payment] = FIRST_PARCEL;
        return truth.say("Only a first parcel of 40 is captured.");
    }

    boolean captureTheRest(Move move) {
        int payment = truth.payment;
        if (truth.captured[payment] == Truth.CAPTURED) {
            return false;
        }
        register(payment);
        truth.captured[payment] = Truth.CAPTURED;
        truth.say("The other 60 are captured, and are " + move.how() + ".");
        if (move.how().equals("registered")) {
            registerCapture(payment);
        }
        return true;
    }

    private void registerCapture(int payment) {
        truth.stated[payment] = truth.captured[payment];
        String rejection = product.register(Asker.SHOP, asBelieved(payment));
        if (rejection != null) {
            violations.inTiers1And2(payment, "a further capture is rejected", rejection);
        }
    }

    boolean repeatFirstParcel() {
        int payment = truth.payment;
        if (!isRegistered(payment) || truth.mistake != null) {
            return false;
        }
        truth.say("A late registration of 40 arrives.");
        Optional<Long> before = product.refundable(payment);
        product.register(Asker.SHOP, new Registration(payment, providersId(payment), FIRST_PARCEL, List.of()));
        if (!product.refundable(payment).equals(before)) {
            violations.inTiers1And2(payment, "a late registration changes what is refundable", "it was " + before);
        }
        return true;
    }

    /** The wrong id is that of the second payment. */
    boolean makeMistake(Move move) {
        if (hasRegistered()
                || truth.mistake != null
                || truth.currencyMisstated
                || truth.payment != 0
                || truth.paymentsInUse().size() > 1
                || truth.captured[0] != Truth.CAPTURED) {
            return false;
        }
        truth.mistake = Mistake.valueOf(move.how().toUpperCase(Locale.ROOT));
        truth.currencyMisstated = truth.mistake == Mistake.CURRENCY;
        truth.stated[0] = switch (truth.mistake) {
            case TOO_MUCH -> 2 * Truth.CAPTURED;
            case TOO_LITTLE -> FIRST_PARCEL;
            case ID, CURRENCY -> Truth.CAPTURED;
        };
        register(0);
        truth.events(0).add("wrong registration");
        return truth.fault("The shop registers the payment wrongly: " + move.how() + ".");
    }

    boolean correct(Move move) {
        if (truth.mistake == null || correctsInNextRead) {
            return false;
        }
        correctsInNextRead = move.how().equals("in_read");
        if (correctsInNextRead) {
            return truth.say("The shop will correct the payment while it is read.");
        }
        correct();
        return true;
    }

    void readReturns() {
        if (correctsInNextRead && truth.mistake != null) {
            correctsInNextRead = false;
            correct();
        }
    }

    /** Returns whether the product has accepted the correction. */
    private boolean correct() {
        Mistake mistake = truth.mistake;
        boolean isUnused = truth.requests.isEmpty()
                && truth.payouts.isEmpty()
                && product.refundable(0).isPresent();
        String rejection = product.correct(new Registration(0, providersId(0), Truth.CAPTURED, List.of()));
        truth.say("The shop corrects the payment" + (rejection == null ? "." : ", and is rejected: " + rejection));
        if (rejection != null) {
            if (isUnused) {
                violations.inTiers1And2(0, "the correction of an unused payment is rejected", rejection);
            }
            return false;
        }
        truth.mistake = null;
        truth.currencyMisstated = false;
        truth.stated[0] = Truth.CAPTURED;
        if (mistake == Mistake.ID) {
            // An approval names the payment.
            truth.requests(request -> request.heard == Heard.ACCEPTED).forEach(open -> open.approved = false);
        }
        return true;
    }

    /**
     * Returns whether the scenario goes on. A send that follows an uncorrected mistake is the shop's fault, and ends it. The correction must
     * then be rejected, because the request is on its way.
     */
    boolean sendLeaves(Request request, String providerPaymentId) {
        boolean isWrongPayment = !providerPaymentId.equals(providersId(request.payment()));
        if (truth.mistake == Mistake.ID
                || (truth.mistake == Mistake.CURRENCY
                        && !scenario.contract().capabilities().readsPayment())) {
            request.sends++;
            truth.say("  " + request.key + " leaves as it was registered.");
            if (correct()) {
                violations.inTiers1And2(0, "a payment is corrected while its refund is being sent", request.key);
            }
            violations.endWith(Exemption.UNVERIFIABLE_REGISTRATION);
        } else if (isWrongPayment) {
            violations.inTiers1And2(0, "a send leaves for the wrong payment after its correction", request.key);
        }
        return !violations.endScenario();
    }

    /** At the scenario's end the shop says what is true. */
    void catchUp() {
        if (truth.mistake != null && !correct()) {

            return;
        }
        for (int payment : truth.paymentsInUse()) {
            register(payment);
            if (truth.stated[payment] < truth.captured[payment]) {
                registerCapture(payment);
            }
        }
    }
}
