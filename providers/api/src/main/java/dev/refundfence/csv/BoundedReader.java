package dev.refundfence.csv;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Limits the length of a line, so that an unclosed quote cannot load a whole file into memory. */
public final class BoundedReader extends FilterReader {

    /** In characters. Larger than the largest request body, with room for read-ahead buffers. */
    public static final int MAX_LINE_LENGTH = 256 * 1024;

    private long lineLength;
    private int last = -1;

    /** Closing this reader closes {@code reader}. */
    public BoundedReader(Reader reader) {
        super(reader);
    }

    /** Call this after each line, so that the limit applies to the next line anew. */
    public void lineEnded() {
        lineLength = 0;
    }

    /** The last character that was read; -1 before the first. */
    int last() {
        return last;
    }

    @Override
    public int read() throws IOException {
        int character = super.read();
        last = character < 0 ? last : character;
        count(1);
        return character;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int characters = super.read(buffer, offset, length);
        last = characters > 0 ? buffer[offset + characters - 1] : last;
        count(characters);
        return characters;
    }

    private void count(int characters) throws IOException {
        lineLength += characters;
        if (lineLength > MAX_LINE_LENGTH) {
            throw new IOException("a line does not end: is a quote missing?");
        }
    }
}
