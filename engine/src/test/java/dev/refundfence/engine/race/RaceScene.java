package dev.refundfence.engine.race;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.race.RaceStep.RaceManner;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * A refund at the start of a race. Read once; both steps are based on this snapshot.
 *
 * @param row the refund itself
 * @param claims all that were ever given, oldest first
 * @param proposals the ids of the operators' proposals
 * @param version what an operator sees
 */
record RaceScene(
        StoreFixture store,
        RefundJobsRecord row,
        List<RefundAttemptsRecord> claims,
        List<Long> proposals,
        String version) {

    static RaceScene of(StoreFixture store, long job) {
        List<Long> proposals = store.transactions.read(sql -> sql.select(REVIEW_RESOLUTIONS.ID)
                .from(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(job))
                .orderBy(REVIEW_RESOLUTIONS.ID)
                .fetch(REVIEW_RESOLUTIONS.ID));
        return new RaceScene(
                store,
                store.rows.job(job),
                store.rows.attempts(job),
                proposals,
                store.reviewState(job).version());
    }

    long job() {
        return row.getId();
    }

    RefundKey key() {
        return Jobs.toRefund(row).key();
    }

    /** Each claimer has its own claim id; a copy has the same one. */
    UUID claimId(String asked, RaceManner manner) {
        String asker = job() + asked + (manner == RaceManner.OTHER);
        return UUID.nameUUIDFromBytes(asker.getBytes(StandardCharsets.UTF_8));
    }

    /** The newest claim; for {@code OTHER}, the one before. */
    RefundAttemptsRecord claim(RaceManner manner) {
        return newest(claims, manner);
    }

    Fence fence(RaceManner manner) {
        return fence(claim(manner));
    }

    /** The newest call without a result; for {@code OTHER}, the one before. */
    RefundAttemptsRecord unheard(RaceManner manner) {
        return newest(
                claims.stream()
                        .filter(claim -> claim.getCalledAt() != null && claim.getOutcome() == null)
                        .toList(),
                manner);
    }

    /** Approves the proposal; for {@code OTHER}, proposes the opposite. */
    ResolutionResult resolve(RaceManner manner) {
        if (manner != RaceManner.OTHER) {
            return store.resolutions.approve(
                    Scope.ALL, proposals.getFirst(), "release 15.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);
        }
        var opposite = new Proposal(
                new Subject.OfRefund(key()),
                version,
                Resolution.CONFIRM_SUCCEEDED,
                Proposal.Details.forConfirmSucceeded("pr-" + job(), null),
                new Proposal.Justification("the dashboard", "seen there"),
                "cleo");
        return store.resolutions.propose(Scope.ALL, opposite, Resolutions.DecisionMode.SINGLE);
    }

    static Fence fence(RefundAttemptsRecord claim) {
        return new Fence(claim.getJobId(), new Attempt(claim.getAttempt()), UUID.fromString(claim.getClaimId()));
    }

    static NextAction kind(RefundAttemptsRecord claim) {
        return claim.getKind();
    }

    private static RefundAttemptsRecord newest(List<RefundAttemptsRecord> some, RaceManner manner) {
        return some.get(some.size() - (manner == RaceManner.OTHER ? 2 : 1));
    }
}
