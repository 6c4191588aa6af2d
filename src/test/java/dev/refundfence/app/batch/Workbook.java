package dev.refundfence.app.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes an Excel workbook from its XML, so that a test can also write what Excel never would. It has two sheets, which begin empty. */
public final class Workbook {
    static final String SHEET = "xl/worksheets/sheet1.xml";
    static final String SECOND_SHEET = "xl/worksheets/sheet2.xml";
    static final String TEXTS = "xl/sharedStrings.xml";

    private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    private final Map<String, String> parts = new LinkedHashMap<>();

    /** The style 1 is a date, and 2 an amount in euros. */
    public Workbook(String... rows) {
        with("[Content_Types].xml", """
                <Types><Override PartName="/xl/workbook.xml" ContentType="%1$ssheet.main+xml"/>
                <Override PartName="/xl/sharedStrings.xml" ContentType="%1$ssharedStrings+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="%1$sstyles+xml"/></Types>""".formatted(TYPE));
        with("xl/workbook.xml", """
                <workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets>
                <sheet name="One" sheetId="1" r:id="a"/><sheet name="Two" sheetId="2" r:id="b"/></sheets></workbook>""");
        with("xl/_rels/workbook.xml.rels", """
                <Relationships><Relationship Id="a" Target="worksheets/sheet1.xml"/>
                <Relationship Id="b" Target="worksheets/sheet2.xml"/></Relationships>""");
        with("xl/styles.xml", """
                <styleSheet><numFmts><numFmt numFmtId="164" formatCode="0.00\\ &quot;Euros&quot;;[Red]0.00"/></numFmts>
                <cellXfs><xf numFmtId="0"/><xf numFmtId="16"/><xf numFmtId="164"/></cellXfs></styleSheet>""");
        with(TEXTS, "<sst><si><r><t>ch_</t></r><r><t>shared</t></r></si></sst>");
        with(SHEET, sheet(rows));
        with(SECOND_SHEET, sheet());
    }

    static String sheet(String... rows) {
        return "<worksheet><sheetData>" + String.join("", rows) + "</sheetData></worksheet>";
    }

    /** A cell that begins with {@code <} is XML, and any other is text. */
    public static String row(int number, String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.startsWith("<") ? cell : "<c t=\"inlineStr\"><is><t>" + cell + "</t></is></c>")
                .collect(Collectors.joining("", "<row r=\"" + number + "\">", "</row>"));
    }

    public static String number(String digits) {
        return "<c><v>" + digits + "</v></c>";
    }

    Workbook with(String part, String xml) {
        parts.put(part, xml);
        return this;
    }

    public byte[] bytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
