package dev.refundfence.activity;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Fence;

/** Opens the activities' provider call to the tests of other packages, which have no Temporal context. */
public final class WithoutTemporal {

    private WithoutTemporal() {}

    /** Begin-call, the call itself, and storing its result. */
    public static void make(ProviderCall call, Fence fence, NextAction kind) {
        call.make(fence, kind);
    }
}
