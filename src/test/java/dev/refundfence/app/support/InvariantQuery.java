package dev.refundfence.app.support;

import java.util.List;

/**
 * A query that finds violations of an invariant in our tables.
 *
 * @param invariant its id, such as {@code I2}
 * @param holds what is true if the query finds nothing
 * @param sql returns one text column, with a row for each violation
 */
record InvariantQuery(String invariant, String holds, String sql) {

    private static final String JOB = "CONCAT('job ', j.id, ' (', j.caller, '/', j.operation_key, ') ";

    /** The call results that must be stored as an observation. */
    private static final String RESPONSES =
            "('succeeded', 'pending', 'failed', 'declined', 'not_found', 'ambiguous', 'mismatch')";

    static final List<InvariantQuery> ALL = List.of(
            new InvariantQuery(
                    "I2",
                    "attempts are numbered without a gap, and the refund has the newest",
                    "SELECT " + JOB + "stands at attempt ', j.attempt, ' and has ', a.claims, ' claims') FROM"
                            + " (SELECT j.id, COUNT(a.attempt) AS claims, COALESCE(MAX(a.attempt), 0) AS newest"
                            + " FROM refund_jobs j LEFT JOIN refund_attempts a ON a.job_id = j.id GROUP BY j.id) a"
                            + " JOIN refund_jobs j ON j.id = a.id WHERE a.claims <> j.attempt OR a.newest <> j.attempt"),
            new InvariantQuery(
                    "I2",
                    "a later attempt was claimed later",
                    "SELECT CONCAT('job ', a.job_id, ' gave attempt ', b.attempt, ' before attempt ', a.attempt)"
                            + " FROM refund_attempts a JOIN refund_attempts b ON b.job_id = a.job_id"
                            + " AND b.attempt = a.attempt + 1 WHERE b.claimed_at < a.claimed_at"),
            new InvariantQuery(
                    "I3",
                    "each change starts where the last one ended, under no older attempt",
                    "SELECT CONCAT('job ', t.job_id, ': ', t.cause, ' of attempt ', t.attempt, ' from ',"
                            + " COALESCE(t.from_state, 'nothing'), ' after ', COALESCE(t.state_before, 'nothing'),"
                            + " ' of attempt ', COALESCE(t.attempt_before, 0)) FROM ("
                            + "SELECT job_id, cause, attempt, from_state, LAG(to_state) OVER w AS state_before,"
                            + " LAG(attempt) OVER w AS attempt_before FROM refund_transitions"
                            + " WINDOW w AS (PARTITION BY job_id ORDER BY id)) t"
                            + " WHERE NOT (t.from_state <=> t.state_before) OR t.attempt < t.attempt_before"),
            new InvariantQuery(
                    "I3",
                    "the refund's state is that of its last transition",
                    "SELECT " + JOB + "is ', j.state, ' and was left ', COALESCE(t.to_state, 'nowhere'))"
                            + " FROM refund_jobs j LEFT JOIN refund_transitions t ON t.id ="
                            + " (SELECT MAX(id) FROM refund_transitions WHERE job_id = j.id)"
                            + " WHERE NOT (t.to_state <=> j.state)"),
            new InvariantQuery(
                    "I5",
                    "every response is stored as exactly one observation",
                    "SELECT CONCAT('job ', a.job_id, ' attempt ', a.attempt, ' heard ', a.outcome, ' and has ',"
                            + " COUNT(o.id), ' observations') FROM refund_attempts a LEFT JOIN provider_observations o"
                            + " ON o.job_id = a.job_id AND o.attempt = a.attempt AND o.kind IN ('send', 'lookup')"
                            + " WHERE a.called_at IS NOT NULL AND a.outcome IN " + RESPONSES
                            + " GROUP BY a.job_id, a.attempt, a.outcome HAVING COUNT(o.id) <> 1"),
            new InvariantQuery(
                    "I6",
                    "a takeover never sends",
                    "SELECT CONCAT('job ', b.job_id, ' attempt ', b.attempt, ' sent after a takeover')"
                            + " FROM refund_attempts a JOIN refund_attempts b ON b.job_id = a.job_id"
                            + " AND b.attempt = a.attempt + 1 WHERE a.ended_as = 'taken_over' AND b.kind = 'send'"),
            new InvariantQuery(
                    "I6",
                    "nothing is sent again before a lookup found nothing",
                    "SELECT CONCAT('job ', b.job_id, ' attempt ', b.attempt, ' sent again after attempt ', a.attempt)"
                            + " FROM refund_attempts a JOIN refund_attempts b ON b.job_id = a.job_id"
                            + " AND b.attempt > a.attempt AND b.kind = 'send' AND b.called_at IS NOT NULL"
                            + " WHERE a.kind = 'send' AND a.called_at IS NOT NULL AND NOT (a.outcome <=> 'not_sent')"
                            + " AND NOT EXISTS (SELECT 1 FROM refund_attempts c WHERE c.job_id = a.job_id"
                            + " AND c.attempt BETWEEN a.attempt AND b.attempt AND c.outcome = 'not_found')"),
            new InvariantQuery(
                    "I7",
                    "no call begins before its claim or after the next one",
                    "SELECT CONCAT('job ', a.job_id, ' attempt ', a.attempt, ' called outside of its claim')"
                            + " FROM refund_attempts a LEFT JOIN refund_attempts b ON b.job_id = a.job_id"
                            + " AND b.attempt = a.attempt + 1"
                            + " WHERE a.called_at < a.claimed_at OR a.called_at > b.claimed_at"),
            new InvariantQuery(
                    "I9",
                    "every refund is closed or in review",
                    "SELECT " + JOB + "is still ', j.state, ', attempt ', j.attempt, ', next ', j.next_action, ' at ',"
                            + " COALESCE(j.next_run_at, '-'), ', lease until ', COALESCE(j.lease_until, '-'))"
                            + " FROM refund_jobs j WHERE j.state IN ('ready', 'running')"),
            new InvariantQuery(
                    "I9",
                    "no evidence is left unread",
                    "SELECT " + JOB + "is ', j.state, ' and has unread evidence') FROM refund_jobs j"
                            + " WHERE j.id IN (SELECT job_id FROM unread_evidence)"),
            new InvariantQuery(
                    "I11",
                    "each claim, and each end of one, has its one record with an actor",
                    "SELECT CONCAT('job ', a.job_id, ' attempt ', a.attempt, ', ended as ', COALESCE(a.ended_as, '-'),"
                            + " ', has ', COUNT(t.id), ' records') FROM refund_attempts a LEFT JOIN refund_transitions t"
                            + " ON t.job_id = a.job_id AND t.attempt = a.attempt AND t.actor <> ''"
                            + " AND t.cause IN ('claimed', 'taken_over', 'completed', 'rescheduled', 'failed', 'review',"
                            + " 'dispute_lost')"
                            + " GROUP BY a.job_id, a.attempt, a.ended_as"
                            + " HAVING COUNT(t.id) <> IF(a.ended_as IS NULL OR a.ended_as = 'taken_over', 1, 2)"),
            new InvariantQuery(
                    "I11",
                    "each refund was accepted once",
                    "SELECT " + JOB + "was accepted ', COUNT(t.id), ' times') FROM refund_jobs j"
                            + " LEFT JOIN refund_transitions t ON t.job_id = j.id AND t.from_state IS NULL"
                            + " GROUP BY j.id HAVING COUNT(t.id) <> 1"));
}
