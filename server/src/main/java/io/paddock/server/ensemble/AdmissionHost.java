package io.paddock.server.ensemble;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.reconfig.ListedServers;
import io.paddock.server.ensemble.reconfig.PublishedAddresses;
import io.paddock.server.ensemble.reconfig.RaftMembers;
import io.paddock.server.process.RestartHandler;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Gives the admission this server's settings and its current {@code server.N} lines. Thread-safe. */
record AdmissionHost(
        RaftSettings raft,
        Set<Option> options,
        ListedServers listed,
        PublishedAddresses published,
        StoreHealth store,
        FatalHandler fatal,
        RestartHandler restarts)
        implements Admission.Host {
    static Set<Option> options(ServerConfig config, boolean isMigrated) {
        EnsembleSettings ensemble = config.ensemble();
        Set<Option> options = EnumSet.allOf(Option.class);
        options.removeIf(option -> !switch (option) {
            case RECONFIG -> ensemble.reconfigEnabled() && !ensemble.isStandalone();
            case ALLOW_WIPED -> config.storage().allowsWipedServer();
            case START_ALONE -> ensemble.startsAlone();
            case BOOTSTRAP_NEEDS_ALL -> ensemble.foundsWithAll();
            case MIGRATED -> isMigrated;
        });
        return options;
    }

    @Override
    public AdmissionSettings settings() {
        List<RaftMember> lines = isStandalone()
                ? raft.members()
                : listed.listed().stream().map(RaftMembers::raft).toList();
        return new AdmissionSettings(raft.serverId(), lines, options);
    }

    private boolean isStandalone() {
        return raft.self().raftPort() == RaftMember.NO_PORT;
    }

    @Override
    public List<RaftMember> current(List<RaftMember> members) {
        return published.applyTo(members);
    }

    @Override
    public boolean hasCorruptStore() {
        return store.isCorrupt();
    }

    @Override
    public void verifyStore() throws IOException {
        store.verify();
    }

    @Override
    public void restart(String reason) {
        restarts.requestRestart(reason);
    }

    @Override
    public void halt(String reason, Throwable cause) {
        fatal.halt(reason, cause);
    }
}
