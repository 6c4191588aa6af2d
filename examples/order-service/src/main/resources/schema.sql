-- The shop's own tables. The starter adds refund_outbox.
CREATE TABLE IF NOT EXISTS returns (
    id       VARCHAR(128) COLLATE utf8mb4_bin PRIMARY KEY,
    order_id VARCHAR(128) NOT NULL,
    items    INT          NOT NULL CHECK (items > 0)
);

CREATE TABLE IF NOT EXISTS refund_outcomes (
    id        BIGINT AUTO_INCREMENT PRIMARY KEY,
    return_id VARCHAR(128) COLLATE utf8mb4_bin NOT NULL,
    state     VARCHAR(32) NOT NULL,
    INDEX (return_id)
);
