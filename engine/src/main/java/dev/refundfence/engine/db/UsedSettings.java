package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_HOSTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.types.OutcomeKind;
import java.util.List;
import java.util.Set;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The names and addresses that the stored refunds depend on, so that an instance can notice at startup that one has changed. */
public record UsedSettings(Transactions transactions) {

    /** A merchant account, under the name that its provider has in the settings. */
    public record Account(String provider, String account) {}

    /** The callers that have a payment. */
    public Set<String> callers() {
        return transactions.read(
                tx -> tx.selectDistinct(PAYMENTS.CALLER).from(PAYMENTS).fetchSet(PAYMENTS.CALLER));
    }

    /** The accounts that have a payment. */
    public List<Account> accounts() {
        return transactions.read(tx -> tx.selectDistinct(PAYMENTS.PROVIDER, PAYMENTS.PROVIDER_ACCOUNT)
                .from(PAYMENTS)
                .fetch(Records.mapping(Account::new)));
    }

    /** Where the account's idempotency keys are known: a host, or for the ledger a caller's name. Null if none is saved. */
    public @Nullable String host(Account account) {
        return transactions
                .read(tx -> tx.select(PROVIDER_HOSTS.HOST)
                        .from(PROVIDER_HOSTS)
                        .where(
                                PROVIDER_HOSTS.PROVIDER.eq(account.provider()),
                                PROVIDER_HOSTS.PROVIDER_ACCOUNT.eq(account.account()))
                        .fetchOptional(PROVIDER_HOSTS.HOST))
                .orElse(null);
    }

    public void saveHost(Account account, String host) {
        transactions.write(tx -> Inserts.orUpdate(
                tx,
                tx.insertInto(PROVIDER_HOSTS)
                        .set(PROVIDER_HOSTS.PROVIDER, account.provider())
                        .set(PROVIDER_HOSTS.PROVIDER_ACCOUNT, account.account())
                        .set(PROVIDER_HOSTS.HOST, host),
                PROVIDER_HOSTS.HOST,
                DSL.val(host)));
    }

    /** How many of the account's unfinished refunds the provider may have executed. A send to a mistyped host does not count. */
    public int countSentAndOpen(Account account) {
        return transactions.read(tx -> tx.fetchCount(
                REFUND_JOBS,
                REFUND_JOBS.PROVIDER.eq(account.provider()),
                REFUND_JOBS.PROVIDER_ACCOUNT.eq(account.account()),
                REFUND_JOBS.CLOSED_AT.isNull(),
                DSL.exists(DSL.selectOne()
                        .from(REFUND_ATTEMPTS)
                        .where(
                                REFUND_ATTEMPTS.JOB_ID.eq(REFUND_JOBS.ID),
                                REFUND_ATTEMPTS.KIND.eq(NextAction.SEND),
                                REFUND_ATTEMPTS.CALLED_AT.isNotNull(),
                                REFUND_ATTEMPTS
                                        .OUTCOME
                                        .isNull()
                                        .or(REFUND_ATTEMPTS.OUTCOME.notIn(
                                                OutcomeKind.NOT_SENT, OutcomeKind.DECLINED))))));
    }
}
