package com.example.shop;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.spring.Refunds;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;

/** The shop of docs/how-to/spring-boot.md, in one class. */
@SpringBootApplication
class Returns {

    private final Refunds refunds;

    Returns(Refunds refunds) {
        this.refunds = refunds;
    }

    @Transactional
    public void takeBack(String returnId) {
        var payment = new NewPayment("order-1001", "ledger", "wallet-order-1001/order-1001", new Money(8_400, "EUR"));
        refunds.request(new NewRefund("return-" + returnId, payment, new Money(3_000, "EUR")));
    }
}
