package dev.refundfence.refund;

import java.util.UUID;

/**
 * Identifies one worker's claim on a refund. A claim is the right to make one provider call and write its result. The call and the write
 * are rejected unless all three fields match the refund's row, so a worker that has been replaced cannot change anything.
 *
 * @param jobId the ID of the refund's row
 * @param attempt the fencing token of this claim
 * @param claimId a random ID that the workflow generates before claiming. If the COMMIT acknowledgment is lost, the retry recognizes its
 *     own claim by this ID
 */
public record Fence(long jobId, Attempt attempt, UUID claimId) {}
