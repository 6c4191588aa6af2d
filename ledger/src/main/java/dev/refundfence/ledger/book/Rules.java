package dev.refundfence.ledger.book;

import dev.refundfence.core.Money;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult.NotAppliedReason;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.RefundChange.Transition;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.Wallets.OpenRequest;
import java.util.Currency;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates requests and decides their results, as pure functions of rows that the calling transaction has locked. */
final class Rules {

    // Metals, test codes and "no currency" have no minor unit, so an integer amount of them means nothing.
    private static final Set<String> CURRENCIES_WITH_MINOR_UNIT = Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getDefaultFractionDigits() >= 0)
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    private Rules() {}

    static Optional<Rejection> validate(EntryRequest request) {
        if (request.key().txId().equals(request.referencedDebit())) {
            return reject(
                    Reason.REF_TX_INVALID, "ref_tx is the request's own Idempotency-Key; give the request its own key");
        }
        return switch (request) {
            case EntryRequest.Debit debit -> validate(debit.movement());
            case EntryRequest.Refund refund -> validate(refund.movement());
            case EntryRequest.Settlement settlement -> Optional.empty();
        };
    }

    private static Optional<Rejection> validate(Movement movement) {
        if (!CURRENCIES_WITH_MINOR_UNIT.contains(movement.currency())) {
            return unknownCurrency();
        }
        if (movement.amountMinor() < 1 || movement.amountMinor() > Money.MAX_MINOR) {
            return reject(Reason.AMOUNT_INVALID, "amount_minor must be from 1 to " + Money.MAX_MINOR + " minor units");
        }
        return Optional.empty();
    }

    static Optional<Rejection> validate(OpenRequest opening) {
        if (!CURRENCIES_WITH_MINOR_UNIT.contains(opening.currency())) {
            return unknownCurrency();
        }
        if (opening.balanceMinor() < 0 || opening.balanceMinor() > Money.MAX_MINOR) {
            return reject(Reason.AMOUNT_INVALID, "balance_minor must be from 0 to " + Money.MAX_MINOR + " minor units");
        }
        return Optional.empty();
    }

    static Status debitStatus(long balanceMinor, long amountMinor) {
        return balanceMinor >= amountMinor ? Status.OK : Status.INSUFFICIENT_FUNDS;
    }

    /** The status that a refund of this amount gets: OK, or why the debit cannot be refunded that much. */
    static Status refundStatus(StoredEntry debit, long amountMinor) {
        if (debit.status() != Status.OK) {
            return Status.NOTHING_TO_REFUND;
        }
        return switch (debit.totals().state()) {
            case SETTLED -> Status.ALREADY_SETTLED;
            case OPEN, REFUNDED ->
                statusForAmount(debit.movement().amountMinor() - debit.totals().refundedOrPendingMinor(), amountMinor);
        };
    }

    private static Status statusForAmount(long refundableMinor, long amountMinor) {
        if (refundableMinor == 0) {
            return Status.NOTHING_TO_REFUND;
        }
        return amountMinor <= refundableMinor ? Status.OK : Status.EXCEEDS_REFUNDABLE;
    }

    /** The status that a settlement gets: OK, or why the debit cannot be made final. */
    static Status settlementStatus(StoredEntry debit) {
        if (debit.status() != Status.OK) {
            return Status.NOTHING_TO_SETTLE;
        }
        return switch (debit.totals().state()) {
            case OPEN -> Status.OK;
            case REFUNDED -> Status.ALREADY_REFUNDED;
            case SETTLED -> Status.ALREADY_SETTLED;
        };
    }

    /** Why {@code transition} is not allowed for the refund; empty if it is. {@code balanceMinor} is the balance of the refund's wallet. */
    static Optional<NotAppliedReason> whyNotApplicable(Transition transition, StoredEntry refund, long balanceMinor) {
        long balanceChange = transition.balanceChange(refund.movement().amountMinor());
        if (refund.status() != transition.from) {
            return Optional.of(NotAppliedReason.WRONG_STATUS);
        }
        if (balanceChange < 0 && refund.totals().refundedMinor() == 0) {
            return Optional.of(NotAppliedReason.NOTHING_WAS_PAID);
        }
        return balanceMinor + balanceChange < 0 ? Optional.of(NotAppliedReason.BALANCE_TOO_LOW) : Optional.empty();
    }

    /** Rejects a refund unless it references a debit of the same wallet and currency. */
    static Optional<Rejection> rejectUnlessMatchingDebit(StoredEntry referenced, Movement refund) {
        String reference = describeReference(referenced.key());
        Movement debit = referenced.movement();
        if (referenced.op() != Op.DEBIT) {
            return rejectUnlessDebit(referenced);
        }
        if (!debit.accountId().equals(refund.accountId())) {
            return reject(
                    Reason.ACCOUNT_MISMATCH, reference + " belongs to another account; send the debit's account_id");
        }
        if (!debit.currency().equals(refund.currency())) {
            return reject(Reason.CURRENCY_MISMATCH, reference + " is in " + debit.currency() + "; send that currency");
        }
        return Optional.empty();
    }

    static Optional<Rejection> rejectUnlessDebit(StoredEntry referenced) {
        return referenced.op() == Op.DEBIT
                ? Optional.empty()
                : reject(
                        Reason.REF_TX_INVALID,
                        describeReference(referenced.key())
                                + " is not a debit; set ref_tx to the debit's Idempotency-Key");
    }

    /**
     * Rejects a settlement whose debit is unknown. The rejection is not stored under the settlement's idempotency key, because the debit may
     * still arrive and the settlement can then be repeated.
     */
    static Rejection rejectUnknownDebit(EntryKey debit) {
        return new Rejection(
                Reason.REF_TX_UNKNOWN,
                describeReference(debit)
                        + " is not a known debit of this caller; send the debit, then retry this request");
    }

    private static String describeReference(EntryKey debit) {
        return "ref_tx " + debit.txId();
    }

    private static Optional<Rejection> unknownCurrency() {
        return reject(Reason.CURRENCY_INVALID, "currency must be an ISO 4217 code with a minor unit, such as TWD");
    }

    private static Optional<Rejection> reject(Reason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
