package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ledger.LedgerContract;
import io.temporal.spring.boot.WorkerOptionsCustomizer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;

class SlotsTest {

    @Test
    void rate_limit_determines_the_maximum_number_of_concurrent_provider_calls() {
        // Three seconds to connect, three to read, and the burst.
        assertThat(TemporalConfiguration.maxCallsInFlight(LedgerContract.DEFAULT, 100))
                .isEqualTo(700);
        assertThat(TemporalConfiguration.maxCallsInFlight(LedgerContract.DEFAULT, 0.5))
                .isEqualTo(4);
    }

    /** Without this, all providers would share the SDK's default of 200 slots. */
    @Test
    void spring_registers_our_custom_temporal_worker_options() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        new AnnotatedBeanDefinitionReader(beans).register(TemporalConfiguration.class);
        new ConfigurationClassPostProcessor().postProcessBeanDefinitionRegistry(beans);

        assertThat(beans.getBeanNamesForType(WorkerOptionsCustomizer.class, true, false))
                .hasSize(1);
    }
}
