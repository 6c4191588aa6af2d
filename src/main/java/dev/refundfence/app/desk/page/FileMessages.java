package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.csv.FileError;
import java.util.List;

/** Says what is wrong with an uploaded file, in the user's language. */
public final class FileMessages {

    private FileMessages() {}

    public static String of(List<FileError> errors) {
        return Messages.joinSentences(errors.stream().map(FileMessages::of).toArray(String[]::new));
    }

    public static String of(FileError error) {
        String text =
                message("file_error." + error.kind().word(), error.arguments().toArray());
        return error.line() == 0 ? text : message("file.at_line", error.line(), text);
    }
}
