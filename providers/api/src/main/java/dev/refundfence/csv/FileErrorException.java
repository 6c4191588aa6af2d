package dev.refundfence.csv;

import dev.refundfence.core.Truncate;
import java.util.List;
import java.util.stream.Collectors;

/** A table or one of its rows is invalid. It has no stack trace, because a million rows may be wrong. */
public final class FileErrorException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_MESSAGE_LENGTH = 300;

    private final FileError[] errors;

    public FileErrorException(List<FileError> errors) {
        this(errors.stream().map(FileError::text).collect(Collectors.joining(". ")), errors);
    }

    public FileErrorException(String message, List<FileError> errors) {
        super(message);
        this.errors = errors.toArray(FileError[]::new);
    }

    /** At least one. An adapter may also throw a plain exception, whose message is then the only argument. */
    public static List<FileError> errorsOf(IllegalArgumentException invalid) {
        return invalid instanceof FileErrorException typed
                ? List.of(typed.errors)
                : List.of(FileError.Kind.OTHER.with(Truncate.text("" + invalid.getMessage(), MAX_MESSAGE_LENGTH)));
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
