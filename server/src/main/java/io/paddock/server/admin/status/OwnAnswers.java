package io.paddock.server.admin.status;

import io.paddock.clients.SessionClient;
import io.paddock.server.client.ServerGate;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.ensemble.protocol.BarSession;
import io.paddock.server.ensemble.protocol.DescribeLoad;
import io.paddock.server.ensemble.protocol.DescribePurge;
import io.paddock.server.ensemble.protocol.DescribeSession;
import io.paddock.server.ensemble.protocol.ListBackups;
import io.paddock.server.ensemble.protocol.ListDenials;
import io.paddock.server.ensemble.protocol.ListLogins;
import io.paddock.server.ensemble.protocol.ListWatchers;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.security.rules.FileRules;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.backup.DryRunVerdict;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Answers questions about the clients, the load and the backups of this server. Thread-safe; may wait for the disk. */
public final class OwnAnswers implements OperatorQuestion.Handler {
    private final SessionOverview overview;
    private final Backups backups;
    private final LongFunction<DryRunVerdict> dryRun;
    private final Supplier<DescribeLoad.Reply> load;
    private final Supplier<DescribePurge.Reply> purge;
    private final Supplier<ListDenials.Reply> denials;
    private final ServerGate gate;

    /** @param dryRun returns this server's verdict on a version of the uploaded backup, without blocking */
    public OwnAnswers(
            SessionOverview overview,
            Backups backups,
            LongFunction<DryRunVerdict> dryRun,
            Supplier<DescribeLoad.Reply> load,
            Supplier<DescribePurge.Reply> purge,
            Supplier<ListDenials.Reply> denials,
            ServerGate gate) {
        this.gate = gate;
        this.denials = denials;
        this.purge = purge;
        this.overview = overview;
        this.backups = backups;
        this.dryRun = dryRun;
        this.load = load;
    }

    @Override
    public ListWatchers.Reply watchers(String path) {
        return overview.watchersOf(path);
    }

    @Override
    public DescribeSession.Reply session(long session) {
        return overview.client(session);
    }

    @Override
    public List<SessionClient> connections(List<Long> sessions) {
        return overview.clients(Set.copyOf(sessions)::contains).toList();
    }

    @Override
    public List<Integer> limited(List<String> clients) {
        return clients.stream()
                .map(name -> ClientName.parse(name).map(overview::countCovered).orElse(0))
                .toList();
    }

    @Override
    public DescribeLoad.Reply load() {
        return load.get();
    }

    @Override
    public ListBackups.Reply backups() {
        String directory = backups.folder().toString();
        try {
            return new ListBackups.Reply(directory, Optional.empty(), backups.saved());
        } catch (IOException unreadable) {
            return new ListBackups.Reply(directory, Optional.of(SystemErrors.explain(unreadable)), List.of());
        }
    }

    @Override
    public DryRunVerdict verdict(long version) {
        return dryRun.apply(version);
    }

    @Override
    public DescribePurge.Reply purge() {
        return purge.get();
    }

    @Override
    public ListDenials.Reply denials() {
        return denials.get();
    }

    @Override
    public ListLogins.Reply logins(ListLogins question) {
        return overview.logins(question, gate.access().rules());
    }

    @Override
    public OptionalLong rulesFile() {
        return gate.access().rules().own().stream()
                .mapToLong(FileRules::checksum)
                .findFirst();
    }

    @Override
    public void bar(BarSession bar) {
        gate.bar(bar);
    }
}
