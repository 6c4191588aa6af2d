package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.NewRefund;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.spring.OutboxRelay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** The shop's test that docs/how-to/spring-boot.md shows. It runs on H2, and has no address of the service. */
@Tag("slow")
@SpringBootTest(properties = "refund-fence.outbox.threads=0")
@Import(FakeRefundClient.class)
class ReturnsTest {

    @Autowired
    Returns returns;

    @Autowired
    OutboxRelay relay;

    @Autowired
    FakeRefundClient refundFence;

    @Test
    void a_return_is_refunded() {
        returns.takeBack("7731");
        relay.drain();

        assertThat(refundFence.paidRefunds())
                .containsExactly(new NewRefund("return-7731", "order-1001", new Money(3_000, "EUR")));
    }
}
