package dev.refundfence.engine.types;

import org.jspecify.annotations.Nullable;

/** Who asks for a refund. A requester knows its own refunds, so those are never duplicates of each other. Immutable. */
public sealed interface Requester {

    Requester SHOP = new Shop();

    /** The calling service. All of its single requests have this one requester. */
    record Shop() implements Requester {}

    /** One request at the desk. Two requests are two requesters, even if one person makes both. */
    record Operator(String name) implements Requester {}

    /**
     * One uploaded file.
     *
     * @param uploadedBy the operator who uploaded it; null if the calling service did
     * @param isApproved whether an approver has approved the file, and with it each of its refunds
     */
    record Batch(long id, @Nullable String uploadedBy, boolean isApproved) implements Requester {}

    /** Whether two different refunds with these requesters have the same one. */
    default boolean isSameAs(Requester other) {
        return switch (this) {
            case Shop shop -> other instanceof Shop;
            case Operator operator -> false;
            case Batch batch -> other instanceof Batch otherBatch && batch.id() == otherBatch.id();
        };
    }

    /** The operator who made the request or uploaded its file; null if the calling service did. */
    default @Nullable String operatorName() {
        return switch (this) {
            case Shop shop -> null;
            case Operator operator -> operator.name();
            case Batch batch -> batch.uploadedBy();
        };
    }
}
