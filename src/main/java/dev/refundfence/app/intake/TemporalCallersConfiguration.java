package dev.refundfence.app.intake;

import dev.refundfence.activity.OutcomesActivityImpl;
import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.activity.RequestVerifier;
import dev.refundfence.activity.StatusActivityImpl;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.report.OutcomeFeed;
import dev.refundfence.engine.report.RefundQueries;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Wires the services for callers that use Temporal. They get the same JSON of a refund as over HTTP. */
@Configuration(proxyBeanMethods = false)
class TemporalCallersConfiguration {

    @Bean
    StatusActivityImpl statusActivity(RequestVerifier verifier, RefundQueries refunds, JsonMapper json) {
        return new StatusActivityImpl(verifier, key -> {
            RefundQueries.RefundWithExtras found = refunds.find(key);
            return found == null ? "" : json.writeValueAsString(RefundResponse.of(found, false));
        });
    }

    @Bean
    OutcomesActivityImpl outcomesActivity(RequestVerifier verifier, OutcomeFeed feed, JsonMapper json) {
        return new OutcomesActivityImpl(
                verifier, (caller, cursor) -> json.writeValueAsString(OutcomesResponse.of(feed.after(caller, cursor))));
    }

    // A caller's name and an operation key have no character that a query would have to escape.
    @Bean
    RefundActivitiesImpl.DeskLinks deskLinks(RefundsProperties properties) {
        return key -> properties.desk().url() + "/refund?caller=" + key.caller() + "&key=" + key.operationKey();
    }
}
