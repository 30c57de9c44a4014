package io.paddock.cluster.compare;

import io.paddock.cluster.compare.report.Report;
import io.paddock.cluster.compare.report.ReportWriter;
import io.paddock.cluster.compare.report.Section;
import io.paddock.cluster.compare.report.Verdict;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.traffic.RecordCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;

/**
 * The command {@code paddock compare}. Exit status 0: only known differences; 1: another difference, or a script did not
 * reach its end; 2: invalid arguments; 3: a scenario did not reach its situation.
 */
public final class CompareMain {
    /*
     * Ctrl-C also reaches the servers, because they are children of this process's terminal, and it may reach them
     * first. A failure that it causes is no finding. So after a failure, wait this long for an interrupt before
     * reporting it.
     */
    private static final int INTERRUPT_TIMEOUT_MS = 1000;

    private static final int SCRIPTS_PER_LINE = 100;
    private static final long MILLIS_PER_SECOND = 1000;

    private final CompareOptions options;
    private final PrintStream out;
    private final Map<String, Integer> known = new TreeMap<>();
    private final List<Section> findings = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private final AtomicInteger scripts = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger different = new AtomicInteger();
    private final AtomicInteger unfinished = new AtomicInteger();
    private final CountDownLatch interrupted = new CountDownLatch(1);

    private CompareMain(CompareOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /** Runs the command. */
    public static void main(String[] arguments) throws InterruptedException {
        // Java logs each start of a process. SLF4J prints warnings if another thread is initializing it then.
        System.Logger _ = System.getLogger(CompareMain.class.getName());
        System.exit(run(arguments, System.out));
    }

    static int run(String[] arguments, PrintStream out) throws InterruptedException {
        if (arguments.length > 0 && arguments[0].equals("record")) {
            return new RecordCommand().run(arguments, out);
        }
        if (arguments.length > 0 && arguments[0].equals("replay")) {
            return new ReplayCommand().run(arguments, out);
        }
        CompareOptions options = new CompareOptions();
        CommandLine line =
                new CommandLine(options).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        Optional<ScenarioCommand> scenarios;
        try {
            scenarios = CompareOptions.selectsScripts(line.parseArgs(arguments))
                    ? Optional.empty()
                    : Optional.of(new ScenarioCommand(options));
            if (!options.allowsFailovers() && options.failovers > 0) {
                throw new ParameterException(line, "expected two ensembles of 3 that are started here for --failovers");
            }
        } catch (ParameterException | IllegalArgumentException e) {
            out.print(e.getMessage() + "\n" + line.getUsageMessage(Ansi.OFF));
            return 2;
        }
        if (options.wantsHelp) {
            out.print(line.getUsageMessage(Ansi.OFF));
            return 0;
        }
        if (scenarios.isPresent()) {
            return scenarios.get().run(("paddock compare " + String.join(" ", arguments)).strip(), out);
        }
        return new CompareMain(options, out).compareAllUnlessInterrupted();
    }

    private int compareAllUnlessInterrupted() throws InterruptedException {
        Thread atExit = new Thread(
                () -> {
                    interrupted.countDown();
                    printSummary("interrupted after ");
                },
                "compare-at-exit");
        Runtime.getRuntime().addShutdownHook(atExit);
        int status;
        try {
            if (options.report.isPresent()) {
                ReportWriter.prepare(options.report.get());
            }
            status = compareAll() ? 0 : 1;
            if (options.report.isPresent()) {
                status = ReportWriter.publish(report(), options.report.get(), out);
            }
        } catch (IOException | RuntimeException e) {
            status = 1;
            if (!wasInterrupted()) {
                out.printf(Locale.ROOT, "ended early: %s%n", e);
            }
        }
        if (interrupted.getCount() > 0) {
            Runtime.getRuntime().removeShutdownHook(atExit);
            printSummary("");
            known.forEach((id, count) -> out.printf(Locale.ROOT, "known difference %s: %d times%n", id, count));
        }
        return status;
    }

    private boolean wasInterrupted() throws InterruptedException {
        return interrupted.await(INTERRUPT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private boolean compareAll() throws IOException, InterruptedException {
        try (Contestant left = new SideOption(options.left).open(List.of(), options.zookeeper);
                Contestant right = new SideOption(options.right).open(List.of(), options.zookeeper)) {
            Arena arena = new Arena(left, right, KnownDifferences.all());
            if (options.script().isPresent()) {
                Path file = options.script().get();
                compare(Script.parse(file.toString(), Files.readString(file)), arena);
            } else {
                ScriptShape shape = new ScriptShape(options.requests, arena.isOfEnsembles(), options.failovers);
                for (int i = 0; i < options.seeds; i++) {
                    compare(ScriptGenerator.generate(options.firstSeed + i, shape), arena);
                }
            }
            skipped.addAll(arena.skipped());
            skipped.forEach(out::println);
        }
        return different.get() + unfinished.get() == 0;
    }

    private void compare(Script script, Arena arena) throws IOException, InterruptedException {
        try {
            Optional<Difference> found = difference(script, arena);
            if (found.isPresent()) {
                different.incrementAndGet();
                addFinding(script, Verdict.VIOLATION, found.get().text());
                out.printf(
                        Locale.ROOT,
                        "%s: DIFFERENT%n%s",
                        script.name(),
                        found.get().text());
                lookInto(script, found.get(), arena);
            }
        } catch (UnfinishedRunException e) {
            if (wasInterrupted()) {
                throw e;
            }
            arena.keepFiles();
            unfinished.incrementAndGet();
            addFinding(script, Verdict.NOT_REACHED, "not finished: " + e.getMessage() + "\n");
            out.printf(Locale.ROOT, "%s: NOT FINISHED %s%n%s", script.name(), e.getMessage(), repetition(script));
        }
        requests.addAndGet(script.requestCount());
        if (scripts.incrementAndGet() % SCRIPTS_PER_LINE == 0) {
            printSummary("so far ");
        }
    }

    private Optional<Difference> difference(Script script, Arena arena) throws IOException, InterruptedException {
        Comparison comparison = arena.compare(script);
        comparison.known().forEach((id, count) -> known.merge(id, count, Integer::sum));
        return comparison.unexplained();
    }

    private void lookInto(Script script, Difference found, Arena arena) throws IOException, InterruptedException {
        Optional<Difference> again = difference(script, arena);
        if (again.isEmpty()) {
            out.print("  the difference did not recur on a second run\n");
        } else if (options.isShrinking()) {
            shrink(script, found, arena);
        }
        out.print(repetition(script));
    }

    private void shrink(Script script, Difference difference, Arena arena) throws IOException, InterruptedException {
        Script smallest = arena.shrink(script, difference);
        Optional<Difference> again = arena.compare(smallest).unexplained();
        out.printf(
                Locale.ROOT,
                "smallest script (repeat it with --script FILE):%n%s%s%n",
                smallest.text(),
                again.map(Difference::text).orElse("the difference does not appear on every run\n"));
    }

    private void addFinding(Script script, Verdict verdict, String text) {
        findings.add(new Section(
                script.name(),
                "A script of " + script.requestCount() + " requests.",
                verdict,
                List.of(Redaction.of(text) + repetition(script)),
                List.of()));
    }

    private Report report() {
        List<Section> sections = new ArrayList<>(findings);
        int alike = scripts.get()
                - (int) findings.stream().map(Section::name).distinct().count();
        if (alike > 0) {
            List<String> notes = known.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue() + " times")
                    .toList();
            sections.add(new Section(
                    alike + " of " + scripts + " scripts",
                    "All replies and events were equal, apart from documented differences.",
                    known.isEmpty() ? Verdict.SAME : Verdict.DOCUMENTED_DIFFERENCE,
                    notes,
                    List.of()));
        }
        if (!skipped.isEmpty()) {
            sections.add(new Section(
                    "other requests", "The named servers do not allow these.", Verdict.SKIPPED, skipped, List.of()));
        }
        return new Report(
                options.left + " and " + options.right + ", request by request",
                Map.of("requests", requests.toString()),
                sections);
    }

    private String repetition(Script script) {
        if (options.script().isPresent()) {
            return "";
        }
        return String.format(
                Locale.ROOT,
                "  repeat it with: paddock compare --left %s --right %s --seeds 1 --first-seed %s --requests %d --failovers %d%s%n",
                options.left,
                options.right,
                script.name().substring(script.name().indexOf(' ') + 1),
                options.requests,
                options.failovers,
                options.zookeeper.map(build -> " --zookeeper " + build.name()).orElse(""));
    }

    private void printSummary(String prefix) {
        out.printf(
                Locale.ROOT,
                "%s%d scripts, %d requests in %d s: %s%n",
                prefix,
                scripts.get(),
                requests.get(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / MILLIS_PER_SECOND,
                verdict());
    }

    private String verdict() {
        String differing = different.get() == 0 ? "alike" : different.get() + " DIFFERENT";
        return unfinished.get() == 0 ? differing : differing + ", " + unfinished.get() + " NOT FINISHED";
    }
}
