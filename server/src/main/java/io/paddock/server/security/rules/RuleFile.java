package io.paddock.server.security.rules;

import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the file with the access rules, and again when it has changed. It compares the contents, because tools keep the size
 * and the times of a file. For one thread at a time, except {@link #fault}.
 */
final class RuleFile {
    private static final Logger LOG = LoggerFactory.getLogger(RuleFile.class);

    private final Path path;
    private final RuleParser parser;
    private final boolean mayEnforce;

    /** The contents at the last check. */
    private byte[] seen = new byte[0];

    /** Whether those were parsed. */
    private boolean isRead = true;

    private volatile Optional<Fault> fault = Optional.empty();

    /** @param line the number of the line, or 0 for the file as a whole */
    record Fault(int line, String message) {}

    /** @param mayEnforce see {@link AccessControl#mayEnforce} */
    RuleFile(Path path, RuleParser parser, boolean mayEnforce) {
        this.path = path;
        this.parser = parser;
        this.mayEnforce = mayEnforce;
    }

    /** Reads the rules for a start. The exception names the file and the line. */
    FileRules read() throws IOException {
        try {
            seen = contents();
            return enforceable(parser.parse(seen));
        } catch (InvalidRulesException invalid) {
            throw new IOException(faultOf(invalid).message(), invalid);
        } catch (IOException unreadable) {
            throw new IOException(faultOf(unreadable).message(), unreadable);
        }
    }

    /**
     * Returns the rules if the file has changed. It must have been the same at the previous call too, because a file that is
     * still being written may lack valid lines.
     */
    Optional<FileRules> follow(FileRules earlier) {
        try {
            byte[] now = contents();
            if (!Arrays.equals(now, seen)) {
                seen = now;
                isRead = false;
            } else if (!isRead) {
                isRead = true;
                return Optional.of(rulesIn(parser.read(now), earlier));
            }
        } catch (InvalidRulesException invalid) {
            report(faultOf(invalid));
        } catch (IOException unreadable) {
            isRead = false;
            report(faultOf(unreadable));
        }
        return Optional.empty();
    }

    private FileRules rulesIn(RuleParser.Reading reading, FileRules earlier) {
        try {
            FileRules rules = enforceable(reading.whole());
            fault = Optional.empty();
            return rules;
        } catch (InvalidRulesException invalid) {
            report(faultOf(invalid));
            return reading.after(earlier);
        }
    }

    private FileRules enforceable(FileRules rules) throws InvalidRulesException {
        if (!mayEnforce && !rules.isTrial()) {
            throw new InvalidRulesException(0, "these rules cannot be enforced, because " + AccessControl.OPEN_PEERS);
        }
        return rules;
    }

    /** Returns why the last change of the file is not wholly in force. Thread-safe. */
    Optional<Fault> fault() {
        return fault;
    }

    private byte[] contents() throws IOException {
        // Opening a pipe would wait for ever.
        if (Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
            throw new IOException("this is not a regular file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(RuleParser.BYTES_MAX + 1);
        }
    }

    private Fault faultOf(InvalidRulesException invalid) {
        return new Fault(
                invalid.line(), path + (invalid.line() == 0 ? "" : ":" + invalid.line()) + ": " + invalid.getMessage());
    }

    private Fault faultOf(IOException unreadable) {
        return new Fault(0, "cannot read paddock.accessRules " + path + ": " + SystemErrors.explain(unreadable));
    }

    private void report(Fault found) {
        if (!fault.equals(Optional.of(found))) {
            LOG.warn(
                    "the previous access rules stay in force where the file is faulty: {}"
                            + "; correct the file, or the next start fails",
                    found.message());
        }
        fault = Optional.of(found);
    }
}
