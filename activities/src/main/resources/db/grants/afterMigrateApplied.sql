-- Earlier versions granted UPDATE on the whole of these tables. Runs before afterMigrate.sql, and only if a migration was applied.
-- REVOKE fails for a user who lacks the right, hence the GRANT.
GRANT UPDATE ON `${schema}`.payments TO '${applicationUser}'@'%';
REVOKE UPDATE ON `${schema}`.payments FROM '${applicationUser}'@'%';
GRANT UPDATE ON `${schema}`.refund_jobs TO '${applicationUser}'@'%';
REVOKE UPDATE ON `${schema}`.refund_jobs FROM '${applicationUser}'@'%';
GRANT UPDATE ON `${schema}`.review_resolutions TO '${applicationUser}'@'%';
REVOKE UPDATE ON `${schema}`.review_resolutions FROM '${applicationUser}'@'%';
GRANT UPDATE ON `${schema}`.payment_refunds TO '${applicationUser}'@'%';
REVOKE UPDATE ON `${schema}`.payment_refunds FROM '${applicationUser}'@'%';
