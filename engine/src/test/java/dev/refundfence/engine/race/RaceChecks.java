package dev.refundfence.engine.race;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.RefundTransitionsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The invariants after every race, read from the rows. */
final class RaceChecks {

    private static final List<String> TAKING =
            List.of(TransitionCause.CLAIMED.word(), TransitionCause.TAKEN_OVER.word());

    private final RaceScene scene;
    private final RefundJobsRecord job;
    private final List<RefundAttemptsRecord> claims;
    private final List<RefundTransitionsRecord> moves;

    private RaceChecks(RaceScene scene) {
        Rows rows = scene.store().rows;
        this.scene = scene;
        this.job = rows.job(scene.job());
        this.claims = rows.attempts(scene.job());
        this.moves = rows.transitions(scene.job());
    }

    static void holdAfter(RaceScene scene) {
        RaceChecks checks = new RaceChecks(scene);
        checks.attemptOnlyGrew();
        checks.everyMoveHasOneRecord();
        checks.noCallBeganAfterItsClaimWasOver();
        checks.noEvidenceIsLost();
    }

    private void attemptOnlyGrew() {
        assertThat(job.getAttempt()).isGreaterThanOrEqualTo(scene.claims().size());
        assertThat(claims)
                .extracting(RefundAttemptsRecord::getAttempt)
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, job.getAttempt()).boxed().toList());
        assertThat(moves).extracting(RefundTransitionsRecord::getAttempt).isSorted();
    }

    /**
     * Each transition starts where the previous one ended, up to the current state. Each claim and each end of a claim
     * has its own.
     */
    private void everyMoveHasOneRecord() {
        List<RefundState> from = new ArrayList<>();
        List<RefundState> to = new ArrayList<>();
        moves.forEach(move -> {
            from.add(move.getFromState());
            to.add(move.getToState());
        });
        to.addFirst(null);
        assertThat(to.removeLast()).isEqualTo(job.getState());
        assertThat(from).isEqualTo(to);
        assertThat(moves)
                .filteredOn(move -> TAKING.contains(move.getCause().word()))
                .extracting(RefundTransitionsRecord::getAttempt)
                .isEqualTo(claims.stream().map(RefundAttemptsRecord::getAttempt).toList());
        assertThat(claims)
                .filteredOn(claim -> claim.getEndedAs() != null)
                .allSatisfy(claim -> assertThat(moves)
                        .filteredOn(move -> move.getCause().equals(claim.getEndedAs()))
                        .extracting(RefundTransitionsRecord::getAttempt)
                        .containsOnlyOnce(recordedUnder(claim)));
    }

    // A takeover is recorded under the claim that took over, and ends the one before.
    private static long recordedUnder(RefundAttemptsRecord claim) {
        return claim.getAttempt() + (claim.getEndedAs() == TransitionCause.TAKEN_OVER ? 1 : 0);
    }

    private void noCallBeganAfterItsClaimWasOver() {
        assertThat(claims)
                .filteredOn(claim -> claim.getCalledAt() != null && claim.getEndedAt() != null)
                .allSatisfy(claim -> assertThat(claim.getCalledAt()).isBeforeOrEqualTo(claim.getEndedAt()));
        assertThat(claims)
                .filteredOn(claim -> claim.getAttempt() < job.getAttempt())
                .as("claims that are over")
                .allSatisfy(claim -> assertThat(claim.getEndedAs()).isNotNull());
    }

    /** An unbooked success and unread evidence will be evaluated: the refund is held or due, or it is a case. */
    private void noEvidenceIsLost() {
        RefundHistory history = scene.store().rows.history(scene.job());
        boolean unbooked = !job.getState().equals(RefundState.SUCCEEDED)
                && history.observations().stream().anyMatch(heard -> heard.outcome() instanceof Succeeded);
        if (job.getState().isClosed()) {
            assertThat(history.unread()).isEmpty();
            assertThat(scene.store().reviewState(scene.job()).cases()).hasSize(unbooked ? 1 : 0);
        } else if (job.getClaimId() == null && (unbooked || !history.unread().isEmpty())) {
            assertThat(job.getNextRunAt()).isBeforeOrEqualTo(history.now());
            assertThat(job.getNextAction()).isEqualTo(NextAction.RECONCILE);
        }
    }
}
