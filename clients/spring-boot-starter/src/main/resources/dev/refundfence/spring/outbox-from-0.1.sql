-- Upgrades a table of version 0.1, in each of the databases. The rows stay, and version 0.1 can go on using the table.
ALTER TABLE refund_outbox ADD COLUMN urgent BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX refund_outbox_next ON refund_outbox (urgent, due_at);
