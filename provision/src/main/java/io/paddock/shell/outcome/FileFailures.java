package io.paddock.shell.outcome;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Optional;

/** Describes errors with files. The name of the file comes before the text. */
public final class FileFailures {
    private FileFailures() {}

    /** Returns the reason as a clause, such as: no such file. */
    public static String reason(IOException error) {
        if (error instanceof NoSuchFileException) {
            return "no such file";
        }
        if (error instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (error instanceof FileAlreadyExistsException) {
            return "it already exists";
        }
        if (error instanceof NotDirectoryException) {
            return "not a directory";
        }
        if (error instanceof DirectoryNotEmptyException) {
            return "the directory is not empty";
        }
        Optional<String> reason = error instanceof FileSystemException of
                ? Optional.ofNullable(of.getReason())
                : Optional.ofNullable(error.getMessage());
        return reason.orElse(error.getClass().getSimpleName());
    }
}
