package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.CLOSED_GAPS;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.report.PlainReport;
import dev.refundfence.schema.tables.records.ClosedGapsRecord;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.schema.tables.records.SettlementFilesRecord;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.OperatorActions.Kind;
import dev.refundfence.store.database.SkipScan;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lists and closes webhook gaps (docs/explanation/failover.md).
 *
 * <p>For example, support refunds 30.00 in Adyen's dashboard, and a failover loses that webhook. Adyen will not repeat it, and cannot be
 * asked, so the shop's request for the same 30.00 would be paid too. Each adoption therefore opens a gap at every provider. Settlement
 * reports that cover the loss close it, and so does the resolution {@value #ACCEPT_GAP}, which {@link Resolutions} approves and rejects
 * like any other. Every method is idempotent. Thread-safe.
 */
public final class WebhookGaps {

    /** The resolution by which two operators close a gap. */
    public static final String ACCEPT_GAP = "accept_gap";

    // A report's period runs only from its first row to its last, so consecutive reports leave holes. A missing daily
    // report leaves a hole of at least this length.
    private static final Duration DAY = Duration.ofDays(1);

    private static final Refused CHANGED = new Refused(
            Obstacle.REVIEW_CHANGED,
            "look again: the gap is closed, has grown, or its proposal is not the one you saw");

    private final Transactions transactions;
    private final Staff staff;

    public WebhookGaps(Transactions transactions, Staff staff) {
        this.transactions = transactions;
        this.staff = staff;
    }

    /**
     * A time from which webhooks of a provider may be missing. Times are in UTC.
     *
     * @param version the number of the adoption, which a proposal repeats
     * @param from null if the start is unknown
     * @param proposal null unless one waits for its approval
     */
    public record Gap(
            String provider,
            long version,
            @Nullable Instant from,
            Instant until,
            @Nullable Proposed proposal) {}

    /** A proposal to accept a gap. Its approval repeats {@code effect}. */
    public record Proposed(long id, String effect, String evidence, String reason, String proposedBy) {}

    /** The open gaps of all providers that have a payment, by name. */
    public List<Gap> open() {
        return transactions.read(WebhookGaps::open);
    }

    /** The same, in the caller's transaction. */
    public static List<Gap> open(DSLContext sql) {
        DatabaseIdentityRecord loss = lastLoss(sql);
        if (loss == null) {
            return List.of();
        }
        return SkipScan.distinct(sql, PAYMENTS.forceIndex("uk_payments_one_owner"), PAYMENTS.PROVIDER).stream()
                .filter(provider -> sql.fetchValue(LostCommits.hasWebhookGap(DSL.val(provider))))
                .map(provider -> gap(sql, provider, loss))
                .toList();
    }

    private static @Nullable DatabaseIdentityRecord lastLoss(DSLContext sql) {
        return sql.fetchOne(DATABASE_IDENTITY, DATABASE_IDENTITY.LOST_UNTIL.isNotNull());
    }

    private static Gap gap(DSLContext sql, String provider, DatabaseIdentityRecord loss) {
        Proposed waiting = sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.SCOPE.isNull(), REVIEW_RESOLUTIONS.PROVIDER.eq(provider))
                .and(REVIEW_RESOLUTIONS.STATUS.eq(Resolutions.WAITING))
                .and(REVIEW_RESOLUTIONS.VERSION.eq(loss.getEpoch().toString()))
                .fetchOne(row -> new Proposed(
                        row.getId(), row.getEffect(), row.getEvidence(), row.getReason(), row.getProposedBy()));
        // An earlier gap that is still open began before lost_from.
        boolean isStartKnown = closed(sql, provider).getClosedEpoch() >= loss.getEpochBeforeLoss();
        return new Gap(
                provider, loss.getEpoch(), isStartKnown ? loss.getLostFrom() : null, loss.getLostUntil(), waiting);
    }

    /** Proposes to accept the provider's gap for all its payments. If a proposal waits already, the answer names that one. */
    public ResolutionAnswer propose(String provider, long version, Proposal.Grounds grounds, String operator) {
        if (!staff.has(operator, Staff.Role.REVIEWER)) {
            return new Refused(Obstacle.ROLE_MISSING, "deciding needs the role reviewer");
        }
        return transactions.write(sql -> {
            if (find(sql, provider) != null) {
                lock(sql, provider);
            }
            Gap gap = find(sql, provider);
            if (gap == null || gap.version() != version) {
                return CHANGED;
            }
            if (gap.proposal() != null) {
                return new AwaitingApproval(gap.proposal().id());
            }
            ReviewResolutionsRecord row = sql.newRecord(REVIEW_RESOLUTIONS);
            row.setProvider(provider);
            row.setRequestHash("");
            row.setVersion(Long.toString(version));
            row.setStatus(Resolutions.WAITING);
            row.setResolution(ACCEPT_GAP);
            row.setEffect("accept gap " + version + " at " + provider);
            row.setEvidence(grounds.evidence());
            row.setReason(grounds.reason());
            row.setProposedBy(operator);
            row.setProposedAt(DatabaseClock.read(sql));
            row.insert();
            record(sql, row, Kind.PROPOSE_RESOLUTION, operator, grounds.reason());
            return new AwaitingApproval(row.getId());
        });
    }

    private static @Nullable Gap find(DSLContext sql, String provider) {
        return open(sql).stream()
                .filter(gap -> gap.provider().equals(provider))
                .findAny()
                .orElse(null);
    }

    /** Closes the gap, unless it is closed already or another adoption has widened it. */
    static ResolutionAnswer approve(
            DSLContext sql, ProposedResolution proposal, String effect, String approver, Staff staff) {
        ReviewResolutionsRecord row = proposal.row();
        ClosedGapsRecord closed = lock(sql, row.getProvider());
        row.refresh();
        Refused refused = proposal.refusalOfApprover(row.getProposedBy(), approver, staff);
        if (refused != null) {
            return refused;
        }
        if (row.getStatus().equals(Resolutions.APPLIED)) {
            return new ResolutionAnswer.Applied(row.getId(), true);
        }
        Gap gap = find(sql, row.getProvider());
        if (gap == null
                || gap.proposal() == null
                || gap.proposal().id() != row.getId()
                || !row.getEffect().equals(effect)) {
            return CHANGED;
        }
        closed.setClosedEpoch(gap.version());
        closed.update();
        proposal.markApplied(approver, DatabaseClock.read(sql));
        record(sql, row, Kind.APPROVE_RESOLUTION, approver, row.getReason());
        return new ResolutionAnswer.Applied(row.getId(), false);
    }

    static ResolutionAnswer reject(DSLContext sql, ProposedResolution proposal, String reason, String operator) {
        ReviewResolutionsRecord row = proposal.row();
        lock(sql, row.getProvider());
        row.refresh();
        if (row.getStatus().equals(Resolutions.WAITING)) {
            proposal.close(Resolutions.REJECTED);
            record(sql, row, Kind.REJECT_RESOLUTION, operator, reason);
        }
        return row.getStatus().equals(Resolutions.REJECTED) ? new ResolutionAnswer.Rejected(row.getId()) : CHANGED;
    }

    private static void record(DSLContext sql, ReviewResolutionsRecord row, Kind kind, String operator, String reason) {
        OperatorActions.record(sql, new Action(operator, kind, null, row.getEffect(), reason, row.getEvidence()));
    }

    /**
     * Closes the provider's gap if compared settlement reports cover it, or if the provider has no webhooks. Where the provider has no
     * look-up, those reports also show every lost send, even if operators have accepted the gap before.
     *
     * @param settlementDelay how long after its booking a refund may be in no report
     */
    public void closeIfCovered(String provider, String account, ProviderContract contract, Duration settlementDelay) {
        transactions.run(sql -> {
            DatabaseIdentityRecord loss = lastLoss(sql);
            if (loss == null || loss.getUnadopted()) {
                return TransactionResult.rollBack(false);
            }
            ClosedGapsRecord closed = closed(sql, provider);
            // Reports about this loss say nothing about the sends of an earlier one.
            boolean showsSends =
                    !contract.lookup().findsWithoutId() && closed.getSendsKnownEpoch() >= loss.getEpochBeforeLoss();
            long done = showsSends ? closed.getSendsKnownEpoch() : closed.getClosedEpoch();
            if (done >= loss.getEpoch()) {
                return TransactionResult.rollBack(false);
            }
            Gap gap = gap(sql, provider, loss);
            if (!contract.goesByDifference() && !isCovered(sql, gap, account, contract, settlementDelay)) {
                return TransactionResult.rollBack(false);
            }
            closed = lock(sql, provider);
            if (closed.getClosedEpoch() < gap.version()) {
                closed.setClosedEpoch(gap.version());
                String why = contract.goesByDifference() ? "it has no webhooks" : "settlement reports cover the gap";
                OperatorActions.record(sql, new Action(Transitions.SYSTEM_ACTOR, Kind.CLOSE_GAP, null, provider, why));
            }
            if (showsSends) {
                closed.setSendsKnownEpoch(Math.max(gap.version(), closed.getSendsKnownEpoch()));
            }
            closed.update();
            return TransactionResult.commit(true);
        });
    }

    /** Only reports count that were read in full and compared. */
    private static boolean isCovered(
            DSLContext sql, Gap gap, String account, ProviderContract contract, Duration settlementDelay) {
        if (gap.from() == null) {
            return false;
        }
        // The first report must begin a day before the loss, because a lost webhook can be about the day before.
        Instant reached = gap.from().minus(DAY.multipliedBy(2));
        List<SettlementFilesRecord> reports = sql.selectFrom(SETTLEMENT_FILES)
                .where(SETTLEMENT_FILES.PROVIDER.eq(gap.provider()), SETTLEMENT_FILES.PROVIDER_ACCOUNT.eq(account))
                .and(SETTLEMENT_FILES.PERIOD_UNTIL.gt(reached))
                .and(SETTLEMENT_FILES.COMPARED_AT.isNotNull())
                .and(SETTLEMENT_FILES.OVERRULED.isNull())
                .and(SETTLEMENT_FILES.PASSED_OVER.isNull())
                // A plain file need not list chargebacks, and no read before a send would make up for that.
                .and(contract.showsOutflows() ? DSL.noCondition() : SETTLEMENT_FILES.FORMAT.ne(PlainReport.NAME))
                .orderBy(SETTLEMENT_FILES.PERIOD_FROM)
                .fetch();
        for (SettlementFilesRecord report : reports) {
            if (report.getPeriodFrom().isBefore(reached.plus(DAY))) {
                Instant end = Collections.min(List.of(report.getPeriodUntil(), report.getBroughtAt()));
                reached = Collections.max(List.of(reached, end));
            }
        }
        return !reached.isBefore(gap.until().plus(settlementDelay));
    }

    private static ClosedGapsRecord closed(DSLContext sql, String provider) {
        return sql.fetchOptional(CLOSED_GAPS, CLOSED_GAPS.PROVIDER.eq(provider))
                .orElseGet(() -> new ClosedGapsRecord(provider, 0L, 0L));
    }

    /** Every change of the provider's gap, or of a proposal about it, takes this lock first. */
    private static ClosedGapsRecord lock(DSLContext sql, String provider) {
        sql.execute(
                "INSERT INTO closed_gaps (provider) VALUES (?) ON DUPLICATE KEY UPDATE provider = provider", provider);
        return sql.selectFrom(CLOSED_GAPS)
                .where(CLOSED_GAPS.PROVIDER.eq(provider))
                .forUpdate()
                .fetchSingle();
    }
}
