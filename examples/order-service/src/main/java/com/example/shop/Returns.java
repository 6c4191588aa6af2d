package com.example.shop;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.core.Money;
import dev.refundfence.spring.KeyReusedException;
import dev.refundfence.spring.RefundListener;
import dev.refundfence.spring.Refunds;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Handles product returns. A return's ID is also its refund's idempotency key, so a repeated request does not refund twice. */
@RestController
@RequestMapping("/returns/{id}")
class Returns implements RefundListener {

    private final Refunds refunds;
    private final JdbcTemplate database;

    Returns(Refunds refunds, JdbcTemplate database) {
        this.refunds = refunds;
        this.database = database;
    }

    /**
     * The refund is sent if this transaction commits, even if the application then crashes. It is never sent if the transaction rolls back.
     */
    @PutMapping
    @Transactional
    public void takeBack(
            @PathVariable String id, @RequestParam String order, @RequestParam String providerPaymentId,
            @RequestParam long paid, @RequestParam long cents, @RequestParam int items) {
        var payment = new NewPayment(order, "ledger", providerPaymentId, new Money(paid, "EUR"));
        refunds.request(new NewRefund(id, payment, new Money(cents, "EUR")));
        database.update("INSERT INTO returns VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE id = id", id, order, items);
    }

    /** Called once for each outcome, including later changes such as RETURNED. */
    @Override
    public void onOutcome(Refund refund) {
        database.update("INSERT INTO refund_outcomes (return_id, state) VALUES (?, ?)", refund.key(), refund.state().name());
    }

    @GetMapping
    public List<String> outcomes(@PathVariable String id) {
        return database.queryForList("SELECT state FROM refund_outcomes WHERE return_id = ? ORDER BY id", String.class, id);
    }

    @ExceptionHandler
    public ProblemDetail rejectReusedId(KeyReusedException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, e.getMessage());
    }
}
