package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class SettingsFilesTest {
    @TempDir
    Path folder;

    private SettingsFiles startWith(Map<String, Object> arguments) {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("arguments", arguments));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return new SettingsFiles(environment);
    }

    @Test
    void changed_secret_files_are_detected_and_read_again() throws IOException {
        Path secrets = Files.createDirectory(folder.resolve("secrets"));
        Path yaml = Files.writeString(
                folder.resolve("settings.yml"), "refunds.operators: [{password: '${password-of-ann}'}]");
        Map<String, String> names = Map.of(
                "refunds.providers.stripe.api-key",
                "rotated",
                "password-of-ann",
                "rotated",
                "refunds.db.user",
                "ignored");
        for (String name : names.keySet()) {
            Files.writeString(secrets.resolve(name), "first\n");
        }
        SettingsFiles files = startWith(Map.of(
                "spring.config.import",
                "file:" + yaml + ",configtree:" + secrets + "/",
                "refunds.db.user",
                "argument"));
        assertThat(files.changedKeys(files.read())).isEmpty();

        for (String name : names.keySet()) {
            Files.writeString(secrets.resolve(name), names.get(name) + "\n");
        }

        assertThat(files.read()
                        .bind("refunds.providers.stripe.api-key", String.class)
                        .get())
                .isEqualTo("rotated");
        assertThat(files.changedKeys(files.read()))
                .containsExactly("refunds.operators.0.password", "refunds.providers.stripe.api-key");
    }

    @Test
    void change_to_tls_certificate_file_is_detected() throws IOException {
        Path certificate = Files.writeString(folder.resolve("tls.crt"), "first");
        Files.setLastModifiedTime(certificate, FileTime.fromMillis(1_000));
        SettingsFiles files = startWith(Map.of("server.ssl.certificate", "file:" + certificate));

        Files.writeString(certificate, "renewed");

        assertThat(files.changedKeys(files.read())).containsExactly("server.ssl.certificate");
    }
}
