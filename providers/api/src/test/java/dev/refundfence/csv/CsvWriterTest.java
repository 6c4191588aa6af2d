package dev.refundfence.csv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvWriterTest {

    private static String written(Object... cells) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CsvWriter csv = new CsvWriter(bytes, "a");
        csv.row(cells);
        csv.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void ordinary_cells_are_unchanged() throws IOException {
        assertThat(written("r-1", 15, null, "Größe, \"L\"", "a@b = c"))
                .isEqualTo("\uFEFFa\r\nr-1,15,,\"Größe, \"\"L\"\"\",a@b = c\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=A1", "+A1", "-A1", "@A1", "＝A1", " =A1", "\t=A1", "\r=A1", "\"=A1", "x;=A1", "x\n=A1", "x;\"=A1"
            })
    void prevents_formula_injection_with_any_delimiter(String hostile) throws IOException {
        assertThat(written("first", hostile).replace("\"", "").split("[,;\t\r\n]"))
                .anyMatch(cell -> cell.startsWith("'") && cell.endsWith("A1"))
                .noneMatch(cell -> cell.strip().matches("[-=+@＝].*"));
    }
}
