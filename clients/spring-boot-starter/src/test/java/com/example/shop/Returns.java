package com.example.shop;

import dev.refundfence.client.NewPayment;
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
        refunds.register(
                new NewPayment("order-1001", "ledger", "wallet-order-1001/order-1001", new Money(8_400, "EUR")));
        refunds.request("return-" + returnId, "order-1001", new Money(3_000, "EUR"));
    }
}
