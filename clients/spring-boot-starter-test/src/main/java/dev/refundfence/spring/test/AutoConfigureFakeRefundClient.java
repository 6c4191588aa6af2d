package dev.refundfence.spring.test;

import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.spring.OutboxRelay;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

/**
 * Replaces Refund Fence with a {@link FakeRefundClient} bean in a {@code @SpringBootTest}, which then needs no address or secret. Nothing
 * is sent in the background: call {@link OutboxRelay#drain} to send the committed requests and run the listeners.
 *
 * <p>Before and after each test method, the fake is reset and <b>all rows of the table {@code refund_outbox} are deleted</b>. Give the
 * tests their own database, and do not run them in parallel. Prepare the fake in {@code @BeforeEach}, not in {@code @BeforeAll}.
 *
 * <p>If several test classes share a database, annotate all of them. Otherwise the background threads of one class would send the requests
 * of another.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(FakeRefundClientConfiguration.class)
@TestPropertySource(properties = "refund-fence.outbox.threads=0")
public @interface AutoConfigureFakeRefundClient {}
