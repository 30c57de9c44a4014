package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.Host;
import io.paddock.cluster.faults.kernel.LoopDisk;
import io.paddock.cluster.faults.kernel.Namespaces;
import io.paddock.cluster.faults.kernel.Volume;
import io.paddock.cluster.faults.stall.StallHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The hosts of the servers of one ensemble, as the options ask for them. Owned by one thread at a time. */
final class ServerHosts implements Host.Source, AutoCloseable {
    private final SoakOptions options;
    private final Optional<Namespaces> namespaces;
    private final Map<Integer, StallHost> stallHosts = new TreeMap<>();
    private final Map<Integer, Volume> volumes = new TreeMap<>();

    ServerHosts(SoakOptions options) throws IOException {
        this.options = options;
        this.namespaces = options.hosts() == SoakOptions.Hosts.OWN
                ? Optional.of(new Namespaces(options.home().resolve("test-cluster/faults/target/mounts")))
                : Optional.empty();
    }

    @Override
    public Host of(int id, Path folder) throws IOException {
        if (options.task() == SoakOptions.Task.STALL) {
            stallHosts.put(id, new StallHost(namespaces.orElseThrow(), id, folder));
            return stallHost(id).host();
        }
        if (options.hosts() == SoakOptions.Hosts.VOLUMES) {
            volumes.put(id, Volume.create(folder));
            return volumes.get(id).host();
        }
        return namespaces.isPresent() ? namespaces.get().of(id, folder) : Host.local(id, folder);
    }

    /** Returns the disk of a server, if it has its own. */
    Optional<LoopDisk> disk(int id) {
        return namespaces
                .map(own -> own.disk(id))
                .or(() -> Optional.ofNullable(volumes.get(id)).map(Volume::disk));
    }

    /** Only in a run with stalls. */
    StallHost stallHost(int id) {
        return stallHosts.get(id);
    }

    /** Returns the arguments that the JVM of a server needs on its host. */
    List<String> jvmArguments(int id) {
        return stallHosts.containsKey(id) ? stallHost(id).jvmArguments() : List.of();
    }

    /** Thaws the volumes, because a killed server does not exit while it waits for one. */
    void thaw() throws IOException {
        for (Volume volume : volumes.values()) {
            volume.disk().thaw();
        }
    }

    /** Removes the hosts, on which no process may run any more. */
    @Override
    public void close() throws IOException {
        for (StallHost host : stallHosts.values()) {
            host.close();
        }
        for (Volume volume : volumes.values()) {
            volume.close();
        }
        if (namespaces.isPresent()) {
            namespaces.get().close();
        }
    }
}
