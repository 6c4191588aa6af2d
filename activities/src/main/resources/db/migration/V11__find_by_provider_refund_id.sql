-- The unique key on this column begins with provider and account, which whoever searches may not know.
CREATE INDEX ix_refund_jobs_find_by_provider_id ON refund_jobs (provider_refund_id, scope);
