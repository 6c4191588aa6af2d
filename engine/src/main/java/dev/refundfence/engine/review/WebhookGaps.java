package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.CLOSED_WEBHOOK_GAPS;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Refused;
import dev.refundfence.engine.schema.tables.records.ClosedWebhookGapsRecord;
import dev.refundfence.engine.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.trust.LostCommits;
import dev.refundfence.engine.types.ProposalKind;
import dev.refundfence.engine.types.ProposalStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lists and closes webhook gaps: periods whose webhooks a database failover may have lost (docs/explanation/failover.md).
 *
 * <p>For example, support refunds 30.00 in Adyen's dashboard, and a failover loses that webhook. Adyen will not repeat it, and cannot be
 * asked, so the caller's request for the same 30.00 would be paid too. So when operators accept a database that may have lost commits, a
 * gap opens at every provider. To close it, one operator proposes {@code accept_gap} and another approves that through
 * {@link Resolutions}. Both also vouch that the callers have repeated the requests that may be lost. A settlement file cannot close it, because one operator uploads those, and one may be missing. Every method is
 * idempotent. Thread-safe.
 */
public final class WebhookGaps {

    private static final Refused GAP_CHANGED = new Refused(
            Obstacle.REVIEW_CHANGED,
            "look again: the gap is closed, has grown, or its proposal is not the one you saw");

    private final Transactions transactions;
    private final OperatorPermissions permissions;

    public WebhookGaps(Transactions transactions, OperatorPermissions permissions) {
        this.transactions = transactions;
        this.permissions = permissions;
    }

    /**
     * A period from which webhooks of a provider may be missing.
     *
     * @param version how often operators have accepted a restored database; a proposal quotes it, so that a further failover voids it
     * @param from null if the start is unknown
     * @param proposal null unless one waits for its approval
     */
    public record Gap(
            String provider,
            long version,
            @Nullable Instant from,
            Instant until,
            @Nullable WaitingProposal proposal) {}

    /** A proposal to accept a gap. Its approval must quote {@code effect}. */
    public record WaitingProposal(
            long id, String effect, String evidence, String reason, String proposedBy, Instant proposedAt) {}

    /** The open gaps of all providers that have a payment, ordered by the provider's name. */
    public List<Gap> listOpen() {
        return transactions.read(WebhookGaps::listOpen);
    }

    public static List<Gap> listOpen(DSLContext sql) {
        DatabaseIdentityRecord loss = lastLossOfCommits(sql);
        if (loss == null) {
            return List.of();
        }
        return sql
                .select(PAYMENTS.PROVIDER)
                .from(PAYMENTS.forceIndex("uk_payments_one_owner"))
                .groupBy(PAYMENTS.PROVIDER)
                .orderBy(PAYMENTS.PROVIDER)
                .fetch(PAYMENTS.PROVIDER)
                .stream()
                .filter(provider -> sql.fetchValue(LostCommits.hasUnacceptedWebhookLoss(DSL.val(provider))))
                .map(provider -> readGap(sql, provider, loss))
                .toList();
    }

    private static @Nullable DatabaseIdentityRecord lastLossOfCommits(DSLContext sql) {
        return sql.fetchOne(DATABASE_IDENTITY, DATABASE_IDENTITY.LOST_UNTIL.isNotNull());
    }

    private static Gap readGap(DSLContext sql, String provider, DatabaseIdentityRecord loss) {
        WaitingProposal waiting = sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.CALLER.isNull(), REVIEW_RESOLUTIONS.PROVIDER.eq(provider))
                .and(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .and(REVIEW_RESOLUTIONS.VERSION.eq(loss.getEpoch().toString()))
                .fetchOne(row -> new WaitingProposal(
                        row.getId(),
                        row.getEffect(),
                        row.getEvidence(),
                        row.getReason(),
                        row.getProposedBy(),
                        row.getProposedAt()));
        Long closedEpoch = sql.fetchValue(CLOSED_WEBHOOK_GAPS.CLOSED_EPOCH, CLOSED_WEBHOOK_GAPS.PROVIDER.eq(provider));
        // If an earlier failover's gap is still open, the merged gap's start is given as unknown, because
        // database_identity has only the latest failover's times.
        boolean isStartKnown = Objects.requireNonNullElse(closedEpoch, 0L) >= loss.getEpochBeforeLoss();
        return new Gap(
                provider, loss.getEpoch(), isStartKnown ? loss.getLostFrom() : null, loss.getLostUntil(), waiting);
    }

    /** Proposes to close the provider's gap for all its payments. If such a proposal already waits for approval, returns its id instead. */
    public ResolutionAnswer propose(
            String provider, long version, Proposal.Justification justification, String operator) {
        if (!permissions.hasRole(operator, OperatorPermissions.Role.REVIEWER)) {
            return new Refused(Obstacle.ROLE_MISSING, "deciding needs the role reviewer");
        }
        return transactions.write(sql -> {
            if (findOpenGap(sql, provider) != null) {
                lockGap(sql, provider);
            }
            Gap gap = findOpenGap(sql, provider);
            if (gap == null || gap.version() != version) {
                return GAP_CHANGED;
            }
            if (gap.proposal() != null) {
                return new AwaitingApproval(gap.proposal().id());
            }
            ReviewResolutionsRecord row = sql.newRecord(REVIEW_RESOLUTIONS);
            row.setProvider(provider);
            row.setRequestHash("");
            row.setVersion(Long.toString(version));
            row.setStatus(ProposalStatus.WAITING);
            row.setResolution(ProposalKind.AboutProvider.ACCEPT_GAP);
            row.setEffect("accept gap " + version + " at " + provider);
            row.setEvidence(justification.evidence());
            row.setReason(justification.reason());
            row.setProposedBy(operator);
            row.setProposedAt(DatabaseClock.read(sql));
            row.insert();
            writeAuditLog(sql, row, Kind.PROPOSE_RESOLUTION, operator, justification.reason());
            return new AwaitingApproval(row.getId());
        });
    }

    private static @Nullable Gap findOpenGap(DSLContext sql, String provider) {
        return listOpen(sql).stream()
                .filter(gap -> gap.provider().equals(provider))
                .findAny()
                .orElse(null);
    }

    /** Closes the gap, unless it is closed already or another failover has widened it since the proposal. */
    static ResolutionAnswer approve(
            DSLContext sql,
            ProposedResolution proposal,
            String effect,
            String approver,
            OperatorPermissions permissions) {
        ReviewResolutionsRecord row = proposal.row();
        ClosedWebhookGapsRecord closed = lockGap(sql, row.getProvider());
        row.refresh();
        Refused refused = proposal.refusalOfApprover(row.getProposedBy(), approver, permissions);
        if (refused != null) {
            return refused;
        }
        if (row.getStatus() == ProposalStatus.APPLIED) {
            return new ResolutionAnswer.Applied(row.getId(), true);
        }
        Gap gap = findOpenGap(sql, row.getProvider());
        if (gap == null
                || gap.proposal() == null
                || gap.proposal().id() != row.getId()
                || !row.getEffect().equals(effect)) {
            return GAP_CHANGED;
        }
        closed.setClosedEpoch(gap.version());
        closed.setClosedAt(DatabaseClock.read(sql));
        closed.update();
        proposal.markApplied(approver, DatabaseClock.read(sql));
        writeAuditLog(sql, row, Kind.APPROVE_RESOLUTION, approver, row.getReason());
        return new ResolutionAnswer.Applied(row.getId(), false);
    }

    static ResolutionAnswer reject(DSLContext sql, ProposedResolution proposal, String reason, String operator) {
        ReviewResolutionsRecord row = proposal.row();
        lockGap(sql, row.getProvider());
        row.refresh();
        if (row.getStatus() == ProposalStatus.WAITING) {
            proposal.closeWithStatus(ProposalStatus.REJECTED);
            writeAuditLog(sql, row, Kind.REJECT_RESOLUTION, operator, reason);
        }
        return row.getStatus() == ProposalStatus.REJECTED ? new ResolutionAnswer.Rejected(row.getId()) : GAP_CHANGED;
    }

    private static void writeAuditLog(
            DSLContext sql, ReviewResolutionsRecord row, Kind kind, String operator, String reason) {
        OperatorActions.record(sql, new Action(operator, kind, null, row.getEffect(), reason, row.getEvidence()));
    }

    /** Every change of the provider's gap, or of a proposal about it, takes this lock first. */
    private static ClosedWebhookGapsRecord lockGap(DSLContext sql, String provider) {
        sql.execute(
                "INSERT INTO closed_webhook_gaps (provider) VALUES (?) ON DUPLICATE KEY UPDATE provider = provider",
                provider);
        return sql.selectFrom(CLOSED_WEBHOOK_GAPS)
                .where(CLOSED_WEBHOOK_GAPS.PROVIDER.eq(provider))
                .forUpdate()
                .fetchSingle();
    }
}
