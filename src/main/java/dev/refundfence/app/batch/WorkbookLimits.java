package dev.refundfence.app.batch;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import dev.refundfence.csv.FileError.Kind;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Rejects a workbook that would exhaust memory or time, such as a zip bomb, before the library for Excel opens it. That library streams a
 * sheet's rows, keeps everything else, and has no limits of its own. So this class unpacks every part with the library's own zip and XML
 * readers, and counts the bytes as they come. It does not trust the sizes or names that the file declares.
 */
final class WorkbookLimits {
    /** The maximum size of the XML for one row or one shared string. */
    static final int MAX_ROW_BYTES = 256 << 10;

    private static final int MAX_PARTS = 1_000;
    private static final int MAX_SHEETS = 100;
    private static final long MAX_UNPACKED_BYTES = 1L << 30;
    // Excel used to create a workbook with three sheets.
    private static final long MAX_BYTES_OF_ALL_SHEETS = 3 * MAX_UNPACKED_BYTES;
    // These texts take about 120 MB of memory at most.
    private static final long MAX_SHARED_TEXT_BYTES = 48L << 20;
    private static final int MAX_SHARED_TEXTS = 1_200_000;
    private static final long MAX_OTHER_BYTES = 8L << 20;
    // "PK\1\2" begins each entry of a zip file's directory.
    private static final int DIRECTORY_ENTRY = 0x504b0102;
    private static final Pattern CELL_ADDRESS = Pattern.compile("[A-Z]{1,2}\\d{1,7}");
    // The library keeps these wherever it finds them, so they must not hide in a row.
    private static final Set<String> KEPT_ELEMENTS = Set.of("si", "xf", "numFmt", "sheet", "Relationship");

    private enum Place {
        ROW,
        SHARED_TEXT,
        OTHER
    }

    private Place place = Place.OTHER;
    private boolean isXml;
    // Since the last row, shared text or other element. The parser reads a few KiB ahead, which is exact enough.
    private long pendingBytes;
    private long unpackedBytes;
    private long largestPartBytes;
    private long sharedTextBytes;
    private long otherBytes;
    private int sharedTexts;
    private long rowsOfPart;
    private boolean hasFormats;

    private WorkbookLimits() {}

    /** Throws an {@link InvalidFileException} if a limit is exceeded, and an {@link IOException} if the file is not a valid zip file. */
    static WorkbookLimits check(Path file) throws IOException {
        var limits = new WorkbookLimits();
        limits.require(countDirectoryEntries(file) <= MAX_PARTS);
        try (ZipFile zip = ZipFile.builder().setPath(file).get()) {
            for (ZipArchiveEntry part : Collections.list(zip.getEntries())) {
                if (part.getMethod() != ZipEntry.DEFLATED && part.getMethod() != ZipEntry.STORED) {
                    throw new IOException("Excel does not pack a part in this way");
                }
                try (InputStream bytes = zip.getInputStream(part)) {
                    limits.checkPart(bytes, part.getCrc());
                }
            }
        }
        return limits;
    }

    /** Whether the workbook has formats for its cells, by which a date differs from a number. */
    boolean hasFormats() {
        return hasFormats;
    }

    /**
     * Throws an {@link InvalidFileException} if reading all these sheets could take too long. Sheets with different ids can still name the same
     * part, so each counts as the largest part.
     */
    void checkSheets(List<String> ids) {
        if (ids.size() > MAX_SHEETS
                || ids.stream().distinct().count() < ids.size()
                || ids.size() * largestPartBytes > MAX_BYTES_OF_ALL_SHEETS) {
            throw new InvalidFileException(BatchProblem.FILE_UNREADABLE, 1, Kind.TOO_MANY_SHEETS.with());
        }
    }

    // Opening a zip file loads its whole directory, so its entries are counted in the raw bytes first.
    private static long countDirectoryEntries(Path file) throws IOException {
        long entries = 0;
        int lastFourBytes = 0;
        byte[] chunk = new byte[64 << 10];
        try (InputStream bytes = Files.newInputStream(file)) {
            for (int length = bytes.read(chunk); length >= 0; length = bytes.read(chunk)) {
                for (int i = 0; i < length; i++) {
                    lastFourBytes = (lastFourBytes << 8) | (chunk[i] & 0xff);
                    entries += lastFourBytes == DIRECTORY_ENTRY ? 1 : 0;
                }
            }
        }
        return entries;
    }

    private void checkPart(InputStream bytes, long expectedCrc) throws IOException {
        place = Place.OTHER;
        isXml = true;
        pendingBytes = 0;
        rowsOfPart = 0;
        long bytesBefore = unpackedBytes;
        var checked = new CheckedInputStream(bytes, new CRC32());
        InputStream counted = new FilterInputStream(checked) {
            @Override
            public int read() throws IOException {
                count(1);
                return super.read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int read = super.read(into, offset, length);
                count(Math.max(0, read));
                return read;
            }
        };
        try {
            checkXml(counted);
        } catch (XMLStreamException noXml) {
            // A picture, for example. If the library needs this part, it fails at the same byte.
            isXml = false;
        }
        counted.transferTo(OutputStream.nullOutputStream());
        largestPartBytes = Math.max(largestPartBytes, unpackedBytes - bytesBefore);
        // Neither library compares the checksum, and a flipped bit may be another amount.
        if (checked.getChecksum().getValue() != expectedCrc) {
            throw new IOException("a part's checksum is wrong");
        }
    }

    private void checkXml(InputStream bytes) throws XMLStreamException, IOException {
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader xml = factory.createXMLStreamReader(bytes);
        // How deep the parser is within a row or a shared text.
        int depth = 0;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.DTD) {
                throw new IOException("Excel declares no entities");
            } else if (event == XMLStreamConstants.START_ELEMENT) {
                checkElement(xml);
                depth += place == Place.OTHER ? 0 : 1;
            } else if (event == XMLStreamConstants.END_ELEMENT && depth > 0 && --depth == 0) {
                sharedTextBytes += place == Place.SHARED_TEXT ? pendingBytes : 0;
                pendingBytes = 0;
                place = Place.OTHER;
            }
        }
    }

    private void checkElement(XMLStreamReader xml) throws IOException {
        String name = xml.getLocalName();
        hasFormats |= name.equals("cellXfs");
        if (place == Place.OTHER && (name.equals("row") || name.equals("si"))) {
            place = name.equals("row") ? Place.ROW : Place.SHARED_TEXT;
            rowsOfPart += place == Place.ROW ? 1 : 0;
            sharedTexts += place == Place.SHARED_TEXT ? 1 : 0;
            require(sharedTexts <= MAX_SHARED_TEXTS);
        } else if (place == Place.OTHER) {
            otherBytes += pendingBytes;
            pendingBytes = 0;
        } else if (KEPT_ELEMENTS.contains(name)) {
            throw new IOException("an element is in the wrong place");
        }
        // The library makes room for every cell to the left of this one.
        String address = name.equals("c") && place == Place.ROW ? xml.getAttributeValue(null, "r") : null;
        require(address == null || CELL_ADDRESS.matcher(address).matches());
    }

    private void count(int bytes) {
        unpackedBytes += bytes;
        pendingBytes += isXml ? bytes : 0;
        require(unpackedBytes <= MAX_UNPACKED_BYTES
                && pendingBytes <= MAX_ROW_BYTES
                && sharedTextBytes <= MAX_SHARED_TEXT_BYTES
                && otherBytes <= MAX_OTHER_BYTES);
    }

    private void require(boolean isWithinLimit) {
        if (!isWithinLimit) {
            throw new InvalidFileException(
                    BatchProblem.FILE_UNREADABLE, Math.max(1, rowsOfPart), Kind.WORKBOOK_TOO_LARGE.with());
        }
    }
}
