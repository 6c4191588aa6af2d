package com.example.shop;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.core.Money;
import dev.refundfence.spring.RefundListener;
import dev.refundfence.spring.Refunds;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Returns implements RefundListener {

    private final Refunds refunds;

    Returns(Refunds refunds) {
        this.refunds = refunds;
    }

    @Transactional
    public void takeBack(String returnId) {
        var payment = new NewPayment("order-1001", "ledger", "wallet-order-1001/order-1001", new Money(8_400, "EUR"));
        refunds.request(new NewRefund("return-" + returnId, payment, new Money(3_000, "EUR")));
    }

    @Override
    public void onOutcome(Refund refund) {
        System.out.println(refund.key() + " " + refund.state());
    }
}
