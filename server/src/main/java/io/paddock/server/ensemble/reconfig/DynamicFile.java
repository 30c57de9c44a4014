package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.RaftMember;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.config.MemberFile;
import io.paddock.server.config.MemberLinesEditor;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the members to the file with the {@code server.N} lines after each reconfig: a server that loses its data finds the
 * ensemble by them, and scripts read their server's role there. Guarded by this; waits for the disk.
 */
public final class DynamicFile {
    private static final Logger LOG = LoggerFactory.getLogger(DynamicFile.class);

    private final EnsembleSettings settings;
    private final MemberFile file;
    private final ConfigNode config;
    private final MemberAddresses addresses;
    private long version = -1;
    private boolean hasWarned;

    /** The lines that this server has started with, or has last written to zoo.cfg. */
    private List<EnsembleMember> written;

    /** Creates the writer without touching the file. */
    public DynamicFile(EnsembleSettings settings, ConfigNode config, MemberAddresses addresses) {
        this.settings = settings;
        this.file = settings.memberFile();
        this.config = config;
        this.written = settings.members();
        this.addresses = addresses;
    }

    /** Writes the file if the members have changed. Only while this server is ready, so that they are current. */
    public synchronized void update() {
        if (settings.isStandalone() || addresses.listed().areBinding() || file.equals(MemberFile.NONE)) {
            return;
        }
        EnsembleText stored = config.read().ensemble();
        // A server does not start with a file that lacks its own line.
        boolean isMember = stored.members().stream().anyMatch(member -> member.id() == settings.serverId());
        boolean wouldStartStandalone = settings.standaloneEnabled()
                && RaftMember.voters(RaftMembers.raft(stored.members())).size() < 2;
        if (stored.version() == version || !isMember || wouldStartStandalone) {
            return;
        }
        version = stored.version();
        try {
            if (file.isDynamic()) {
                replaceDynamicFile(stored);
            } else if (!lines(stored, written).equals(written)) {
                editZooCfg(stored);
            }
            hasWarned = false;
        } catch (IOException | ConfigException failed) {
            warnOnce(failed);
        }
    }

    private void replaceDynamicFile(EnsembleText stored) throws IOException, ConfigException {
        List<EnsembleMember> before = file.membersIn(file.read());
        List<EnsembleMember> lines = lines(stored, before);
        if (!lines.equals(before)) {
            DurableFiles.replace(file.path(), new EnsembleText(lines, 0).lines().getBytes(StandardCharsets.UTF_8));
            logWritten(lines);
        }
    }

    private void editZooCfg(EnsembleText stored) throws IOException, ConfigException {
        Path target = file.path().toRealPath();
        byte[] content = Files.readAllBytes(target);
        List<EnsembleMember> before = file.membersIn(TextFile.decodeLeniently(content));
        if (before.stream().noneMatch(line -> line.id() == settings.serverId())) {
            throw new IOException("it no longer lists this server");
        }
        List<EnsembleMember> lines = lines(stored, before);
        if (!lines.equals(before)) {
            PrivateFiles.replace(
                    target, MemberLinesEditor.edit(file, content, lines), fresh -> copyAccess(target, fresh));
            logWritten(lines);
        }
        written = lines;
    }

    /** A rename ignores the permissions of the file, and so does root. */
    private static void copyAccess(Path original, PosixFileAttributeView fresh) throws IOException {
        PosixFileAttributes access = Files.readAttributes(original, PosixFileAttributes.class);
        if (!Files.isWritable(original) || !access.permissions().contains(PosixFilePermission.OWNER_WRITE)) {
            throw new IOException("it is read-only");
        }
        fresh.setGroup(access.group());
        fresh.setPermissions(access.permissions());
        try {
            fresh.setOwner(access.owner());
        } catch (FileSystemException notRoot) {
            LOG.info("{} now belongs to the user of this server: {}", original, notRoot.getReason());
        }
    }

    private void logWritten(List<EnsembleMember> lines) {
        LOG.info("wrote servers {} to {}", RaftMember.roster(RaftMembers.raft(lines)), file.path());
    }

    private void warnOnce(Exception failure) {
        if (hasWarned) {
            return;
        }
        hasWarned = true;
        if (file.isDynamic()) {
            LOG.warn(
                    "could not write the members to the dynamic file {}: {}; make it writable if scripts read it",
                    file.path(),
                    failure.toString());
        } else {
            LOG.warn(
                    "could not update the server.N lines in {}: {}"
                            + " (update the lines yourself, so that this server finds the ensemble if it loses its"
                            + " data)",
                    file.path(),
                    SystemErrors.explain(failure));
        }
    }

    private List<EnsembleMember> lines(EnsembleText stored, List<EnsembleMember> before) {
        return stored.members().stream().map(member -> line(member, before)).toList();
    }

    /** The own line determines where this server listens, and the znode may not have moved addresses yet. */
    private EnsembleMember line(EnsembleMember member, List<EnsembleMember> before) {
        RaftMember current = addresses.peers().located(RaftMembers.raft(member));
        EnsembleMember published = ClientPorts.of(member).applyTo(RaftMembers.written(current));
        return before.stream()
                .filter(line -> line.id() == member.id())
                .filter(line -> line.id() == settings.serverId() || isCurrentInZooCfg(line, published))
                .findFirst()
                .map(line -> line.withVoteOf(member))
                .orElse(published);
    }

    /** An omitted client address is no reason to change an operator's line. */
    private boolean isCurrentInZooCfg(EnsembleMember line, EnsembleMember current) {
        return !file.isDynamic()
                && RaftMembers.raft(line).isAtSameAddressesAs(RaftMembers.raft(current))
                && (!line.hasClientPort() || !current.hasClientPort());
    }
}
