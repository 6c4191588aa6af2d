package dev.refundfence.spring.test;

import dev.refundfence.client.testkit.FakeRefundClient;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The beans of {@link AutoConfigureFakeRefundClient}. */
@TestConfiguration(proxyBeanMethods = false)
final class FakeRefundClientConfiguration {

    // Primary, so that it also replaces a RefundClient bean that the application declares itself.
    @Bean
    @Primary
    FakeRefundClient fakeRefundClient() {
        return new FakeRefundClient();
    }
}
