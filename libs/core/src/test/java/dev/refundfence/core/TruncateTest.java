package dev.refundfence.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TruncateTest {

    @ParameterizedTest
    @ValueSource(strings = {"😀", "👍🏽", "🇹🇼", "👩\u200d👩\u200d👧", "1\ufe0f\u20e3", "e\u0301"})
    void grapheme_cluster_is_kept_or_dropped_whole(String cluster) {
        String text = "ab" + cluster + cluster;
        int whole = 2 + cluster.length();

        assertThat(Truncate.text(text, whole - 1)).isEqualTo("ab");
        assertThat(Truncate.text(text, text.length() - 1)).isEqualTo("ab" + cluster);
        assertThat(Truncate.abbreviate(text, whole)).isEqualTo("ab…");
        assertThat(Truncate.abbreviate(text, text.length())).isEqualTo(text);
    }
}
