package io.paddock.server.process;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts errors of the operating system to messages for the operator, with the file or address, the user, and the
 * remedy. Searches the whole chain of causes, because libraries wrap these errors.
 */
public final class SystemErrors {

    private static final Pattern PATH = Pattern.compile("(/[^:()'\"]*[^:()'\" ])");

    /** Netty's prefix before the text of the system. Without the word boundary, a long word takes quadratic time. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("\\b\\w+\\(\\.\\.\\) failed with error\\(-\\d+\\): ");

    private static final String ROOT = "root";

    /** The errors by the system's texts. */
    private enum Refusal {
        NO_SPACE("No space left on device", "Free some space there and start the server again"),
        QUOTA("Disk quota exceeded", "Free some space there, or raise the quota of %s"),
        FILE_SIZE("File too large", "Raise the limit on the length of a file (ulimit -f)"),
        READ_ONLY(
                "Read-only file system",
                "Mount it writable; the kernel remounts a file system read-only after a disk error, see dmesg"),
        DISK("Input/output error", "The disk is failing, see dmesg: replace it"),
        OPEN_FILES("Too many open files", "Raise the limit on open files (ulimit -n, LimitNOFILE= in a systemd unit)"),
        TAKEN(
                "Address already in use",
                "Another process listens there: stop it (ss -ltnp names it), or set another port"),
        FOREIGN(
                "Cannot assign requested address",
                "No network interface of this machine has that address: correct it; for a server.N line, check that myid"
                        + " names this machine's line, or set quorumListenOnAllIPs=true"),
        MEMORY("Cannot allocate memory", "Free some memory, or lower PADDOCK_HEAP"),
        THREADS(
                "unable to create native thread",
                "Raise the limit on processes and threads of %s (ulimit -u, TasksMax=)"),
        OLD_LIBRARY(
                "not found (required by",
                "This machine's libraries are too old: Paddock needs glibc 2.17, and the libstdc++ of GCC 6"
                        + " (GLIBCXX_3.4.22). Use a newer system or the container image, or name the directory of a newer"
                        + " libstdc++ in LD_LIBRARY_PATH"),
        MISSING_LIBRARY("cannot open shared object file", "Install the package of that library"),
        MISSING_LIBRARY_WITH_MUSL("Error loading shared library", "Install the package of that library"),
        NO_EXEC(
                "failed to map segment from shared object",
                "Its file system may be mounted with noexec: name another directory in the variable ROCKSDB_SHAREDLIB_DIR"),
        FILE_IN_THE_WAY("Not a directory", "A file has the name of a directory that the server needs: move it away"),
        PERMISSION("Permission denied", "");

        private final String text;
        private final String remedy;

        Refusal(String text, String remedy) {
            this.text = text;
            this.remedy = remedy;
        }
    }

    private SystemErrors() {}

    /** Returns a line with the message of {@code failure}, the system's reason if there is one, and the remedy. */
    public static String explain(Throwable failure) {
        String message = text(failure);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = text(cause);
            for (Refusal refusal : Refusal.values()) {
                if (text.contains(refusal.text)) {
                    return sentence(message, text, refusal) + remedy(refusal, cause, text) + ".";
                }
            }
        }
        return message;
    }

    /** Returns whether the operating system has refused something. */
    public static boolean isRefusal(Throwable failure) {
        return !explain(failure).equals(text(failure));
    }

    /** Returns the cause and the remedy if {@code path} is a link whose target does not exist. */
    public static Optional<String> brokenLink(Path path) {
        if (!Files.isSymbolicLink(path) || !Files.notExists(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(path + " is a link that leads nowhere: " + Files.readSymbolicLink(path)
                    + " does not exist. Mount its disk, or correct the link");
        } catch (IOException removed) {
            return Optional.empty();
        }
    }

    /** Appends what the message does not contain yet. */
    private static String sentence(String message, String text, Refusal refusal) {
        if (message.contains(refusal.text)) {
            return message + ". ";
        }
        boolean isFileKnown = PATH.matcher(text).results().allMatch(path -> message.contains(path.group()));
        return message + ": " + (isFileKnown ? refusal.text : text) + ". ";
    }

    private static String remedy(Refusal refusal, Throwable cause, String text) {
        String user = System.getProperty("user.name");
        if (refusal == Refusal.NO_SPACE
                && file(cause, text)
                        .map(Path::getParent)
                        .flatMap(Inodes::of)
                        .filter(Inodes::areUsedUp)
                        .isPresent()) {
            return "The disk has no inodes left (df -i): delete files of other programs, and start the server again";
        }
        if (refusal != Refusal.PERMISSION) {
            return String.format(Locale.ROOT, refusal.remedy, user);
        }
        if (cause instanceof BindException) {
            return "Only root may use ports below 1024: set another port";
        }
        return file(cause, text)
                .map(file -> permissions(file, user))
                .orElse("This server runs as " + user + ": allow that user to read and write its files");
    }

    private static Optional<Path> file(Throwable cause, String text) {
        if (cause instanceof FileSystemException known && known.getFile() != null) {
            return Optional.of(Path.of(known.getFile()));
        }
        Matcher path = PATH.matcher(text);
        return path.find() ? Optional.of(Path.of(path.group(1))) : Optional.empty();
    }

    /** Returns the permissions of the file or, if it is missing or not accessible, of its directory. */
    private static String permissions(Path file, String user) {
        Path path = file.toAbsolutePath();
        Optional<String> owner = owner(path);
        while (owner.isEmpty() && path.getParent() != null) {
            path = path.getParent();
            owner = owner(path);
        }
        if (owner.filter(user::equals).isPresent()) {
            return "The permissions of " + path + " deny access to its owner " + user + ": chmod u+rwX " + path;
        }
        String name = owner.orElse("another user");
        String other = name.equals(ROOT) ? "" : ", or start it as " + name;
        return path + " belongs to " + name + ", and this server runs as " + user
                + ": give all of the server's files to " + user + " (chown -R " + user + " ...)" + other;
    }

    private static Optional<String> owner(Path path) {
        try {
            return Optional.of(Files.getOwner(path).getName());
        } catch (IOException unseen) {
            return Optional.empty();
        }
    }

    /** Returns the message, with the reason that some exceptions express only by their type. */
    private static String text(Throwable failure) {
        if (failure.getMessage() == null) {
            return failure.getClass().getSimpleName();
        }
        String message = SYSTEM_CALL.matcher(failure.getMessage()).replaceAll("");
        if (failure instanceof AccessDeniedException) {
            return message + ": Permission denied";
        }
        if (failure instanceof FileAlreadyExistsException inTheWay) {
            return Optional.ofNullable(inTheWay.getFile())
                    .flatMap(file -> brokenLink(Path.of(file)))
                    .orElse(message + ": Not a directory");
        }
        if (failure instanceof NoSuchFileException) {
            return message + ": No such file or directory";
        }
        return message;
    }
}
