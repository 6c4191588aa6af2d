package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Refund;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.spring.OutboxRelay;
import dev.refundfence.spring.test.AutoConfigureFakeRefundClient;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@AutoConfigureFakeRefundClient
class ReturnsTest {

    @Autowired
    Returns returns;

    @Autowired
    OutboxRelay relay;

    @Autowired
    FakeRefundClient fake;

    @Test
    void returning_goods_to_shop_pays_one_refund() {
        returns.takeBack("7731");
        relay.drain();

        assertThat(fake.paidRefunds()).hasSize(1);
    }

    @Test
    void declined_refund_fails() {
        fake.fail("return-7731", "declined");
        returns.takeBack("7731");
        relay.drain();

        assertThat(fake.status("return-7731")).map(Refund::state).contains(Refund.State.FAILED);
    }
}
