-- Converts a refund_outbox table of version 0.1 or 0.2 in PostgreSQL, and keeps every row. The script is one statement,
-- so it applies completely or not at all, and it is safe to repeat. outbox-upgrade-mysql.sql explains the steps.
DO $$
BEGIN
    LOCK TABLE refund_outbox;
    IF NOT EXISTS (SELECT 1 FROM pg_attribute WHERE attrelid = 'refund_outbox'::regclass AND attname = 'refused') THEN
        RETURN;
    END IF;

    ALTER TABLE refund_outbox RENAME COLUMN refused TO rejected;
    ALTER TABLE refund_outbox ADD COLUMN IF NOT EXISTS urgent BOOLEAN NOT NULL DEFAULT FALSE;

    -- Version 0.2 built this index concurrently, which leaves an invalid index behind if it is interrupted.
    DROP INDEX IF EXISTS refund_outbox_next;
    CREATE INDEX refund_outbox_next ON refund_outbox (urgent, due_at);

    UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
            '(?s)^(.[a-z:,"]*?"currency":"[A-Z]+",)("metadata":.*?,"minor":[0-9]+),"operation_key":("[^"]*")',
            '\1"key":\3,\2')
        WHERE kind = 'refund' AND body LIKE '%"operation_key":%';

    UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
            '((?:provider_account":"[^"]*",")?)provider_of_seller(":"[^"]*",")',
            'provider\2\1')
        WHERE kind = 'payment' AND body LIKE '%provider_of_seller%';

    UPDATE refund_outbox SET body = REGEXP_REPLACE(body,
            '((?:provider_account.":."[^"]*",.")?)provider_of_seller(.":."[^"]*",.")',
            'provider\2\1')
        WHERE kind = 'refund' AND body LIKE '%provider_of_seller%';

    ALTER TABLE refund_outbox ADD COLUMN last_rejection_code VARCHAR(64) NULL;
END
$$;
