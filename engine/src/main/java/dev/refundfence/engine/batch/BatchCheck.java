package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.batch.CheckedPayments.ProjectedPayment;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.LineIntake;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.intake.PaymentPreviews.FetchResult;
import dev.refundfence.engine.intake.RefreshResult;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.intake.RejectionMessages;
import dev.refundfence.engine.intake.Replays;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest.ProviderRef;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Checks one chunk of a batch's lines. The check registers no payment and reserves no amount, so an incorrect file leaves nothing behind
 * that could block the corrected file. The results are committed together with the cursor {@code batches.checked_lines}, and only if no
 * other instance has moved that cursor.
 *
 * <p>For example, a payment of 100.00 has three lines: 30.00, "all" and 5.00. The second line resolves to 70.00, and the third is rejected.
 *
 * <p>Each instance of this class checks one chunk, on one thread.
 */
final class BatchCheck {
    private static final int LINES_PER_CHUNK = 500;
    // Fetching payments from a provider is slow. A chunk ends after this time, so that progress is visible and other
    // batches get a turn. It must be shorter than a runner's lease, or two instances would fetch the same payments.
    private static final Duration MAX_CHUNK_TIME = Duration.ofSeconds(3);
    // Some payments need several sequential requests. Results that were fetched for lines past this time limit are
    // discarded.
    private static final Duration MAX_TIME_FOR_FURTHER_READS = Duration.ofSeconds(45);
    private static final Duration MIN_RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration RETRY_UNREADABLE_FOR = Duration.ofSeconds(30);
    private static final int MAX_UNREADABLE = 10;

    private final Transactions transactions;
    private final LineIntake intake;
    private final BatchProviders providers;
    private final BatchesRecord batch;
    private final Caller caller;
    private final CheckedPayments payments;
    private final Map<List<String>, BatchReports.Total> totals = new LinkedHashMap<>();
    // Lines with the same operation key but different values are variants. This has the first line number of each.
    private Map<String, List<Integer>> variantStartLinesByKey = Map.of();
    private Map<String, SuccessorKeys.Latest> latestByKey = Map.of();
    private final Set<String> paymentsComparedWithProvider = new HashSet<>();
    private Map<Integer, Integer> withdrawnLookalikesByLine = Map.of();
    private boolean needsApproval;

    BatchCheck(Transactions transactions, LineIntake intake, BatchProviders providers, BatchesRecord batch) {
        this.transactions = transactions;
        this.intake = intake;
        this.providers = providers;
        this.batch = batch;
        this.caller = new Caller(batch.getCaller());
        this.payments = new CheckedPayments(transactions, batch.getId(), batch.getCaller());
        this.needsApproval = batch.getNeedsApproval();
        BatchRows.totals(batch)
                .forEach(total ->
                        totals.put(List.of(total.provider(), total.amount().currency()), total));
    }

    /** Returns whether any verdict was stored; false, for example, while the next line needs a provider that does not respond. */
    boolean checkChunk() {
        List<BatchLinesRecord> lines = transactions.read(this::readChunkAndLoadVariants);
        Map<Integer, BatchLine.Request> requests = lines.stream()
                .filter(line -> line.getRequest() != null)
                .collect(Collectors.toMap(
                        BatchLinesRecord::getLine,
                        line -> BatchRows.parseJson(line.getRequest(), BatchLine.Request.class)));
        latestByKey = findLatestKeys(requests.values());
        withdrawnLookalikesByLine = transactions.read(tx -> UnidentifiedWithdrawals.countLookalikes(tx, batch, lines));
        payments.load(
                requests.values().stream()
                        .map(BatchLine.Request::paymentId)
                        .flatMap(id -> Stream.of(id, PaymentIds.withoutNumberSign(id)))
                        .toList(),
                requests.values().stream()
                        .flatMap(request -> Stream.ofNullable(request.payment()))
                        .map(payment -> payment.providerRef().providerPaymentId())
                        .toList());
        Map<Integer, ProviderRef> paymentsToFetch = paymentsToFetch(lines, requests);
        Map<ProviderRef, FetchResult> fetched =
                providers.payments().fetchAll(new LinkedHashSet<>(paymentsToFetch.values()), MAX_CHUNK_TIME);
        // A line may have a charge's ID, while its payment is stored under the ID of the payment intent.
        List<String> canonicalIds = new ArrayList<>();
        fetched.forEach((ref, result) -> {
            FoundPayment found = result.payment();
            if (found != null && !found.providerPaymentId().equals(ref.providerPaymentId())) {
                canonicalIds.add(found.providerPaymentId());
            }
        });
        if (!canonicalIds.isEmpty()) {
            payments.load(canonicalIds, canonicalIds);
        }
        long began = System.nanoTime();
        List<BatchVerdictsRecord> verdicts = new ArrayList<>();
        for (BatchLinesRecord line : lines) {
            BatchLine.Request request = requests.get(line.getLine());
            ProviderRef asked = paymentsToFetch.get(line.getLine());
            FetchResult shown = asked == null ? FetchResult.NOTHING : fetched.get(asked);
            if (shown == null) {
                break;
            }
            var verdict = new BatchVerdictsRecord();
            verdict.setBatchId(line.getBatchId());
            verdict.setLine(line.getLine());
            verdict.setWarnings("");
            verdict.setRefundKey(request == null ? null : latest(request).key());
            // Even a rejected line protects the payment that it names, if somebody withdraws it.
            verdict.setPaymentId(request == null ? null : storedIdOf(request));
            try {
                checkLine(line, request, asked == null ? null : shown, verdict);
            } catch (RejectedException rejected) {
                RegistrationResult.Rejected rejection = rejected.toResult();
                CheckedLine.markRejected(verdict, rejection.code().word(), rejection.message());
            }
            if (RejectionCode.PROVIDER_UNAVAILABLE.word().equals(verdict.getCode())) {
                if (!verdicts.isEmpty()) {
                    break;
                }
                if (!shouldRejectNextLine()) {
                    noteWait(line, verdict);
                    return false;
                }
            }
            verdict.setWaitingAt(verdict.getVerdict().isPayable() ? verdict.getProvider() : null);
            verdicts.add(verdict);
            if (System.nanoTime() - began > MAX_TIME_FOR_FURTHER_READS.toNanos()) {
                break;
            }
        }
        return !verdicts.isEmpty() && storeVerdicts(verdicts);
    }

    /** A key is used up if its refund finished unpaid. For an "all" line, the key is also used up if it refunded a specific amount. */
    private Map<String, SuccessorKeys.Latest> findLatestKeys(Collection<BatchLine.Request> requests) {
        Map<String, Boolean> asksForAllByKey = requests.stream()
                .collect(Collectors.toMap(
                        request -> request.key().value(),
                        request -> request.amountMinor() == null,
                        Boolean::logicalAnd));
        return transactions.read(tx -> SuccessorKeys.findLatest(
                tx,
                batch.getCaller(),
                asksForAllByKey.keySet(),
                (key, refund) -> SuccessorKeys.hasEndedUnpaid(refund)
                        || (asksForAllByKey.getOrDefault(key, false)
                                && refund.state() == RefundState.SUCCEEDED
                                && !refund.asksForAll())));
    }

    private SuccessorKeys.Latest latest(BatchLine.Request request) {
        return Objects.requireNonNull(latestByKey.get(request.key().value()));
    }

    /**
     * Returns the payments to fetch from the provider, by line number. It omits lines whose payment an earlier line of this chunk
     * registers. It also omits lines that cannot be paid, unless only the provider can identify their payment.
     */
    private Map<Integer, ProviderRef> paymentsToFetch(
            List<BatchLinesRecord> lines, Map<Integer, BatchLine.Request> requests) {
        Map<Integer, ProviderRef> byLine = new LinkedHashMap<>();
        for (BatchLinesRecord line : lines) {
            BatchLine.Request request = requests.get(line.getLine());
            if (request == null
                    || !List.of(line.getLine()).equals(variantStartLinesByKey.get(line.getOperationKey()))) {
                continue;
            }
            ProjectedPayment known = payments.findNamed(request.paymentId());
            ProviderRef named =
                    request.payment() == null ? null : request.payment().providerRef();
            boolean namesKnownPayment = known != null
                    && (named == null || named.providerPaymentId().equals(known.row.getProviderPaymentId()));
            if (latest(request).isWithdrawn()
                    || (namesKnownPayment && latest(request).refund() != null)) {
                continue;
            }
            if (named != null) {
                byLine.put(line.getLine(), named);
            } else if (known != null && !PaymentTables.toPayment(known.row).isMovedAway()) {
                PaymentsRecord row = known.row;
                byLine.put(
                        line.getLine(),
                        new ProviderRef(
                                row.getProvider(),
                                row.getProviderAccount(),
                                row.getProviderPaymentId(),
                                row.getSeller()));
            }
        }
        return byLine;
    }

    /**
     * Whether to reject the next line because its payment cannot be fetched. For example, if PayPal keeps returning 500 for one capture,
     * the other 99,999 lines should not wait for it. After ten such lines with no valid line between them, the provider is probably down,
     * so the check waits instead of rejecting more.
     */
    private boolean shouldRejectNextLine() {
        Field<Integer> lastReadyLine = DSL.select(DSL.coalesce(DSL.max(BATCH_VERDICTS.LINE), 0))
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"))
                .where(BATCH_VERDICTS.BATCH_ID.eq(batch.getId()), BATCH_VERDICTS.VERDICT.eq(LineVerdict.READY))
                .asField();
        return batch.getNote() != null
                && transactions.read(tx -> movedAt().plus(RETRY_UNREADABLE_FOR).isBefore(DatabaseClock.read(tx))
                        && tx.fetchCount(
                                        BATCH_VERDICTS,
                                        BATCH_VERDICTS.BATCH_ID.eq(batch.getId()),
                                        BATCH_VERDICTS.VERDICT.eq(LineVerdict.REJECTED),
                                        BATCH_VERDICTS.LINE.gt(lastReadyLine),
                                        BATCH_VERDICTS.CODE.eq(RejectionCode.PROVIDER_UNAVAILABLE.word()))
                                < MAX_UNREADABLE);
    }

    private Instant movedAt() {
        return Objects.requireNonNullElse(batch.getRunnerUntil(), batch.getChangedAt());
    }

    /** Each pause before the next try is as long as the wait so far, within limits. */
    private void noteWait(BatchLinesRecord line, BatchVerdictsRecord verdict) {
        String note =
                BatchRows.truncate("checking is delayed at line " + line.getFileLine() + ": " + verdict.getMessage());
        Duration waited = Duration.between(movedAt(), transactions.read(DatabaseClock::read));
        Duration pause = Duration.ofMillis(
                Math.clamp(waited.toMillis(), MIN_RETRY_PAUSE.toMillis(), RETRY_UNREADABLE_FOR.toMillis()));
        transactions.write(tx -> tx.update(BATCHES)
                .set(BATCHES.NOTE, note)
                .set(BATCHES.CHECK_RETRY_AT, DatabaseClock.nowPlus(pause))
                .where(BATCHES.ID.eq(batch.getId()), BATCHES.STATE.eq(BatchState.CHECKING))
                .and(BATCHES.CHECKED_LINES.eq(batch.getCheckedLines()))
                .execute());
    }

    /** While the check waits for a payment, the chunk is only that line. */
    private List<BatchLinesRecord> readChunkAndLoadVariants(Tx tx) {
        List<BatchLinesRecord> lines = tx.selectFrom(BATCH_LINES.forceIndex("PRIMARY"))
                .where(BATCH_LINES.BATCH_ID.eq(batch.getId()), BATCH_LINES.LINE.gt(batch.getCheckedLines()))
                .orderBy(BATCH_LINES.LINE)
                .limit(batch.getNote() == null ? LINES_PER_CHUNK : 1)
                .fetch();
        List<String> keys = lines.stream()
                .flatMap(line -> Stream.ofNullable(line.getOperationKey()))
                .toList();
        Field<Integer> first = DSL.min(BATCH_LINES.LINE);
        variantStartLinesByKey = tx.select(BATCH_LINES.OPERATION_KEY, first)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .where(BATCH_LINES.BATCH_ID.eq(batch.getId()), BATCH_LINES.OPERATION_KEY.in(keys))
                .groupBy(BATCH_LINES.BATCH_ID, BATCH_LINES.OPERATION_KEY, BATCH_LINES.FINGERPRINT)
                .fetchGroups(BATCH_LINES.OPERATION_KEY, first);

        return lines;
    }

    /** {@code shown} is null if the provider was not asked for this line. Throws a {@link RejectedException} about the payment. */
    private void checkLine(
            BatchLinesRecord line,
            BatchLine.@Nullable Request request,
            @Nullable FetchResult shown,
            BatchVerdictsRecord verdict) {
        List<Integer> firstLineOfEachVariant = variantStartLinesByKey.getOrDefault(line.getOperationKey(), List.of());
        if (LineVerdict.LEFT_OUT.word().equals(line.getErrorCode())) {
            verdict.setVerdict(LineVerdict.LEFT_OUT);
            verdict.setMessage(line.getErrorMessage());
        } else if (request == null) {
            CheckedLine.markRejected(verdict, line.getErrorCode(), line.getErrorMessage());
        } else if (latest(request).isWithdrawn()) {
            verdict.setVerdict(LineVerdict.WITHDRAWN);
            payments.noteWithdrawn(new WithdrawnLines.Line(
                    batch.getId(), verdict.getPaymentId(), latest(request).key(), Set.of(), true));
        } else if (firstLineOfEachVariant.size() > 1) {
            CheckedLine.markRejected(
                    verdict,
                    LineResult.KEY_REPEATED,
                    "operation_key: another line has the same key, but may be a different refund."
                            + " Give each refund its own key, or delete the incorrect line."
                            + " For an export, set item_column to the column with the ticket or item number");
        } else if (!firstLineOfEachVariant.contains(line.getLine())) {
            verdict.setVerdict(LineVerdict.DUPLICATE);
            verdict.setPaymentId(null);
            verdict.setMessage("operation_key: an earlier line has the same key and values, so this one is skipped");
        } else {
            checkRefund(request, findPayment(request, shown, verdict), verdict);
        }
    }

    /** The id under which the line's payment is stored; the line's own if no payment has that id. */
    private String storedIdOf(BatchLine.Request request) {
        ProjectedPayment named = payments.findNamed(request.paymentId());
        return named == null ? request.paymentId() : named.row.getPaymentId();
    }

    /**
     * Returns the line's payment, including the provider's data. Returns null if the payment is unknown and the line has no provider
     * columns.
     */
    private @Nullable ProjectedPayment findPayment(
            BatchLine.Request request, @Nullable FetchResult shown, BatchVerdictsRecord verdict) {
        String namedId = storedIdOf(request);
        Payment brought = request.payment() == null
                ? null
                : providers
                        .payments()
                        .resolve(
                                request.payment().withPaymentId(namedId),
                                Objects.requireNonNullElse(shown, FetchResult.NOTHING),
                                payments);
        ProjectedPayment payment = payments.findProjected(brought == null ? namedId : brought.paymentId());
        if (payment == null && brought != null) {
            payment = new ProjectedPayment(PaymentTables.newRow(brought), null);
        }
        // Each line can register its payment, because the earlier ones may be withdrawn or left unconfirmed.
        if (payment != null && payment.books == null) {
            verdict.setCapturedMinor(payment.row.getCapturedMinor());
        }
        if (payment == null || latest(request).refund() != null) {
            return payment;
        }
        if (PaymentTables.toPayment(payment.row).isMovedAway()) {
            throw new RejectedException(RejectionCode.PAYMENT_CONFLICT, Payment.MOVED_AWAY_MESSAGE);
        }
        boolean asksForAll = request.amountMinor() == null;
        Money stated = request.payment() == null ? null : request.payment().captured();
        if (asksForAll
                && stated != null
                && stated.minor() != payment.row.getCapturedMinor()
                && !providers.payments().readsEachPayment(payment.row.getProvider())) {
            throw new RejectedException(
                    RejectionCode.PAYMENT_CONFLICT,
                    "captured: the payment is registered with "
                            + PaymentTables.toPayment(payment.row).captured()
                            + ", so \"all\" is ambiguous; specify the amount, or correct the registered payment");
        }
        FetchResult known = Objects.requireNonNullElse(shown, FetchResult.NOTHING);
        if (payment.books == null) {
            if (shown != null || asksForAll) {
                PaymentPreviews.RefundedAmount refunded =
                        providers.payments().refunded(PaymentTables.toPayment(payment.row), known, asksForAll);
                payment.row.setExternalMinor(Math.min(refunded.minor(), payment.row.getCapturedMinor()));
                payment.row.setUnrefundableMinor(refunded.unrefundableMinor());
                payment.showsRefundThatMayFail = refunded.mayBeReversed();
            }
            return payment;
        }
        String paymentId = payment.row.getPaymentId();
        if (paymentsComparedWithProvider.contains(paymentId)) {
            return payment;
        }
        RefreshResult refreshed = providers.payments().refresh(StoredPayment.of(payment.row), known);
        paymentsComparedWithProvider.add(paymentId);
        if (!refreshed.mayHaveChanged()) {
            return payment;
        }
        ProjectedPayment current = payments.reload(payment);
        current.showsRefundThatMayFail =
                providers.payments().mayHaveUnlistedReturn(StoredPayment.of(current.row), refreshed);
        return current;
    }

    private void checkRefund(BatchLine.Request line, @Nullable ProjectedPayment payment, BatchVerdictsRecord verdict) {
        if (payment == null) {
            CheckedLine.markRejected(
                    verdict,
                    RejectionCode.PAYMENT_UNKNOWN.word(),
                    "payment_id: no such payment is registered; correct the ID, or add provider and provider_payment_id");
            return;
        }
        PaymentsRecord row = payment.row;
        verdict.setPaymentId(row.getPaymentId());
        verdict.setProvider(row.getProvider());
        verdict.setProviderAccount(row.getProviderAccount());
        verdict.setProviderPaymentId(row.getProviderPaymentId());
        verdict.setSeller(row.getSeller());
        verdict.setCurrency(Objects.requireNonNullElse(line.currency(), row.getCurrency()));

        Refund stored = latest(line).refund();
        Long amountMinor = line.amountMinor();
        boolean isSettledByKey = stored != null && (amountMinor != null || stored.asksForAll());
        if (!isSettledByKey && payment.isWhollyRefunded()) {
            verdict.setAmountMinor(amountMinor);
            verdict.setVerdict(LineVerdict.ALREADY_REFUNDED);
            verdict.setMessage(
                    "amount: the payment was already fully refunded or charged back, so this line is skipped");
            return;
        }
        if (stored == null
                && payment.hasRefundThatMayFail()
                && (amountMinor == null
                        || payment.earlierLinesMinor + amountMinor > intake.remainingBalanceMinor(row))) {
            verdict.setAmountMinor(amountMinor);
            CheckedLine.markRejected(
                    verdict,
                    RejectionCode.BALANCE_RESERVED.word(),
                    "amount: another refund for this payment was pending or may have failed;"
                            + " check this batch again when that refund has finished");
            return;
        }
        // Example: a file understated the payment as 20.00, and "all" paid that. The shop has since registered 45.00.
        if (amountMinor == null
                && stored != null
                && stored.state() == RefundState.SUCCEEDED
                && intake.remainingBalanceMinor(row) > payment.earlierLinesMinor) {
            CheckedLine.markRejected(
                    verdict,
                    LineResult.KEY_CONFLICT,
                    "amount: \"all\" was already refunded with this key, but the payment still has a refundable balance;"
                            + " if that balance is owed, refund it separately");
            return;
        }
        if (amountMinor == null) {
            amountMinor = stored == null ? resolveAmountAll(payment, verdict) : Long.valueOf(stored.amountMinor());
        }
        if (amountMinor == null) {
            return;
        }
        verdict.setAmountMinor(amountMinor);
        var amount = new Money(amountMinor, verdict.getCurrency());
        var key = new RefundKey(caller, new OperationKey(latest(line).key()));
        var request = new ValidRefundRequest(
                key, row.getPaymentId(), amount, line.extras(), null, line.amountMinor() == null, null);
        if (stored == null) {
            checkNewRefund(line, request, payment, verdict);
        } else if (Replays.isRepeatOf(stored, request)) {
            verdict.setVerdict(LineVerdict.KNOWN);
        } else {
            verdict.setAmountMinor(line.amountMinor());
            CheckedLine.markRejected(
                    verdict,
                    LineResult.KEY_CONFLICT,
                    RejectionMessages.conflict(stored, request).message());
        }
    }

    /** Resolves the amount "all" to minor units. If that fails, marks {@code verdict} as rejected and returns null. */
    private @Nullable Long resolveAmountAll(ProjectedPayment payment, BatchVerdictsRecord verdict) {
        if (payment.books != null && RemainingBalance.mayIncrease(payment.books, Disputes.isDisputed(payment.row))) {
            CheckedLine.markRejected(
                    verdict,
                    RejectionCode.BALANCE_RESERVED.word(),
                    "amount: \"all\" could not be calculated, because another refund for this payment was in progress or"
                            + " unconfirmed; specify the amount, or upload the line again later");
            return null;
        }
        long left = intake.remainingBalanceMinor(payment.row) - payment.earlierLinesMinor;
        if (left <= 0) {
            CheckedLine.markRejected(
                    verdict,
                    RejectionCode.EXCEEDS_REFUNDABLE.word(),
                    "amount: the payment has no refundable balance; delete the line");
            return null;
        }
        return left;
    }

    private void checkNewRefund(
            BatchLine.Request line, ValidRefundRequest request, ProjectedPayment payment, BatchVerdictsRecord verdict) {
        if (payment.books != null
                && OperationKeyGenerator.isRefundedUnderOtherKey(request.key().operationKey(), payment.books)) {
            CheckedLine.markRejected(
                    verdict,
                    LineResult.OCCASION_REFUNDED,
                    "operation_key: this payment was already refunded for this occasion, from an export with a different"
                            + " column mapping; if more is owed, use a different occasion name");
            return;
        }
        if (payments.withdrawnLines(payment).stream().anyMatch(withdrawn -> withdrawn.mayBeIncludedIn(line))) {
            CheckedLine.markRejected(verdict, LineResult.OTHER_LINE_WITHDRAWN, WithdrawnLines.MESSAGE);
            return;
        }
        IntakeResult.Rejected rejected = intake.previewRejection(request, payment.row, payment.earlierLinesMinor);
        if (rejected != null) {
            CheckedLine.markRejected(verdict, rejected.code().word(), rejected.message());
            return;
        }
        long minor = request.amount().minor();
        List<String> group = List.of(verdict.getProvider(), verdict.getCurrency());
        BatchReports.Total total =
                totals.getOrDefault(group, BatchReports.Total.none(verdict.getProvider(), verdict.getCurrency()));
        if (minor + total.amount().minor() > Money.MAX_MINOR) {
            CheckedLine.markRejected(
                    verdict,
                    RejectionCode.AMOUNT_INVALID.word(),
                    "amount: the file's total is too large; split the file");
            return;
        }
        Set<LineWarning> warnings = findWarnings(line, minor, payment);
        int withdrawn = WithdrawnLines.countPossibleRepeats(
                        payments.withdrawnLines(payment),
                        batch.getId(),
                        latest(line).key())
                + withdrawnLookalikesByLine.getOrDefault(verdict.getLine(), 0);
        if (withdrawn > 0) {
            warnings.add(LineWarning.LINE_WITHDRAWN);
            verdict.setSeenWithdrawn(withdrawn);
        }
        totals.put(group, total.plusLine(minor, payment.earlierLinesMinor == 0, warnings));
        verdict.setVerdict(warnings.isEmpty() ? LineVerdict.READY : LineVerdict.NEEDS_CONFIRMATION);
        verdict.setWarnings(LineWarning.join(warnings));
        verdict.setSeenMinor(
                request.all() || warnings.contains(LineWarning.MAY_BE_PAID) ? payments.externalMinor(payment) : null);
        payments.noteLine(verdict.getPaymentId(), minor, warnings);
        payment.earlierLinesMinor += minor;
        payments.put(payment);
        needsApproval = needsApproval || intake.needsApproval(payment.row, payment.earlierLinesMinor);
    }

    private Set<LineWarning> findWarnings(BatchLine.Request line, long minor, ProjectedPayment payment) {
        Set<LineWarning> warnings = EnumSet.noneOf(LineWarning.class);
        String paymentId = payment.row.getPaymentId();
        BatchLine.ExportFacts export = line.export();
        if (line.amountMinor() == null) {
            // Example: a payment of 100.00 has the lines 30.00 and "all", which resolves to 70.00. If the first line is
            // not confirmed, 70.00 is no longer the whole balance.
            warnings.addAll(payments.warningsOfEarlierLines(paymentId));
            if (export.shownMinor() != null && minor > export.shownMinor()) {
                warnings.add(LineWarning.MORE_THAN_SHOWN);
            }
        } else {
            // This applies only to a specific amount, because "all" already takes earlier refunds into account.
            if (DuplicateRule.isPossibleDuplicate(
                            payments.externalMinor(payment),
                            minor,
                            transactions.policy().duplicateThresholdPercent())
                    || mayRepeatEarlierVersion(payment)) {
                warnings.add(LineWarning.MAY_BE_PAID);
            }
            if (!export.hasItem() && payments.hasEarlierLine(paymentId, minor)) {
                warnings.add(LineWarning.REPEATS_LINE);
            }
        }
        if (export.mayBeCutOff()) {
            warnings.add(LineWarning.MAY_BE_CUT_OFF);
        }
        if (export.showsRefund()) {
            warnings.add(LineWarning.REFUNDED_IN_FILE);
        }
        // A line that was cancelled with its batch is no different from those that the batch never submitted.
        if (latest(line).usedUp().stream().anyMatch(refund -> !BatchRefunds.wasCancelledWithBatch(refund))) {
            warnings.add(LineWarning.KEY_USED);
        }
        return warnings;
    }

    /** For example, a batch has paid 4.50, and its correction asks for 45.00 under a new key. The duplicate rule would let that pass. */
    private boolean mayRepeatEarlierVersion(ProjectedPayment payment) {
        return payment.books != null
                && payment.books.refunds().stream()
                        .anyMatch(refund -> refund.requester() instanceof Requester.Batch
                                && (refund.isReportedToCallerAsPaid()
                                        || !refund.state().isClosed()))
                && transactions.read(tx -> Corrections.hasOtherVersions(tx, batch));
    }

    private boolean storeVerdicts(List<BatchVerdictsRecord> verdicts) {
        int checked = verdicts.getLast().getLine();
        boolean isComplete = checked == batch.getLineCount();
        List<BatchReports.Total> sums = totals.values().stream()
                .map(total -> isComplete ? withBalanceAndSendingTime(total, verdicts) : total)
                .toList();
        return transactions.write(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, batch.getId()));
            if (row.getState() != BatchState.CHECKING || !row.getCheckedLines().equals(batch.getCheckedLines())) {
                return false;
            }
            Inserts.all(tx, verdicts);
            row.setCheckedLines(checked);
            row.setNote(null);
            row.setTotals(BatchRows.toJson(sums));
            row.setNeedsApproval(needsApproval || row.getNeedsApproval());
            if (isComplete) {
                row.setDigest(Sha256.hex(BatchRows.toJson(Arrays.<@Nullable Object>asList(
                        row.getCaller(),
                        row.getSha256(),
                        row.getSourceId(),
                        sums,
                        BatchReports.countByVerdict(tx, row.getId()),
                        needsApproval))));
                BatchRows.changeState(tx, row, BatchState.CHECKED, Transitions.SYSTEM_ACTOR, null);
            } else {
                row.update();
            }
            return true;
        });
    }

    private BatchReports.Total withBalanceAndSendingTime(BatchReports.Total total, List<BatchVerdictsRecord> unstored) {
        String provider = total.provider();
        // Sellers pay their own refunds, so the merchant's balance says nothing about such a batch.
        boolean hasSellers =
                unstored.stream().anyMatch(line -> line.getSeller() != null && provider.equals(line.getProvider()))
                        || transactions.read(tx -> tx.fetchExists(
                                BATCH_VERDICTS,
                                BATCH_VERDICTS.BATCH_ID.eq(batch.getId()),
                                BATCH_VERDICTS.PROVIDER.eq(provider),
                                BATCH_VERDICTS.SELLER.isNotNull()));
        return total.withProviderFacts(
                hasSellers
                        ? null
                        : providers.merchantBalance(provider, total.amount().currency()),
                providers.secondsPerRefund(provider),
                providers.payments().readsEachPayment(provider));
    }
}
