package io.paddock.server.admin.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.Identity;
import io.paddock.server.admin.monitor.MetricsPage;
import io.paddock.server.admin.operations.OperatorRights;
import io.paddock.server.admin.status.MemberFigures;
import io.paddock.server.ensemble.admission.Admission;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the health of the ensemble on request and at intervals, and remembers when each problem has begun. Thread-safe. */
public final class HealthMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    /** Several periodic checks fit into this time, even on an idle server. */
    private static final Duration CHECK_AGE_MAX = Duration.ofMinutes(2);

    private static final Problem UNCHECKED = new Problem(
            Problem.Severity.WARNING,
            "unchecked",
            OptionalInt.empty(),
            "This server has not completed a check of the health for two minutes.",
            "Read its log.");

    private final Admission admission;
    private final MemberFigures members;
    private final IntSupplier format;
    private final IntSupplier limits;
    private final OperatorRights rights;
    private final Supplier<Optional<String>> noSpace;

    /** Has only the current problems. */
    @GuardedBy("this")
    private Map<String, Long> sinceMs = Map.of();

    /** The result of the last complete check. */
    private volatile Checked last = new Checked(List.of(), System.nanoTime());

    private record Checked(List<Problem> problems, long endNanos) {}

    /** A problem with the time at which this server has first noticed it, in ms since 1970 */
    public record Dated(Problem problem, long sinceMs) {}

    /** The health, and its problems in the same order with their times. */
    public record Report(Health health, List<Dated> problems, String operators) {
        /** Returns lines {@code key=value} for clients. The fields of a problem are separated by tabs. */
        public String lines() {
            StringBuilder text = new StringBuilder("status=" + health.status() + "\nserving=" + health.isServing()
                    + "\nspareServers=" + health.spareServers() + "\nsummary=" + health.summary() + "\noperators="
                    + operators + "\n");
            for (Dated dated : problems) {
                Problem problem = dated.problem();
                String server = problem.server().isPresent()
                        ? String.valueOf(problem.server().getAsInt())
                        : "";
                text.append("problem=")
                        .append(String.join(
                                "\t",
                                problem.severity().word(),
                                problem.kind(),
                                server,
                                String.valueOf(dated.sinceMs()),
                                problem.text(),
                                problem.remedy()))
                        .append('\n');
            }
            return text.toString();
        }
    }

    /**
     * @param format returns the format that the ensemble writes
     * @param noSpace returns why this server rejects growth
     * @param limits returns the number of client limits in force
     */
    public HealthMonitor(
            MemberFigures members,
            Admission admission,
            IntSupplier format,
            Supplier<Optional<String>> noSpace,
            IntSupplier limits,
            OperatorRights rights) {
        this.rights = rights;
        this.limits = limits;
        this.noSpace = noSpace;
        this.members = members;
        this.admission = admission;
        this.format = format;
    }

    /** Returns the current health, as a client with these identities may see it. May wait for two seconds. */
    public Report check(List<Identity> reader) {
        Health health = check();
        // The rights of a reader may need a scan of the tree.
        boolean hasNames = health.problems().stream().anyMatch(problem -> !problem.equals(problem.withNames()));
        List<Problem> problems = hasNames && rights.isTrusted(reader)
                ? health.problems().stream().map(Problem::withNames).toList()
                : health.problems();
        return new Report(health, dated(problems), rights.describe());
    }

    private Health check() {
        List<MemberFigures.Member> all = members.collect();
        RaftCheck.Observer self = new RaftCheck.Observer(members.self(), members.heardMs(), members.unansweredMs());
        Health found = HealthCheck.of(all, AdmissionCheck.of(all, admission), self, format.getAsInt(), Instant.now());
        Health health = noSpace.get().map(found::rejectingGrowth).orElse(found).limiting(limits.getAsInt());
        last = new Checked(health.problems(), System.nanoTime());
        return health;
    }

    /** Returns the problems of the last check, for the metric. Does not wait, and never passes an old result off as new. */
    public List<MetricsPage.Finding> findings() {
        Checked checked = last;
        boolean isOld = System.nanoTime() - checked.endNanos() > CHECK_AGE_MAX.toNanos();
        return (isOld ? List.of(UNCHECKED) : checked.problems())
                .stream()
                        .map(problem ->
                                new MetricsPage.Finding(problem.severity().word(), problem.kind(), problem.server()))
                        .toList();
    }

    private synchronized List<Dated> dated(List<Problem> problems) {
        Map<String, Long> current = new HashMap<>();
        for (Problem problem : problems) {
            current.put(problem.identity(), sinceMs.getOrDefault(problem.identity(), beginMs(problem)));
        }
        sinceMs = current;
        return problems.stream()
                .map(problem -> new Dated(problem, current.get(problem.identity())))
                .toList();
    }

    /** A request for the figures of the servers may have found a silent one before this check. */
    private long beginMs(Problem problem) {
        return problem.server().stream()
                .boxed()
                .findFirst()
                .flatMap(members::silentSinceMs)
                .orElseGet(System::currentTimeMillis);
    }

    /** Checks the health to date its problems, and for the metric. The time between two calls is the precision of {@link Dated#sinceMs}. */
    public void noteProblems() {
        try {
            var _ = dated(check().problems());
        } catch (RuntimeException failed) {
            // This is usual while the store is being replaced.
            LOG.debug("cannot check the health of the ensemble", failed);
        }
    }
}
