package io.paddock.cluster.faults.kernel;

import io.paddock.cluster.ensemble.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The hosts of one ensemble. Each has a disk, and a network namespace with a cable to that of this process.
 *
 * <p>This process must run behind {@link #LAUNCHER}. Then no packet and no mount reaches the rest of the machine, and
 * the kernel removes all of them when the last process exits. Owned by one thread.
 */
public final class Namespaces implements Host.Source, AutoCloseable {
    /** The words before a command that gets its own network and its own mounts. */
    public static final List<String> LAUNCHER = List.of("unshare", "--net", "--mount");

    /** The first two bytes of addresses that belong to this process and that all hosts reach. */
    public static final String OWN_ADDRESSES = "10.78";

    private static final String TRIAL = """
            ip link add near type veth peer name far
            nft 'add table ip trial; add chain ip trial input; add rule ip trial input numgen random mod 2 < 1 drop'
            nsenter --version && mkfs.ext4 -V && cc --version && test -e "$(losetup --find)"
            """;

    private final Path mounts;
    private final Map<Integer, LoopDisk> disks = new TreeMap<>();
    private final List<LoopDisk> furtherDisks = new ArrayList<>();

    /** @param mounts a folder for mount points, which other processes may use too */
    public Namespaces(Path mounts) throws IOException {
        this.mounts = Files.createDirectories(mounts).toRealPath();
        Programs.feed("link set lo up\nroute replace local " + OWN_ADDRESSES + ".0.0/16 dev lo\n", "ip", "-batch", "-");
    }

    /** Returns the reason if this user or this machine cannot create the hosts. */
    public static Optional<String> obstacle() {
        try {
            Programs.run("unshare", "--net", "--mount", "sh", "-ec", TRIAL);
            return Optional.empty();
        } catch (IOException impossible) {
            return impossible.getMessage().lines().reduce((earlier, last) -> last);
        }
    }

    @Override
    public Host of(int id, Path folder) throws IOException {
        disks.put(id, LoopDisk.mount(folder, mounts.resolve("disk-" + id)));
        Path network = Files.write(network(id), new byte[0]);
        String subnet = "10.77." + id;
        Programs.run("unshare", "--net=" + network, "true");
        Programs.run("ip", "link", "add", cable(id), "up", "type", "veth", "peer", "name", "eth0", "netns", network);
        Programs.run("ip", "address", "add", subnet + ".1/24", "dev", cable(id));
        String setup = "link set lo up\nlink set eth0 up\naddress add " + subnet + ".2/24 dev eth0\n"
                + "route add default via " + subnet + ".1\n";
        Programs.feed(setup, "nsenter", "--net=" + network, "ip", "-batch", "-");
        return new Host(
                InetAddress.getByName(subnet + ".2"),
                List.of("nsenter", "--net=" + network),
                disks.get(id).root());
    }

    private Path network(int id) {
        return mounts.resolve("network-" + id);
    }

    private static String cable(int id) {
        return "server" + id;
    }

    /** Returns the disk of a host. */
    public LoopDisk disk(int id) {
        return disks.get(id);
    }

    /** Creates one more disk, with its image in a folder of its own. */
    public LoopDisk furtherDisk(String name, Path folder) throws IOException {
        LoopDisk disk = LoopDisk.mount(folder, mounts.resolve(name));
        furtherDisks.add(disk);
        return disk;
    }

    /** Removes the hosts, on which no process may run any more. */
    @Override
    public void close() throws IOException {
        for (LoopDisk disk : furtherDisks) {
            disk.unmount();
        }
        for (Map.Entry<Integer, LoopDisk> host : disks.entrySet()) {
            host.getValue().unmount();
            Programs.run("ip", "link", "delete", cable(host.getKey()));
            Programs.run("umount", network(host.getKey()));
        }
    }
}
