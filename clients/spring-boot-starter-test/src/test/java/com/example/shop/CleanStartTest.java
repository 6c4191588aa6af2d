package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.spring.OutboxRelay;
import dev.refundfence.spring.test.AutoConfigureFakeRefundClient;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests that each test method starts with an empty fake and outbox. Shares its application context with {@link ReturnsTest}. */
@SpringBootTest
@AutoConfigureFakeRefundClient
class CleanStartTest {

    @Autowired
    Returns returns;

    @Autowired
    OutboxRelay relay;

    @Autowired
    FakeRefundClient fake;

    @Autowired
    JdbcTemplate database;

    @RepeatedTest(2)
    void fake_client_and_outbox_are_reset_between_tests() {
        assertThat(database.queryForList("SELECT name FROM refund_outbox")).isEmpty();
        assertThat(fake)
                .usingRecursiveComparison()
                .ignoringFields("cursorPrefix")
                .isEqualTo(new FakeRefundClient());

        fake.sendToReview("return-2");
        returns.takeBack("1");
        returns.takeBack("2");
        returns.takeBack("too-much");
        relay.drain();
        assertThat(fake.paidRefunds()).isNotEmpty();
        returns.takeBack("unsent");
        fake.cancel("unknown");
        fake.dispute("order-1001");
        fake.pauseSends(true);
        fake.loseNextResponse();
        fake.setProviderDown(true);
        fake.setServiceDown(true);
        fake.rejectCredentials(true);
    }

    @Test
    void listing_refund_outcomes_reports_a_gap_after_the_fake_service_is_reset() {
        String cursor = fake.outcomes(null).nextCursor();
        assertThat(fake.outcomes(cursor).gap()).isFalse();

        fake.reset();

        assertThat(fake.outcomes(cursor).gap()).isTrue();
    }

    @Test
    void outbox_relay_starts_no_background_threads_in_tests(@Autowired Environment settings) {
        assertThat(settings.getProperty("refund-fence.outbox.threads")).isEqualTo("0");
    }
}
