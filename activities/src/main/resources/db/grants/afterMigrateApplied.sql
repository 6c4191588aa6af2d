-- Earlier versions granted UPDATE on the whole of these tables. Runs before afterMigrate.sql, and only if a migration was applied.
-- REVOKE fails for a user who lacks the right, hence the GRANT.
GRANT UPDATE ON `${schema}`.payments TO ${accounts};
REVOKE UPDATE ON `${schema}`.payments FROM ${accounts};
GRANT UPDATE ON `${schema}`.refund_jobs TO ${accounts};
REVOKE UPDATE ON `${schema}`.refund_jobs FROM ${accounts};
GRANT UPDATE ON `${schema}`.review_resolutions TO ${accounts};
REVOKE UPDATE ON `${schema}`.review_resolutions FROM ${accounts};
GRANT UPDATE ON `${schema}`.payment_refunds TO ${accounts};
REVOKE UPDATE ON `${schema}`.payment_refunds FROM ${accounts};
