-- The payment registrations and refund requests that this service sends to Refund Fence, and the progress of each.
-- Times are milliseconds since 1970.
CREATE TABLE IF NOT EXISTS refund_outbox (
    -- 'payment', 'refund', or 'feed' for the one row whose body is the cursor in Refund Fence's feed of outcomes.
    kind                  VARCHAR(8)   NOT NULL,
    -- A refund's operation key, or a hash of a payment's body. Case matters.
    name                  VARCHAR(128) NOT NULL,
    payment_id            VARCHAR(128) NOT NULL,
    -- The registration or the refund request, as JSON.
    body                  MEDIUMTEXT   NOT NULL,
    -- The W3C trace in which the row was added, if any.
    traceparent           VARCHAR(55)  NULL,
    -- Whether Refund Fence has stored the registration or request.
    delivered             BOOLEAN      NOT NULL DEFAULT FALSE,
    -- Whether Refund Fence has refused it without storing anything. The row may then be replaced by a corrected one.
    refused               BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The outcome that was last passed to the RefundListeners, such as 'SUCCEEDED 30.00 EUR'.
    last_notified_outcome VARCHAR(255) NULL,
    -- The fencing token. It rises when a relay claims the row, and that relay's later updates require the same value.
    attempt               BIGINT       NOT NULL DEFAULT 0,
    -- Why the last attempt failed.
    problem               VARCHAR(500) NULL,
    -- Since when the row has been undelivered or has had a problem. Otherwise null.
    waiting_since         BIGINT       NULL,
    created_at            BIGINT       NOT NULL,
    -- When a relay should next work on the row. Null when nothing is left to do.
    due_at                BIGINT       NULL,
    -- When due_at last became null. The retention counts from then.
    finished_at           BIGINT       NULL,
    -- Whether the row goes before the others: an open refund that is not bulk, a registration that holds one back, or the feed.
    urgent                BOOLEAN      NOT NULL DEFAULT FALSE,
    PRIMARY KEY (kind, name),
    INDEX refund_outbox_payment (payment_id, kind),
    INDEX refund_outbox_due (due_at),
    INDEX refund_outbox_next (urgent, due_at),
    INDEX refund_outbox_waiting (waiting_since),
    INDEX refund_outbox_finished (finished_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
