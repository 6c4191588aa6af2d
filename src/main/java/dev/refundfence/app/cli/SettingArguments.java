package dev.refundfence.app.cli;

import dev.refundfence.app.settings.SettingsCheck;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.config.ConfigDataException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.support.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code --key=value} arguments of a command that takes the application's settings. A picocli mixin. */
final class SettingArguments {

    @Parameters(arity = "0..*", paramLabel = "SETTING", description = "Settings, as --key=value.")
    private List<String> arguments = new ArrayList<>();

    /** The settings look like options, which picocli would reject as unknown. */
    @Spec(Spec.Target.MIXEE)
    void acceptAnyKey(CommandSpec command) {
        command.parser().unmatchedOptionsArePositionalParams(true);
    }

    /** Throws an {@link IllegalArgumentException} for an argument that is not a setting, which Spring would ignore. */
    String[] toArray() {
        if (!arguments.stream().allMatch(argument -> argument.matches("(?s)--[^=]+\\.[^=]+=.*|--debug|--trace"))) {
            throw new IllegalArgumentException(
                    "unknown argument: expected an option (see --help) or a setting such as --refunds.lease=20s");
        }
        return arguments.toArray(String[]::new);
    }

    /** These arguments, and all that {@link #read} reads. */
    Binder load() {
        return read(toArray());
    }

    /**
     * Reads what {@code serve} reads, without starting the application: the arguments, the environment, {@code SPRING_APPLICATION_JSON},
     * and files such as {@code application.yml}, with their profiles and imports. Throws an {@link IllegalArgumentException} if a file
     * that the settings refer to is missing.
     */
    static Binder read(String... arguments) {
        var environment = new StandardEnvironment();
        new SpringApplicationJsonEnvironmentPostProcessor()
                .postProcessEnvironment(environment, new SpringApplication());
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
        } catch (ConfigDataException missing) {
            throw new IllegalArgumentException(missing.getMessage(), missing);
        }
        return SettingsCheck.settingsOf(environment);
    }
}
