package dev.refundfence.app.settlement;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.temporal.WorkflowWaker;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.settlement.SettlementFiles;
import dev.refundfence.store.settlement.Statements;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the import of settlement files for the enabled providers. */
@Configuration(proxyBeanMethods = false)
public class SettlementConfiguration {

    @Bean
    Settlements settlements(
            RefundsProperties properties, Transactions transactions, WorkflowWaker waker, Bulkhead bulkhead) {
        List<SettlementAccount> accounts = new ArrayList<>();
        properties.providers().forEach((name, provider) -> {
            if (provider.enabled()) {
                accounts.add(
                        new SettlementAccount(name, provider.account(), provider.report(), provider.settlementDelay()));
            }
        });
        return new Settlements(
                accounts, new SettlementFiles(transactions), new Statements(transactions), waker::wake, bulkhead);
    }
}
