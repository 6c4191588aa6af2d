package dev.refundfence.engine.types;

import org.jspecify.annotations.Nullable;

/** Who asks for a refund. A requester knows its own refunds, so those are never duplicates of each other. Immutable. */
public sealed interface Requester {

    Requester SHOP = new Shop();

    /** Whether two different refunds with these requesters have the same one. */
    boolean isSameAs(Requester other);

    /** The operator who made the request or uploaded its file; null if the calling service did. */
    @Nullable
    String operatorName();

    /** Whether its requests come with an approver's approval. */
    boolean isApproved();

    /** The calling service. All of its single requests have this one requester. */
    record Shop() implements Requester {

        @Override
        public boolean isSameAs(Requester other) {
            return other instanceof Shop;
        }

        @Override
        public @Nullable String operatorName() {
            return null;
        }

        @Override
        public boolean isApproved() {
            return false;
        }
    }

    /** One request at the desk. Two requests are two requesters, even if one person makes both. */
    record Operator(String name) implements Requester {

        @Override
        public boolean isSameAs(Requester other) {
            return false;
        }

        @Override
        public String operatorName() {
            return name;
        }

        @Override
        public boolean isApproved() {
            return false;
        }
    }

    /**
     * One uploaded file.
     *
     * @param uploadedBy the operator who uploaded it; null if the calling service did
     * @param isApproved whether an approver has approved the file, and with it each of its refunds
     */
    record Batch(long id, @Nullable String uploadedBy, boolean isApproved) implements Requester {

        @Override
        public boolean isSameAs(Requester other) {
            return other instanceof Batch batch && id == batch.id();
        }

        @Override
        public @Nullable String operatorName() {
            return uploadedBy;
        }
    }
}
