package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefundFileTest {

    private static final String FILE = "operation_key,payment_id,amount,currency,reason\n"
            + IntStream.range(0, 499)
                    .mapToObj(i -> "key-" + i + ",pay-1,1500,TWD,late\n")
                    .collect(Collectors.joining())
            + "last,pay-1,\"1,500\",TWD,商品瑕疵\n";

    @Test
    void a_file_in_big5_is_refused_whole_even_if_only_its_last_line_shows_it() {
        assertThatThrownBy(() -> RefundFile.read(FILE.getBytes(Charset.forName("Big5")), "shop"))
                .isInstanceOf(RefundFile.Unreadable.class)
                .hasMessageContaining("CSV UTF-8");
    }

    @Test
    void the_same_file_in_utf_8_is_read() throws IOException {
        List<RefundFile.Row> rows = RefundFile.read(FILE.getBytes(StandardCharsets.UTF_8), "shop");

        assertThat(rows)
                .hasSize(500)
                .allMatch(row -> row.fault() == null && row.line().amountMinor() == 150_000);
        assertThat(rows.getLast().line().reason()).isEqualTo("商品瑕疵");
    }
}
