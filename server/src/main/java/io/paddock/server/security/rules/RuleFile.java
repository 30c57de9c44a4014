package io.paddock.server.security.rules;

import io.paddock.server.process.FileStamp;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the file with the access rules, and again when it has changed. For one thread at a time, except {@link #fault}. */
final class RuleFile {
    private static final Logger LOG = LoggerFactory.getLogger(RuleFile.class);

    private final Path path;
    private final RuleParser parser;

    /** The state of the file at the last check. */
    private FileStamp seen;

    /** Whether the contents with that stamp were read. */
    private boolean isRead = true;

    private volatile Optional<Fault> fault = Optional.empty();

    /** @param line the number of the line, or 0 for the file as a whole */
    record Fault(int line, String message) {}

    RuleFile(Path path, RuleParser parser) {
        this.path = path;
        this.parser = parser;
        this.seen = FileStamp.of(path);
    }

    /** Reads the rules for a start. The exception names the file and the line. */
    AccessRules read() throws IOException {
        try {
            return parse();
        } catch (InvalidRulesException invalid) {
            throw new IOException(faultOf(invalid).message(), invalid);
        } catch (IOException unreadable) {
            throw new IOException(faultOf(unreadable).message(), unreadable);
        }
    }

    /**
     * Returns the rules if the file has changed and is valid. It must have been the same at the previous call too,
     * because a file that is still being written may lack valid lines.
     */
    Optional<AccessRules> follow() {
        FileStamp now = FileStamp.of(path);
        if (!now.equals(seen)) {
            seen = now;
            isRead = false;
            return Optional.empty();
        }
        if (isRead) {
            return Optional.empty();
        }
        try {
            AccessRules rules = parse();
            isRead = FileStamp.of(path).equals(now);
            if (isRead) {
                fault = Optional.empty();
                return Optional.of(rules);
            }
        } catch (InvalidRulesException invalid) {
            isRead = true;
            report(faultOf(invalid));
        } catch (IOException unreadable) {
            // The next call tries again, because new permissions do not change the stamp.
            report(faultOf(unreadable));
        }
        return Optional.empty();
    }

    /** Returns why the last change of the file is not in force. Thread-safe. */
    Optional<Fault> fault() {
        return fault;
    }

    Path path() {
        return path;
    }

    private AccessRules parse() throws IOException, InvalidRulesException {
        // Opening a pipe would wait for ever.
        if (Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
            throw new InvalidRulesException(0, "this is not a regular file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return parser.parse(in.readNBytes(RuleParser.BYTES_MAX + 1));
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
            LOG.warn("the previous access rules stay in force: {}", found.message());
        }
        fault = Optional.of(found);
    }
}
