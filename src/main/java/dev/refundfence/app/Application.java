package dev.refundfence.app;

import dev.refundfence.app.settings.SettingsCheck;
import dev.refundfence.app.settings.StartupException;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The Spring Boot application behind {@code ./refunds serve}. Several instances can run side by side. */
@SpringBootApplication
@ConfigurationPropertiesScan
@EnableScheduling
public class Application {

    /** Runs until the process is stopped. Exits with 3 if the database or Temporal cannot be used. */
    public static void main(String[] args) {
        SpringApplication application = new SpringApplication(Application.class);
        application.addInitializers(context -> {
            List<String> errors = SettingsCheck.validate(SettingsCheck.settingsOf(context.getEnvironment()));
            if (!errors.isEmpty()) {
                throw StartupException.wrongConfiguration(errors);
            }
        });
        application.run(args);
    }
}
