package dev.refundfence.engine.model;

import dev.refundfence.refund.RefundState;

/** An operator who inspects the refund and the provider, and acts on that information later. */
final class Operator {
    boolean looked;
    RefundState seen = RefundState.READY;
    int attempt;
    int observations;
    /** Whether no request could still be in flight at the inspection. Otherwise a release is rejected as too early. */
    boolean afterMaxInFlight;
    /** The provider showed the refund as done. */
    boolean sawMoney;
    /** The provider showed neither a completed nor a pending refund. */
    boolean sawNothing;
    /** The provider hid the refund from the operator, which no protocol can correct. */
    boolean misled;

    /** The provider showed the refund under a second id. */
    boolean sawAnew;

    int acts;
    /** The operator released the refund because the provider hid it. */
    boolean releasedMisled;

    void code(Codec codec) {
        looked = codec.flag(looked);
        seen = codec.constant(seen, Worker.STATES);
        attempt = codec.bits(attempt, 3);
        afterMaxInFlight = codec.flag(afterMaxInFlight);
        sawMoney = codec.flag(sawMoney);
        sawNothing = codec.flag(sawNothing);
        misled = codec.flag(misled);
        sawAnew = codec.flag(sawAnew);
        observations = codec.bits(observations, 4);
        acts = codec.bits(acts, 2);
        releasedMisled = codec.flag(releasedMisled);
    }

    void reset() {
        looked = false;
        seen = RefundState.READY;
        attempt = 0;
        afterMaxInFlight = false;
        sawMoney = false;
        sawNothing = false;
        misled = false;
        sawAnew = false;
        observations = 0;
    }
}
