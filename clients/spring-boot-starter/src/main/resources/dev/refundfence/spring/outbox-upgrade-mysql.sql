-- Converts a refund_outbox table of version 0.1 or 0.2 in MySQL or MariaDB, and keeps every row.
-- Run all statements on one connection. The script is safe to repeat, also after an interruption.

-- Application instances that start together take turns.
DO GET_LOCK('refund_outbox_upgrade', 3600);

-- MySQL has no IF EXISTS for columns and indexes, so each change is chosen by looking at these lists.
SET @columns = (SELECT GROUP_CONCAT(column_name) FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'refund_outbox');
SET @indexes = (SELECT GROUP_CONCAT(DISTINCT index_name) FROM information_schema.statistics
    WHERE table_schema = DATABASE() AND table_name = 'refund_outbox');

-- This comes first, because an old starter cannot add a row without the column refused.
SET @change = IF(FIND_IN_SET('refused', @columns), 'ALTER TABLE refund_outbox RENAME COLUMN refused TO rejected', 'DO 0');
PREPARE outbox_change FROM @change;
EXECUTE outbox_change;

SET @change = IF(FIND_IN_SET('urgent', @columns), 'DO 0',
    'ALTER TABLE refund_outbox ADD COLUMN urgent BOOLEAN NOT NULL DEFAULT FALSE');
PREPARE outbox_change FROM @change;
EXECUTE outbox_change;

SET @change = IF(FIND_IN_SET('refund_outbox_next', @indexes), 'DO 0',
    'CREATE INDEX refund_outbox_next ON refund_outbox (urgent, due_at)');
PREPARE outbox_change FROM @change;
EXECUTE outbox_change;

-- Two fields of the body get new names. They also move, because the starter sorts the fields and recognizes a repeated
-- request by its text. Metadata and provider fields with the same names stay as they are.
-- A replacement refers to a group with a dollar sign in MySQL, and with a backslash in MariaDB.
SET @mark = IF(REGEXP_REPLACE('a', '(a)', '$1') = 'a', '$', CHAR(92 USING utf8mb4));

-- In a refund, operation_key becomes key.
UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '(?s)^(.[a-z:,"]*?"currency":"[A-Z]+",)("metadata":.*?,"minor":[0-9]+),"operation_key":("[^"]*")',
        REPLACE('#1"key":#3,#2', '#', @mark))
    WHERE kind = 'refund' AND body LIKE '%"operation_key":%';

-- In a payment, provider_of_seller becomes provider.
UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '((?:provider_account":"[^"]*",")?)provider_of_seller(":"[^"]*",")',
        REPLACE('provider#2#1', '#', @mark))
    WHERE kind = 'payment' AND body LIKE '%provider_of_seller%';

-- A refund holds its payment as a JSON string. Each dot matches the backslash before a quote.
UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '((?:provider_account.":."[^"]*",.")?)provider_of_seller(.":."[^"]*",.")',
        REPLACE('provider#2#1', '#', @mark))
    WHERE kind = 'refund' AND body LIKE '%provider_of_seller%';

-- This comes last, because the starter treats a table with this column as converted.
SET @change = IF(FIND_IN_SET('last_rejection_code', @columns), 'DO 0',
    'ALTER TABLE refund_outbox ADD COLUMN last_rejection_code VARCHAR(64) NULL');
PREPARE outbox_change FROM @change;
EXECUTE outbox_change;

DEALLOCATE PREPARE outbox_change;
DO RELEASE_LOCK('refund_outbox_upgrade');
