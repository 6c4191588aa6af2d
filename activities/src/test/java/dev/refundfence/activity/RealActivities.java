package dev.refundfence.activity;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.calls.ScriptedGateway;
import dev.refundfence.engine.calls.Worker;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.Registrations;
import java.util.Map;
import javax.sql.DataSource;

/** Builds the activities over a real database and a scripted provider, as if Temporal stored in MySQL. */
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
                new Withdrawals(transactions));
        return new RefundActivitiesImpl(
                callerSteps,
                worker.claims,
                StoreFixture.admissions(transactions, balances),
                balances,
                worker.steps,
                key -> "/desk",
                () -> true);
    }
}
