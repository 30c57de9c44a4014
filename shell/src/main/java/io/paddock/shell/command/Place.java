package io.paddock.shell.command;

import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.common.PathUtils;

/**
 * A path on this shell's servers or on others: {@code /app}, {@code ../app}, {@code host:2181/app}. If the first name
 * of a relative path looks like an address, it must start with {@code ./}.
 */
public final class Place implements AutoCloseable {
    private static final Pattern REMOTE = Pattern.compile("([^/\\s,]+:\\d+(?:,[^/\\s,]+:\\d+)*)(/.*)?");

    private final Invocation call;
    private final Optional<OtherSession> session;
    private final String servers;
    private final String path;

    private Place(Invocation call, Optional<OtherSession> session, String servers, String path) {
        this.call = call;
        this.session = session;
        this.servers = servers;
        this.path = path;
    }

    /** Returns the place for an argument. */
    public static Place of(Invocation call, String typed) {
        Matcher remote = REMOTE.matcher(typed);
        if (!remote.matches()) {
            return new Place(call, Optional.empty(), call.session().servers(), call.absolute(typed));
        }
        String path = remote.group(2) == null ? "/" : remote.group(2);
        return on(call, remote.group(1), path);
    }

    /** Returns whether an argument names its servers. */
    public static boolean isRemote(String typed) {
        return !serversOf(typed).isEmpty();
    }

    /** Returns the servers that an argument begins with, or an empty text. */
    static String serversOf(String typed) {
        Matcher remote = REMOTE.matcher(typed);
        return remote.matches() ? remote.group(1) : "";
    }

    /** Returns a path on other servers. */
    public static Place on(Invocation call, String servers, String typed) {
        String path = typed.length() > 1 && typed.endsWith("/") ? typed.substring(0, typed.length() - 1) : typed;
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage(e.getMessage());
        }
        return new Place(call, Optional.of(call.session().open(servers)), servers, path);
    }

    /** Returns a child of this place. Closing either closes both. */
    public Place child(String name) {
        return new Place(call, session, servers, ZnodePaths.child(path, name));
    }

    /** Returns the connected client for this place. */
    public ZooKeeper zooKeeper() throws InterruptedException {
        return session.isPresent() ? session.get().zooKeeper() : call.zooKeeper();
    }

    String servers() {
        return servers;
    }

    public String path() {
        return path;
    }

    /** Returns whether both places have the same servers and chroot, so that a transaction can contain both. */
    public boolean isOnSameServers(Place other) {
        return servers.equals(other.servers);
    }

    /**
     * Returns whether this is the other place or below it, even if the servers have another name or another chroot
     * there.
     */
    public boolean isWithin(Place other) throws InterruptedException {
        return ZnodePaths.isWithin(other.fullPath(), fullPath())
                && call.session().isSameEnsemble(servers, other.servers);
    }

    /** Returns the path from a place that contains this one. */
    public String relativeTo(Place above) {
        return ZnodePaths.relative(above.fullPath(), fullPath());
    }

    private String fullPath() {
        String chroot = new ConnectStringParser(servers).getChrootPath();
        return chroot == null ? path : ZnodePaths.under(chroot, ZnodePaths.relative("/", path));
    }

    /** Returns the place as the user types it. */
    public String shown() {
        return session.isPresent() ? servers + path : path;
    }

    @Override
    public void close() {
        session.ifPresent(OtherSession::close);
    }
}
