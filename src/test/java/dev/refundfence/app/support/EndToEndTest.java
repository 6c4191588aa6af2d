package dev.refundfence.app.support;

import dev.refundfence.app.Application;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.UnansweredSends;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.test.context.SpringBootContextLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Runs a test class against the whole application inside this JVM, with the database, Temporal and providers of {@link SharedStack}.
 * Spring caches the context, so all such classes share one start. A test that must kill the application starts a stack of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("service")
@SpringBootTest(
        classes = Application.class,
        useMainMethod = UseMainMethod.ALWAYS,
        webEnvironment = WebEnvironment.DEFINED_PORT)
@ContextConfiguration(loader = EndToEndTest.Loader.class)
@ExtendWith(EndToEndTest.Ready.class)
public @interface EndToEndTest {

    /** Gives the application the stack's variables in place of this JVM's environment, as if it were a process of the stack. */
    final class Loader extends SpringBootContextLoader {
        @Override
        protected ConfigurableEnvironment getEnvironment() {
            Map<String, String> variables = new HashMap<>(SharedStack.STACK.applicationVariables());
            variables.put("LOGGING_FILE_NAME", "" + SharedStack.FOLDER.resolve("application.log"));
            variables.put("LOGGING_CONFIG", "classpath:logback-one-file.xml");
            // At the JVM's end the application would wait for its servers, which stop at the same time.
            variables.put("SPRING_MAIN_REGISTER_SHUTDOWN_HOOK", "false");
            return InJvmApplication.environment(variables);
        }
    }

    /** Spring would start the application only after a class's {@code @BeforeAll} methods, which already call it. */
    final class Ready implements BeforeAllCallback, BeforeEachCallback {
        /** Many tests lose one response each. Five such tests in a row are no outage, and no test may slow the next one down. */
        @Override
        public void beforeEach(ExtensionContext context) {
            ApplicationContext application = SpringExtension.getApplicationContext(context);
            application.getBean(UnansweredSends.class).forget();
            application.getBean(Transactions.class).write(sql -> {
                sql.execute("UPDATE provider_controls SET breaker_opened_at = NULL,"
                        + " breaker_probe_at = NULL, breaker_probe_job_id = NULL, slowed_until = NULL");
                // A recent resume restarts the time limits of the refunds that a later test ages.
                sql.execute("UPDATE provider_controls SET changed_at = '1970-01-01' WHERE NOT sends_paused");
                return sql.execute("UPDATE recovery_state SET changed_at = NULL, last_data_loss_at = NULL");
            });
        }

        @Override
        public void beforeAll(ExtensionContext context) {
            SpringExtension.getApplicationContext(context);
            SharedStack.STACK.ledger().awaitReady();
        }
    }
}
