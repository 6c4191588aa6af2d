package com.example.shop;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.core.Money;
import dev.refundfence.spring.RefundListener;
import dev.refundfence.spring.Refunds;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Takes goods back. A return's id is also the key of its refund, so a repeated request pays nothing twice. */
@RestController
@RequestMapping("/returns/{id}")
class Returns implements RefundListener {

    private final Refunds refunds;
    private final JdbcTemplate database;

    Returns(Refunds refunds, JdbcTemplate database) {
        this.refunds = refunds;
        this.database = database;
    }

    /** The refund is made if this transaction commits, whatever crashes afterwards, and never if it rolls back. */
    @PutMapping
    @Transactional
    public void takeBack(
            @PathVariable String id, @RequestParam String order, @RequestParam String providerPaymentId,
            @RequestParam long paid, @RequestParam long cents, @RequestParam int items) {
        var payment = new NewPayment(order, "ledger", providerPaymentId, new Money(paid, "EUR"));
        refunds.request(new NewRefund(id, payment, new Money(cents, "EUR")));
        database.update("INSERT INTO returns VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE id = id", id, order, items);
    }

    /** Called once for each outcome, also for a late one such as RETURNED. */
    @Override
    public void onOutcome(Refund refund) {
        database.update("INSERT INTO refund_outcomes (return_id, state) VALUES (?, ?)", refund.key(), refund.state().name());
    }

    @GetMapping
    public List<String> outcomes(@PathVariable String id) {
        return database.queryForList("SELECT state FROM refund_outcomes WHERE return_id = ? ORDER BY id", String.class, id);
    }
}
