package dev.refundfence.csv;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Limits the length of a line, so that an unclosed quote cannot load a whole file into memory. */
public final class BoundedReader extends FilterReader {

    /** In characters. More than the largest refund request that the HTTP API accepts, plus what the CSV parser reads ahead. */
    public static final int MAX_LINE_LENGTH = 256 * 1024;

    static final class LineTooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        LineTooLongException() {
            super("a line is too long; check for a missing closing quote");
        }
    }

    private long lineLength;
    private int lastCharacter = -1;

    public BoundedReader(Reader reader) {
        super(reader);
    }

    /** Resets the limit. Call this after each line. */
    public void lineEnded() {
        lineLength = 0;
    }

    /** Returns -1 if nothing has been read yet. */
    int lastCharacter() {
        return lastCharacter;
    }

    @Override
    public int read() throws IOException {
        int character = super.read();
        lastCharacter = character < 0 ? lastCharacter : character;
        addToLineLength(1);
        return character;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int characters = super.read(buffer, offset, length);
        lastCharacter = characters > 0 ? buffer[offset + characters - 1] : lastCharacter;
        addToLineLength(characters);
        return characters;
    }

    private void addToLineLength(int characters) throws IOException {
        lineLength += characters;
        if (lineLength > MAX_LINE_LENGTH) {
            throw new LineTooLongException();
        }
    }
}
