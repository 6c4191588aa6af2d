package dev.refundfence.activity;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.rules.SendRules;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.database.VisibleCallers;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.intake.DeclaredHistory;
import dev.refundfence.store.intake.PaymentIntake;
import dev.refundfence.store.intake.RegisterAnswer;
import dev.refundfence.store.intake.RegisterAnswer.RefusedException;
import dev.refundfence.store.job.PaymentReadQuota;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.payment.KnownPayments;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates and registers callers' payments, for HTTP and Temporal alike. The provider is asked only for what the request leaves open: the
 * amount, the stored form of the id, and whether the earlier refunds are true. No lock or database connection is held meanwhile.
 *
 * <p>Every method is idempotent, also after a {@link CommitUnknownException}. A repeat succeeds even if the configured account has changed.
 * Thread-safe.
 */
public final class Registrations {

    // The limit is per provider, so that a provider that hangs does not block registrations at the others.
    private static final int MAX_CONCURRENT_CALLS = 4;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);
    // How many HTTP requests one read of a payment takes at Stripe, which needs the most.
    private static final int REQUESTS_FOR_A_READ = 4;

    private final Payments payments;
    private final PaymentIntake intake;
    private final Providers providers;
    private final ProviderControls controls;
    private final PaymentReader reader;
    private final PaymentReadQuota quota;
    private final OperatorActions actions;
    private final Map<String, Semaphore> calls = new ConcurrentHashMap<>();

    public Registrations(Transactions transactions, Providers providers) {
        this.payments = new Payments(transactions);
        this.intake = new PaymentIntake(transactions);
        this.providers = providers;
        this.controls = new ProviderControls(transactions);
        this.reader = new PaymentReader(providers, controls, new EvidenceInbox(transactions));
        this.quota = new PaymentReadQuota(transactions);
        this.actions = new OperatorActions(transactions);
    }

    /** Registers the payment under the request's id, or brings the stored one up to date. */
    public RegisterAnswer register(ValidPaymentRequest request) {
        return RegisterAnswer.catchingRefusal(() -> register(request, false));
    }

    /**
     * Like {@link #register}, but also finds the provider's payment if it is stored under another of the caller's ids.
     * For example, support finds ch_1, which is stored as pi_1 because support knows no order number. When the shop
     * later asks for a refund of order-7 at pi_1, it gets that payment. The reverse works too. Only two different ids
     * that the caller has chosen itself are a conflict.
     */
    public RegisterAnswer findOrRegister(ValidPaymentRequest request) {
        return RegisterAnswer.catchingRefusal(() -> register(request, true));
    }

    private RegisterAnswer register(ValidPaymentRequest request, boolean underAnyId) {
        StoredPayment stored =
                findStored(payments, request, request.providerRef().providerPaymentId(), underAnyId);
        // A registration without an amount is never a mere repeat: it asks what the provider has captured by now.
        if (stored != null && (underAnyId || request.captured() != null) && addsNothing(request, stored.payment())) {
            return new RegisterAnswer.AlreadyRegistered(stored);
        }
        Payment payment = resolveIds(payments, request, stored, underAnyId);
        if (request.earlierRefunds().isEmpty() && payment.captured().equals(request.captured())) {
            return intake.register(payment);
        }
        // Check for a conflict first, so that no other refusal reveals details of another caller's payment.
        PaymentIntake.requireNoConflict(payments, payment);
        requireCovered(request, payment);
        return request.earlierRefunds().isEmpty()
                ? intake.register(payment)
                : registerWithHistory(payment, request.earlierRefunds());
    }

    /** The payment with the ids under which it is or will be stored. {@code stored}: its row, if already found. */
    private Payment resolveIds(
            KnownPayments known, ValidPaymentRequest request, @Nullable StoredPayment stored, boolean underAnyId) {
        Payment named = identify(request);
        String providersId = named.providerRef().providerPaymentId();
        if (stored == null && !providersId.equals(request.providerRef().providerPaymentId())) {
            stored = findStored(known, request, providersId, underAnyId);
        }
        String newId = underAnyId && !hasOwnId(request) ? providersId : request.paymentId();
        return new Payment(
                request.caller(),
                stored == null ? newId : stored.payment().paymentId(),
                named.providerRef(),
                named.captured());
    }

    /** A dry run of {@link #findOrRegister} against the {@code known} payments. Earlier refunds are not supported. */
    RegisterAnswer preview(ValidPaymentRequest request, KnownPayments known) {
        return RegisterAnswer.catchingRefusal(() -> {
            StoredPayment stored =
                    findStored(known, request, request.providerRef().providerPaymentId(), true);
            if (stored != null && addsNothing(request, stored.payment())) {
                return new RegisterAnswer.AlreadyRegistered(stored);
            }
            Payment payment = resolveIds(known, request, stored, true);
            PaymentIntake.requireNoConflict(known, payment);
            requireCovered(request, payment);
            return new RegisterAnswer.Registered(new StoredPayment(payment, 0, 0, 0, 0, false));
        });
    }

    /**
     * The balance that an unregistered payment would have, given what its provider shows as refunded. Stores nothing.
     */
    RegisterAnswer previewBalance(Payment payment) {
        return RegisterAnswer.catchingRefusal(() -> {
            boolean canBeRead =
                    providers.get(payment.providerRef().provider()).contract().showsOutflows();
            long captured = payment.captured().minor();
            long left = canBeRead ? Math.clamp(refundableAtProvider(payment), 0, captured) : captured;
            return new RegisterAnswer.Registered(new StoredPayment(payment, 0, 0, captured - left, 0, false));
        });
    }

    private long refundableAtProvider(Payment payment) {
        String name = payment.providerRef().provider();
        ProviderGateway.PaymentResult result = withinReadQuota(
                        name, 1, () -> reader.fetch(payment.query(0, null, 0L), List.of()))
                .result();
        PaymentRead.Described shown = switch (result.read()) {
            case PaymentRead.NoAnswer missing -> throw refusalForFailedRead(name, missing.notSent());
            case PaymentRead.Described answer -> answer;
        };
        long captured = Math.min(shown.captured().minor(), payment.captured().minor());
        if (!shown.captured().currency().equals(payment.captured().currency())) {
            throw new RefusedException(
                    RefusalCode.CURRENCY_MISMATCH, "currency: the provider has captured " + shown.captured());
        }
        if (shown.total() != null) {
            return captured - shown.total().minor();
        }
        if (shown.coverage() != PaymentRead.RefundCoverage.EXPLAINED) {
            throw new RefusedException(
                    RefusalCode.AMOUNT_INVALID, "amount: " + name + " does not show how much is left; give the amount");
        }
        return captured
                - result.refunds().stream()
                        .flatMap(event -> Stream.ofNullable(event.refund()))
                        .filter(refund -> refund.status() != ReportedRefund.Status.FAILED)
                        .mapToLong(refund -> refund.amount() == null
                                ? captured
                                : refund.amount().minor())
                        .sum();
    }

    /** The caller's stored payment that the request refers to; null if it is new. */
    private @Nullable StoredPayment findStored(
            KnownPayments known, ValidPaymentRequest request, String providersId, boolean underAnyId) {
        StoredPayment stored = known.find(request.caller(), request.paymentId()).orElse(null);
        ProviderGateway gateway = providers.find(request.providerRef().provider());
        if (stored != null || !underAnyId || gateway == null) {
            return stored;
        }
        return known.find(new Payment.ProviderRef(request.providerRef().provider(), gateway.account(), providersId))
                .filter(owner -> owner.payment().caller().equals(request.caller()))
                .filter(owner ->
                        !hasOwnId(request) || owner.payment().paymentId().equals(providersId))
                .orElse(null);
    }

    private static boolean hasOwnId(ValidPaymentRequest request) {
        return !request.paymentId().equals(request.providerRef().providerPaymentId());
    }

    // A request without an account matches the stored account, whatever is configured now.
    private boolean addsNothing(ValidPaymentRequest request, Payment stored) {
        ValidPaymentRequest.ProviderRef at = request.providerRef();
        String account =
                Objects.requireNonNullElse(at.account(), stored.providerRef().account());
        return new Payment.ProviderRef(at.provider(), account, at.providerPaymentId()).equals(stored.providerRef())
                && (request.captured() == null || covers(stored.captured(), request.captured()))
                && intake.hasEarlierRefunds(stored, request.earlierRefunds());
    }

    private static boolean covers(Money captured, Money part) {
        return captured.currency().equals(part.currency()) && captured.minor() >= part.minor();
    }

    private static void requireCovered(ValidPaymentRequest request, Payment shown) {
        Money given = request.captured();
        if (given != null && !covers(shown.captured(), given)) {
            boolean isCurrency = !given.currency().equals(shown.captured().currency());
            throw new RefusedException(
                    isCurrency ? RefusalCode.CURRENCY_MISMATCH : RefusalCode.AMOUNT_INVALID,
                    (isCurrency ? "currency" : "captured_minor") + ": the provider has captured " + shown.captured()
                            + ", not " + given);
        }
    }

    private RegisterAnswer registerWithHistory(Payment payment, List<EarlierRefund> refunds) {
        ProviderContract contract =
                providers.get(payment.providerRef().provider()).contract();
        if (!contract.showsOutflows()) {
            return intake.register(payment, new DeclaredHistory(refunds, contract));
        }
        List<String> ids = refunds.stream()
                .flatMap(refund -> Stream.ofNullable(refund.providerRefundId()))
                .toList();
        PaymentReader.Fetched asked = read(payment, ids);
        var shown = (PaymentRead.Described) asked.result().read();
        RegisterAnswer answer = intake.register(
                payment,
                new DeclaredHistory(refunds, contract, shown, asked.result().refunds()));
        if (answer instanceof RegisterAnswer.Refused) {
            return answer;
        }
        // Also store the refunds and disputes that the provider shows and the caller has not declared.
        reader.store(asked);
        return withCurrentBalance(answer, payment);
    }

    /** Whether {@link #lookUp} can ask this provider. Adyen, for example, has no request that shows a payment. */
    public boolean canLookUp(String provider) {
        ProviderGateway gateway = providers.find(provider);
        return gateway != null && gateway.contract().capabilities().readsPayment();
    }

    /**
     * As {@link #findOrRegister}, for an operator who is about to decide on a refund. For example, support has only ch_1 of an order that the
     * shop never registered. Stripe shows pi_1 with 100.00 captured and 30.00 refunded, so the answer has 70.00 left.
     *
     * <p>The provider is always read, and its refunds, disputes and further captures are stored. Nothing is stored unless it answers.
     * A registered payment keeps its owner and its id, and is refused if that owner is not among the {@link VisibleCallers}. Each
     * call that the provider answers is recorded in the audit log.
     *
     * @param request without an amount or earlier refunds
     */
    public RegisterAnswer lookUp(ValidPaymentRequest request, String operator) {
        return RegisterAnswer.catchingRefusal(() -> {
            ValidPaymentRequest.ProviderRef at = request.providerRef();
            // Keep the registered amount where a payment cannot be captured further. A higher amount at the provider is
            // then the caller's mistake, such as dollars for cents, and must go on stopping refunds.
            Payment shown = registeredAt(
                            new Payment.ProviderRef(at.provider(), gateway(at).account(), at.providerPaymentId()))
                    .filter(registered -> !mayHaveFurtherCapture(registered))
                    .orElseGet(() -> identify(request));
            Payment known = registeredAt(shown.providerRef()).orElse(null);
            String newId = hasOwnId(request)
                    ? request.paymentId()
                    : shown.providerRef().providerPaymentId();
            Payment payment = known == null
                    ? new Payment(request.caller(), newId, shown.providerRef(), shown.captured())
                    : withHigherCapture(known, shown.captured());
            PaymentIntake.requireNoConflict(payments, payment);
            PaymentReader.Fetched asked = read(payment, List.of());
            actions.record(new OperatorActions.Action(
                    operator,
                    known == null ? OperatorActions.Kind.REGISTER_PAYMENT : OperatorActions.Kind.READ_PAYMENT,
                    new OperatorActions.ActionTarget(
                            payment.caller().value(), null, payment.paymentId(), payment.captured()),
                    payment.caller() + ", " + at.provider() + " " + at.providerPaymentId(),
                    null));
            RegisterAnswer answer = intake.register(payment);
            if (answer instanceof RegisterAnswer.Refused) {
                return answer;
            }
            reader.storeAndFollowUp(asked);
            return withCurrentBalance(answer, payment);
        });
    }

    private Optional<Payment> registeredAt(Payment.ProviderRef at) {
        return payments.find(at)
                .map(StoredPayment::payment)
                .filter(payment -> VisibleCallers.isVisible(payment.caller().value()));
    }

    /**
     * Raises the payment to the captured amount. A lower amount or another currency is left for the caller to correct.
     */
    private static Payment withHigherCapture(Payment known, Money captured) {
        return covers(captured, known.captured())
                ? new Payment(known.caller(), known.paymentId(), known.providerRef(), captured)
                : known;
    }

    /** The provider's answer, which is not stored yet. Throws a {@link RefusedException} if it does not show the payment. */
    private PaymentReader.Fetched read(Payment payment, List<String> furtherRefundIds) {
        String name = payment.providerRef().provider();
        ProviderContract contract = providers.get(name).contract();
        PaymentReader.Fetched asked = withinReadQuota(
                name,
                contract.looksUpByDifference() ? contract.requestsPerSend() : REQUESTS_FOR_A_READ,
                () -> reader.fetch(payment.query(0, null, null), furtherRefundIds));
        if (asked.result().read() instanceof PaymentRead.NoAnswer missing) {
            throw refusalForFailedRead(name, missing.notSent());
        }
        return asked;
    }

    private RegisterAnswer withCurrentBalance(RegisterAnswer answer, Payment payment) {
        StoredPayment stored =
                payments.find(payment.caller(), payment.paymentId()).orElseThrow();
        return answer instanceof RegisterAnswer.AlreadyRegistered
                ? new RegisterAnswer.AlreadyRegistered(stored)
                : new RegisterAnswer.Registered(stored);
    }

    /** Replaces a registration that was wrong. See {@link PaymentIntake#correct}. The request's earlier refunds are not read. */
    public RegisterAnswer correct(ValidPaymentRequest request) {
        return RegisterAnswer.catchingRefusal(() -> {
            Payment corrected = identify(request);
            PaymentIntake.requireOwner(payments, corrected);
            requireCovered(request, corrected);
            return intake.correct(corrected);
        });
    }

    /** Whether {@link #refreshCapture} can find a further capture of this payment. A provider without keys captures once. */
    boolean mayHaveFurtherCapture(Payment stored) {
        ProviderGateway gateway = providers.find(stored.providerRef().provider());
        return gateway != null
                && gateway.account().equals(stored.providerRef().account())
                && gateway.contract().capabilities().readsPayment()
                && !gateway.contract().looksUpByDifference();
    }

    /** Raises the payment's amount to what its provider has captured by now. */
    RegisterAnswer refreshCapture(Payment stored) {
        Payment.ProviderRef at = stored.providerRef();
        return register(new ValidPaymentRequest(
                stored.caller(),
                stored.paymentId(),
                new ValidPaymentRequest.ProviderRef(at.provider(), at.account(), at.providerPaymentId()),
                null));
    }

    /** The payment as it would be stored. Where its provider has been asked, its id and amount are the provider's. */
    private Payment identify(ValidPaymentRequest request) {
        String name = request.providerRef().provider();
        ProviderGateway gateway = gateway(request.providerRef());
        String id = request.providerRef().providerPaymentId();
        Money captured = request.captured();
        try {
            if (captured == null || gateway.isOtherFormOfId(id)) {
                FoundPayment found = findCaptured(name, gateway, id);
                id = found.providerPaymentId();
                captured = found.captured();
            }
            gateway.requirePaymentId(id);
        } catch (IllegalArgumentException malformed) {
            throw new RefusedException(RefusalCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
        requireRefundable(name, gateway, captured);
        return new Payment(
                request.caller(), request.paymentId(), new Payment.ProviderRef(name, gateway.account(), id), captured);
    }

    private ProviderGateway gateway(ValidPaymentRequest.ProviderRef at) {
        ProviderGateway gateway = providers.find(at.provider());
        if (gateway == null) {
            throw new RefusedException(
                    RefusalCode.PROVIDER_UNKNOWN, "provider: " + at.provider() + " is not configured");
        }
        if (at.account() != null && !at.account().equals(gateway.account())) {
            // Refunds of a payment of another account would wait for ever, because no worker could send them.
            throw new RefusedException(
                    RefusalCode.PROVIDER_UNKNOWN,
                    "provider_account: the only account at " + at.provider() + " that is configured here is "
                            + gateway.account() + "; name that one, or leave the field out");
        }
        return gateway;
    }

    private static void requireRefundable(String name, ProviderGateway gateway, Money captured) {
        String currency = captured.currency();
        if (!Money.isInUse(currency)) {
            throw new RefusedException(
                    RefusalCode.CURRENCY_INVALID,
                    "currency must be one that is in use today, such as EUR; " + currency + " is not");
        }
        if (!gateway.supportsCurrency(currency)) {
            throw new RefusedException(
                    RefusalCode.BODY_INVALID,
                    "currency: " + name + " is not supported in " + currency + "; see its page in docs/providers");
        }
        String amountError = gateway.contract().capabilities().amountError(captured);
        if (amountError != null) {
            throw new RefusedException(RefusalCode.BODY_INVALID, "captured_minor: " + amountError);
        }
    }

    private FoundPayment findCaptured(String name, ProviderGateway gateway, String id) {
        FoundPayment found = gateway.contract().capabilities().readsPayment()
                ? withinReadQuota(name, 1, () -> Optional.ofNullable(findAtProvider(name, gateway, id)))
                        .orElse(null)
                : null;
        if (found == null) {
            throw new RefusedException(
                    RefusalCode.BODY_INVALID,
                    "captured_minor and currency must be given, because " + name + " cannot be asked for them");
        }
        if (found.captured().minor() == 0) {
            throw new RefusedException(
                    RefusalCode.PAYMENT_UNKNOWN,
                    "provider_payment_id: nothing of this payment is captured yet; repeat this request after its capture");
        }
        return found;
    }

    private @Nullable FoundPayment findAtProvider(String name, ProviderGateway gateway, String id) {
        try {
            return gateway.findPayment(id);
        } catch (PaymentReadException missing) {
            if (missing.notSent().lockOut() != null) {
                controls.lockOut(name, missing.notSent().lockOut());
            }
            throw refusalForFailedRead(name, missing.notSent());
        }
    }

    /** Calls the provider within the share of its rate limit that such reads have, waiting a few seconds at most. */
    private <T> T withinReadQuota(String name, int requests, Supplier<T> call) {
        Semaphore slots = calls.computeIfAbsent(name, any -> new Semaphore(MAX_CONCURRENT_CALLS, true));
        double requestsPerSecond = Objects.requireNonNull(providers.requestsPerSecond(controls.get(name)));
        try {
            if (controls.lockOutLeft(name).isPositive()
                    || !slots.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw refusalWhileBusy(name);
            }
            try {
                Thread.sleep(quota.reserve(name, requestsPerSecond, requests, LONGEST_WAIT)
                        .orElseThrow(() -> refusalWhileBusy(name)));
                return call.get();
            } finally {
                slots.release();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw refusalWhileBusy(name);
        }
    }

    private static RefusedException refusalWhileBusy(String name) {
        return refusalForFailedRead(name, new NotSent("its rate limit allows no request now"));
    }

    private static RefusedException refusalForFailedRead(String name, NotSent why) {
        return SendRules.consequence(why.reason()).effect().isTemporary()
                ? new RefusedException(
                        RefusalCode.PROVIDER_UNAVAILABLE,
                        name + " must be asked about the payment, and has not answered (" + why.why()
                                + "); nothing was stored: repeat the same request in a moment")
                : new RefusedException(
                        RefusalCode.PAYMENT_UNKNOWN,
                        "provider_payment_id: " + name + " shows no refundable payment of this id (" + why.why()
                                + "); check the id, and that it is of the configured account");
    }
}
