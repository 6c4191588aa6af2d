package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows where our balance at a provider is too low to pay refunds, and releases the waiting refunds once money was added. */
@RestController
@RequestMapping(path = "/operator/v1/low-balances", produces = MediaType.APPLICATION_JSON_VALUE)
class LowBalancesController {

    private final LowBalances balances;
    private final ProviderService service;

    LowBalancesController(LowBalances balances, ProviderService service) {
        this.balances = balances;
        this.service = service;
    }

    /**
     * A report that you have added funds at the provider. The waiting refunds are then sent again.
     *
     * @param reason A note of up to 500 characters, such as the reference of the bank transfer.
     */
    record TopUpBody(@Nullable String reason) {}

    /**
     * Lists the totals of refunds that are waiting because your balance or a seller's balance at the provider is too low. Totals are
     * grouped by provider, currency and seller (see docs/how-to/operate.md).
     */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    OperatorPage<LowBalance> listLowBalances() {
        return new OperatorPage<>(balances.list(), null);
    }

    /**
     * Reports that you have added funds at a provider. The refunds that were waiting for funds are sent in the background, and the response
     * lists their totals.
     */
    @PostMapping("/{provider}/topped-up")
    @PreAuthorize("hasRole('APPROVER')")
    OperatorPage<LowBalance> reportTopUp(
            @PathVariable String provider, @RequestBody TopUpBody body, Principal operator) {
        List<LowBalance> waiting = balances.list().stream()
                .filter(low -> low.provider().equals(provider))
                .toList();
        service.reportTopUp(provider, body.reason(), operator.getName());
        return new OperatorPage<>(waiting, null);
    }
}
