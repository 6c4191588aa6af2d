-- Upgrades a table of version 0.1, in each of the databases. The rows stay, and version 0.1 can go on using the table.
-- Commit this alone, and then create the index refund_outbox_next (urgent, due_at): see docs/how-to/spring-boot.md.
ALTER TABLE refund_outbox ADD COLUMN urgent BOOLEAN NOT NULL DEFAULT FALSE;
