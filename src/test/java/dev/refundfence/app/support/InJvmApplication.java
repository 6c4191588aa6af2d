package dev.refundfence.app.support;

import dev.refundfence.app.Application;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.web.context.support.StandardServletEnvironment;

/** An instance of the application in the test's JVM, where its classes are loaded already. It starts much faster than a process. */
public final class InJvmApplication {

    private InJvmApplication() {}

    /** Starts an instance with these environment variables. Closing the context shuts it down gracefully. */
    public static ConfigurableApplicationContext start(Map<String, String> variables) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setEnvironment(environment(variables));
        application.setRegisterShutdownHook(false);

        // Logging belongs to the whole JVM, and other tests read the shared application's log file.
        application.setListeners(application.getListeners().stream()
                .filter(listener -> !(listener instanceof LoggingApplicationListener))
                .toList());
        // Logback's own default is DEBUG, which applies if the shared application has not started yet.
        LoggingSystem.get(Application.class.getClassLoader())
                .setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.INFO);

        return application.run();
    }

    /** An environment that has these variables in place of this JVM's own. */
    static ConfigurableEnvironment environment(Map<String, String> variables) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        ConfigurableEnvironment environment = new StandardServletEnvironment();
        environment
                .getPropertySources()
                .replace(name, new SystemEnvironmentPropertySource(name, new HashMap<>(variables)));

        return environment;
    }
}
