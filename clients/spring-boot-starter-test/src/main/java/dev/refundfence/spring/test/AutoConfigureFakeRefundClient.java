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
 * Replaces Refund Fence with a {@link FakeRefundClient} bean in a {@code @SpringBootTest}, which then needs no address or secret. Nothing is
 * sent in the background: call {@link OutboxRelay#drain} to send the committed requests and run the listeners.
 *
 * <p>Before and after each test method, the fake is reset and <b>all rows of the table {@code refund_outbox} are deleted</b>. So give the
 * tests a database of their own, prepare the fake in {@code @BeforeEach} and not in {@code @BeforeAll}, and do not run such tests in
 * parallel. If several test classes share a database, annotate all of them, or the background threads of one would send another's requests.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(FakeRefundClientConfiguration.class)
@TestPropertySource(properties = "refund-fence.outbox.threads=0")
public @interface AutoConfigureFakeRefundClient {}
