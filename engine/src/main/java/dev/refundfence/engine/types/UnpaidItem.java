package dev.refundfence.engine.types;

import dev.refundfence.core.OperationKey;
import java.util.Optional;
import java.util.regex.Pattern;

/** Identifies one of a caller's inbox items about a customer who was not paid. Immutable. */
public sealed interface UnpaidItem extends Debt {

    OperationKey key();

    @Override
    default UnpaidItem item() {
        return this;
    }

    /** The refund under this key, which ended unpaid, or else the rejected request with this key. */
    record OfKey(OperationKey key) implements UnpaidItem {
        @Override
        public String text() {
            return key.value();
        }
    }

    /** A request whose key belongs to a different refund. {@code requestHash} tells the requests of one key apart. */
    record Conflict(OperationKey key, String requestHash) implements UnpaidItem {
        private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

        @Override
        public String text() {
            return key.value() + "/" + requestHash;
        }
    }

    /** Empty if this is no item's {@link #text}. */
    static Optional<UnpaidItem> parse(String text) {
        String[] parts = text.split("/", 2);
        if (!OperationKey.isValid(parts[0])) {
            return Optional.empty();
        }
        var key = new OperationKey(parts[0]);
        if (parts.length == 1) {
            return Optional.of(new OfKey(key));
        }
        return Conflict.HASH.matcher(parts[1]).matches() ? Optional.of(new Conflict(key, parts[1])) : Optional.empty();
    }
}
