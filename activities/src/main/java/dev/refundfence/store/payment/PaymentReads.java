package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.READ_REQUESTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Backoff;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.rules.SendRules;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * When a payment is read at its provider, apart from the read before a send (docs/explanation/outflows.md).
 *
 * <p>For example, a webhook says that 10.00 of a payment is refunded, and our records have 30.00. No money can be counted, but a refund
 * may have come back. The {@link #request} makes a read due and stops the payment's sends. It also raises the payment's read version,
 * so that a read which began before the webhook does not answer it.
 *
 * <p>The static methods run in the caller's transaction. The others are thread-safe, also across processes.
 */
public final class PaymentReads {
    private static final Duration WHILE_DISPUTED = Duration.ofHours(6);

    private final Transactions transactions;
    private final Duration lease;

    /** {@code lease}: how long after a claim the read is due again, in case its holder dies. */
    public PaymentReads(Transactions transactions, Duration lease) {
        this.transactions = transactions;
        this.lease = lease;
    }

    /** Makes a read due. No money leaves the payment until a read has explained it, or operators have accepted its case. */
    public static void request(LockedPayment payment) {
        insertRequest(payment.sql, payment.at());
        outdate(payment);
        schedule(payment);
        payment.recount();
    }

    /** The same for a payment that was not registered a moment ago. The request waits for that registration. */
    public static void requestOnceRegistered(DSLContext sql, Payment.At at) {
        insertRequest(sql, at);
        // Again, because a registration that began meanwhile may have missed this request.
        Optional.ofNullable(LockedPayment.lock(sql, at)).ifPresent(PaymentReads::request);
    }

    /** An unproven outflow counts on one payment, although reports may name two. Requests a read of the one that does not have it. */
    static void requestIfPassedOver(DSLContext sql, OutflowsRecord row, List<String> providerPaymentIds) {
        List<LockedPayment> named =
                LockedPayment.lock(sql, row.getProvider(), row.getProviderAccount(), providerPaymentIds);
        named.stream()
                .filter(payment -> !(payment.row.getScope().equals(row.getScope())
                        && payment.row.getPaymentId().equals(row.getPaymentId())))
                .forEach(PaymentReads::request);
        if (named.isEmpty()) {
            providerPaymentIds.stream()
                    .filter(id -> !Outflows.paymentIds(row).contains(id))
                    .forEach(id -> requestOnceRegistered(
                            sql, new Payment.At(row.getProvider(), row.getProviderAccount(), id)));
        }
    }

    /** Applies a request that came before this transaction registered the payment. Returns whether there is one. */
    static boolean adopt(DSLContext sql, Payment.At at) {
        // The lock waits for a request that is being stored.
        boolean isRequested = sql.selectOne()
                        .from(READ_REQUESTS)
                        .where(Balances.is(READ_REQUESTS, at))
                        .forUpdate()
                        .fetchOne()
                != null;
        if (isRequested) {
            request(Objects.requireNonNull(LockedPayment.lock(sql, at)));
        }
        return isRequested;
    }

    /** Makes a read due, which no send waits for. */
    public static void schedule(LockedPayment payment) {
        payment.row.setReadDueAt(payment.lockedAt);
    }

    /** No read that has begun counts any more. */
    static void outdate(LockedPayment payment) {
        payment.row.setReadVersion(payment.row.getReadVersion() + 1);
    }

    /** The event that ends a dispute may be lost, so a payment with an open dispute always has a read scheduled. */
    static void pollWhileDisputed(LockedPayment payment) {
        PaymentsRecord row = payment.row;
        if (row.getReadDueAt() == null && row.getDisputeOpen()) {
            row.setReadDueAt(payment.lockedAt.plus(WHILE_DISPUTED));
        }
    }

    /** Lets money leave the payment again. */
    public static void endRequest(LockedPayment payment) {
        if (payment.sql
                        .deleteFrom(READ_REQUESTS)
                        .where(Balances.is(READ_REQUESTS, payment.at()))
                        .execute()
                > 0) {
            payment.recount();
        }
    }

    /** Whether the payment waits for a read. */
    static PaymentBooks.Read needed(DSLContext sql, PaymentsRecord payment) {
        // Each request raises the version, which spares most payments the statement.
        Boolean overdue = payment.getReadVersion() == 0
                ? null
                : sql.fetchValue(READ_REQUESTS.OVERDUE, Balances.is(READ_REQUESTS, Balances.at(payment)));
        if (overdue == null) {
            return PaymentBooks.Read.NOT_NEEDED;
        }
        return overdue ? PaymentBooks.Read.OVERDUE : PaymentBooks.Read.AWAITED;
    }

    /** A read that is under way. {@code version} and {@code leaseUntil} are the payment's read version and due time as the claim left them. */
    public record Claim(Payment payment, long version, Instant leaseUntil) {}

    /** Claims a read that the dispatcher has admitted. Empty if it is no longer due, or cannot be made: a request is then a case at once. */
    public Optional<Claim> claim(String scope, String paymentId, ProviderContract contract) {
        return transactions.write(sql -> {
            LockedPayment payment = LockedPayment.lockExisting(sql, scope, paymentId);
            PaymentsRecord row = payment.row;
            Instant now = DatabaseClock.read(sql);
            if (row.getReadDueAt() == null || row.getReadDueAt().isAfter(now)) {
                return Optional.empty();
            }
            // A list of refunds answers a request, but shows no dispute.
            if (!contract.terms().readsPayment()
                    && (!contract.showsOutflows() || needed(sql, row) == PaymentBooks.Read.NOT_NEEDED)) {
                row.setReadDueAt(null);
                markOverdue(payment);
                return Optional.empty();
            }
            row.setReadDueAt(now.plus(Collections.max(List.of(lease, contract.longestCall()))));
            return Optional.of(new Claim(Balances.payment(row), row.getReadVersion(), row.getReadDueAt()));
        });
    }

    /** Ends a read whose refunds and disputes are stored already, and schedules the next one if any is needed. */
    public void conclude(Claim claim, PaymentRead read, ProviderContract contract) {
        transactions.write(sql -> {
            LockedPayment payment = LockedPayment.lock(sql, claim.payment().at());
            if (payment == null) {
                // Its caller has corrected its id meanwhile.
                return false;
            }
            if (read instanceof PaymentRead.Shown shown && shown.refunds() != PaymentRead.Refunds.EXPLAINED) {
                countUnlisted(payment, shown.hint());
            } else if (read instanceof PaymentRead.Shown && payment.row.getReadVersion() == claim.version()) {
                endRequest(payment);
            }
            Instant now = DatabaseClock.read(sql);
            Instant requestedAt = sql.fetchValue(
                    READ_REQUESTS.REQUESTED_AT,
                    Balances.is(READ_REQUESTS, claim.payment().at()));
            if (requestedAt != null
                    && !now.isBefore(requestedAt.plus(contract.timeLimits().unknownFor()))) {
                markOverdue(payment);
            }
            // Any other due time is that of a newer report or claim.
            if (claim.leaseUntil().equals(payment.row.getReadDueAt())) {
                Duration pause = pause(payment, requestedAt, read, contract, now);
                payment.row.setReadDueAt(pause == null ? null : now.plus(pause));
            }
            return true;
        });
    }

    /** Counts what the provider's total has beyond our records, although its list does not name that money. */
    private static void countUnlisted(LockedPayment payment, @Nullable PaymentHint seen) {
        if (seen != null && payment.books().hasUndecidedExcess(seen.refunded())) {
            Outflows.hint(payment, payment.origin(Outflow.Source.LOOKUP, Origin.Grade.HINT, true), seen);
        }
    }

    /** The time until the next read; null if none is needed. {@code requestedAt}: of the open request; null if there is none. */
    private static @Nullable Duration pause(
            LockedPayment payment,
            @Nullable Instant requestedAt,
            PaymentRead read,
            ProviderContract contract,
            Instant now) {
        ProviderContract.TimeLimits limits = contract.timeLimits();
        // A payment that the provider does not know would be asked for in vain for ever.
        boolean mayAnswerLater = read instanceof PaymentRead.NoAnswer none
                && SendRules.consequence(none.notSent().reason()).effect().passes();
        if (requestedAt != null || mayAnswerLater) {
            Duration longest = limits.polling().getLast();
            Duration waited = requestedAt == null ? longest : Duration.between(requestedAt, now);
            return Backoff.atLeastAsAsked(
                    Collections.max(List.of(limits.polling().getFirst(), Collections.min(List.of(waited, longest)))),
                    read instanceof PaymentRead.NoAnswer missing ? missing.notSent() : null);
        }
        // Without keys, no webhook tells of a late send or of a dashboard refund beside a transfer. So the payment is
        // read when the send can no longer arrive, and then ever more rarely.
        Instant since = contract.goesByDifference() ? lastUnpaidSendOrTransfer(payment) : null;
        return since == null || now.isAfter(since.plus(limits.pendingFor()))
                ? null
                : Collections.max(List.of(contract.sendShowsWithin(), Duration.between(since, now)));
    }

    /** When a refund whose send may have been executed last ended unpaid, or a transfer was last confirmed; null if never. */
    private static @Nullable Instant lastUnpaidSendOrTransfer(LockedPayment payment) {
        PaymentBooks books = payment.allBooks();
        Stream<Instant> sends = payment
                .sql
                .select(REFUND_JOBS.ID, REFUND_JOBS.CLOSED_AT)
                .from(REFUND_JOBS)
                .where(
                        REFUND_JOBS.SCOPE.eq(payment.row.getScope()),
                        REFUND_JOBS.PAYMENT_ID.eq(payment.row.getPaymentId()))
                .and(REFUND_JOBS.CLOSED_AT.isNotNull())
                .fetch()
                .stream()
                .filter(job -> books.refund(job.value1()).mayBePaidLate())
                .map(job -> job.value2());
        Stream<Instant> transfers = books.outflows().stream()
                .filter(outflow -> outflow.kind() == Outflow.Kind.TRANSFER)
                .flatMap(transfer -> Stream.ofNullable(transfer.confirmedAt()));
        return Stream.concat(sends, transfers).max(Comparator.naturalOrder()).orElse(null);
    }

    private static void markOverdue(LockedPayment payment) {
        int marked = payment.sql
                .update(READ_REQUESTS)
                .set(READ_REQUESTS.OVERDUE, true)
                .where(Balances.is(READ_REQUESTS, payment.at()), READ_REQUESTS.OVERDUE.isFalse())
                .execute();
        if (marked > 0) {
            payment.recount();
        }
    }

    private static void insertRequest(DSLContext sql, Payment.At at) {
        // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
        sql.execute(
                "INSERT INTO read_requests (provider, provider_account, provider_payment_id, requested_at)"
                        + " VALUES (?, ?, ?, UTC_TIMESTAMP(6)) ON DUPLICATE KEY UPDATE overdue = overdue",
                at.provider(),
                at.account(),
                at.providerPaymentId());
    }
}
