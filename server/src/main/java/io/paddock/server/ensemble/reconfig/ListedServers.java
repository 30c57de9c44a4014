package io.paddock.server.ensemble.reconfig;

import io.paddock.server.config.EnsembleMember;
import java.util.List;
import java.util.Optional;

/** The current {@code server.N} lines of this server. Thread-safe. */
public final class ListedServers {
    private final boolean areBinding;
    private volatile List<EnsembleMember> listed;

    /** @param reconfigEnabled the setting; without it, the lines determine the members */
    public ListedServers(List<EnsembleMember> listed, boolean reconfigEnabled) {
        this.listed = List.copyOf(listed);
        this.areBinding = !reconfigEnabled;
    }

    /** Returns the lines. */
    public List<EnsembleMember> listed() {
        return listed;
    }

    Optional<EnsembleMember> lineOf(int server) {
        return listed.stream().filter(line -> line.id() == server).findFirst();
    }

    void replace(List<EnsembleMember> changed) {
        listed = List.copyOf(changed);
    }

    /** Returns whether the configuration files determine the members, rather than clients. */
    boolean areBinding() {
        return areBinding;
    }
}
