-- Converts a refund_outbox table of version 0.1 or 0.2 in H2, and keeps every row. The script is safe to repeat, also
-- after an interruption, but only one instance may run it at a time. outbox-upgrade-mysql.sql explains the steps.
ALTER TABLE refund_outbox ALTER COLUMN IF EXISTS refused RENAME TO rejected;
ALTER TABLE refund_outbox ADD COLUMN IF NOT EXISTS urgent BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX IF NOT EXISTS refund_outbox_next ON refund_outbox (urgent, due_at);

-- How a replacement refers to a group depends on H2's compatibility mode.
SET @mark = CASE REGEXP_REPLACE('a', '(a)', '$1') WHEN 'a' THEN '$' ELSE CHAR(92) END;

UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '(?s)^(.[a-z:,"]*?"currency":"[A-Z]+",)("metadata":.*?,"minor":[0-9]+),"operation_key":("[^"]*")',
        REPLACE('#1"key":#3,#2', '#', @mark))
    WHERE kind = 'refund' AND body LIKE '%"operation_key":%';

UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '((?:provider_account":"[^"]*",")?)provider_of_seller(":"[^"]*",")',
        REPLACE('provider#2#1', '#', @mark))
    WHERE kind = 'payment' AND body LIKE '%provider_of_seller%';

UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
        '((?:provider_account.":."[^"]*",.")?)provider_of_seller(.":."[^"]*",.")',
        REPLACE('provider#2#1', '#', @mark))
    WHERE kind = 'refund' AND body LIKE '%provider_of_seller%';

ALTER TABLE refund_outbox ADD COLUMN IF NOT EXISTS last_rejection_code VARCHAR(64) NULL;
