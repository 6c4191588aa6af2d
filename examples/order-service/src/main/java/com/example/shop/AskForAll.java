package com.example.shop;

import dev.refundfence.workflow.contract.RefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Objects;

/** One pass over the shop's decisions, for a scheduler to start every minute. */
public final class AskForAll {

    private AskForAll() {}

    /**
     * Takes the shop's database from {@code SHOP_DB_URL}, {@code _USER} and {@code _PASSWORD}, the Temporal server from {@code TEMPORAL_ADDRESS},
     * and what it signs with from {@code REFUNDS_SECRET}. Start it with {@code --enable-native-access=ALL-UNNAMED}, or the JDK
     * warns about gRPC's native library.
     */
    public static void main(String[] arguments) throws SQLException {
        WorkflowServiceStubs temporal = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(System.getenv("TEMPORAL_ADDRESS"))
                .build());
        try (Connection shop = DriverManager.getConnection(
                System.getenv("SHOP_DB_URL"), System.getenv("SHOP_DB_USER"), System.getenv("SHOP_DB_PASSWORD"))) {
            Refunds.askForAll(
                    shop,
                    new RefundClient(
                            WorkflowClient.newInstance(temporal),
                            Objects.requireNonNull(System.getenv("REFUNDS_SECRET"), "set REFUNDS_SECRET")));
        } finally {
            temporal.shutdown();
        }
    }
}
