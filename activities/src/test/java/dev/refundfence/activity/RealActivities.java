package dev.refundfence.activity;

import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.job.PermitBalances;
import dev.refundfence.store.payment.Payments;
import java.util.Map;
import javax.sql.DataSource;

/** Builds the activities over a real database and a scripted provider. */
final class RealActivities {
    private RealActivities() {}

    static RefundActivitiesImpl over(DataSource database, ScriptedGateway provider) {
        var worker = new Worker(database, provider);
        var transactions = new Transactions(database);
        var balances = new PermitBalances();
        SignedRequestHandler callerSteps = new SignedRequestHandler(
                new RequestVerifier(Map.of(), true),
                new RefundRequests(
                        StoreFixture.intake(transactions, StoreFixture::contract),
                        new Payments(transactions),
                        new Registrations(transactions, new Providers(Map.of()))),
                new Cancellations(transactions));
        return new RefundActivitiesImpl(
                callerSteps, worker.claims, StoreFixture.admissions(transactions, balances), balances, worker.steps);
    }
}
