package dev.refundfence.engine.types;

import org.jspecify.annotations.Nullable;

/** Who requested a refund. A requester knows about its own refunds, so they are never flagged as duplicates of each other. Immutable. */
public sealed interface Requester {

    Requester SHOP = new Shop();

    /** Whether a refund from this requester and a different refund from {@code other} count as having the same requester. */
    boolean isSameAs(Requester other);

    /** The operator who made the request or uploaded the file; null if the caller did. */
    @Nullable
    String operatorName();

    /** Whether this requester's refunds are already approved when they are submitted. */
    boolean isApproved();

    /** Whether the inbox has one item for all of this requester's failed refunds, instead of one for each. */
    boolean listsOwnFailures();

    /** The caller itself. All refunds that a caller requests one by one share this requester. */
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

        @Override
        public boolean listsOwnFailures() {
            return false;
        }
    }

    /** One request at the desk. Two requests count as two requesters, even if the same operator makes both. */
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

        @Override
        public boolean listsOwnFailures() {
            return false;
        }
    }

    /**
     * One uploaded file.
     *
     * @param uploadedBy the operator who uploaded the file; null if the caller did
     * @param isApproved whether the file was approved, which also approves each of its refunds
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

        @Override
        public boolean listsOwnFailures() {
            return true;
        }
    }
}
