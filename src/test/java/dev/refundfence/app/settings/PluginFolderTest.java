package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plugins are never loaded from the working folder, unless it is named. Since Java 25, an empty path lists that folder. */
class PluginFolderTest {

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = " ")
    void blank_setting_selects_the_default_plugin_folder(String configured) {
        assertThat(InstalledProviders.pluginFolder(configured, new File("/app/refunds.jar")))
                .isEqualTo(new File("/app/plugins"));
        assertThat(InstalledProviders.pluginFolder(configured, null)).isNull();
    }
}
