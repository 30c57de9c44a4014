package io.paddock.cluster.compare;

import io.paddock.cluster.compare.report.Report;
import io.paddock.cluster.compare.report.ReportWriter;
import io.paddock.cluster.compare.report.Section;
import io.paddock.cluster.compare.report.Side;
import io.paddock.cluster.compare.report.Verdict;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.traffic.RecordingProxy;
import io.paddock.cluster.traffic.ScriptFile;
import io.paddock.cluster.traffic.Subcommand;
import io.paddock.cluster.traffic.Traffic;
import io.paddock.cluster.traffic.ZooKeeperFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code paddock compare replay}. */
@Command(
        name = "paddock compare replay",
        description =
                "Sends your own traffic to both sides, and compares the replies, the watch events and the final trees.",
        footer = {
            "%nSIDE is zookeeper or paddock (starts one server), zookeeper:3 or paddock:3 (starts an ensemble),",
            "or host:port[,host:port...] of running servers. See docs/zookeeper/compare.md#replay-your-own-traffic.",
            "%nExit status: 0 alike, 1 different, 2 invalid arguments or files, 3 ended early or unlike the original."
        },
        abbreviateSynopsis = true,
        sortOptions = false)
final class ReplayCommand implements Subcommand {
    private static final String DEFAULT = " (${DEFAULT-VALUE})";
    private static final String SCRIPT = "difference.script";

    @Parameters(
            paramLabel = "SOURCE",
            description = "a recording, a script, ZooKeeper's dataDir, or one snapshot in it")
    private Path source;

    @Option(names = "--logs", paramLabel = "DIR", description = "ZooKeeper's dataLogDir, if it has one")
    private Optional<Path> logs = Optional.empty();

    @Option(names = "--left", paramLabel = "SIDE", description = "one side" + DEFAULT)
    private String left = "zookeeper";

    @Option(names = "--right", paramLabel = "SIDE", description = "the other side" + DEFAULT)
    private String right = "paddock";

    @Option(
            names = "--zookeeper",
            paramLabel = "DIR",
            converter = CompareOptions.Installation.class,
            description = "use this installation instead of the bundled ZooKeeper")
    private Optional<ReleasedBuild> zookeeper = Optional.empty();

    @Option(
            names = "--server-heap",
            paramLabel = "SIZE",
            description = "the heap of each server that starts here" + DEFAULT)
    private String serverHeap = "2g";

    @Option(names = "--shrink", paramLabel = "yes|no", description = "find a short script that differs" + DEFAULT)
    private String shrink = "yes";

    @Option(names = "--report", paramLabel = "DIR", description = "where to write the report and that script" + DEFAULT)
    private Path report = Path.of(ReportWriter.DEFAULT_DIRECTORY);

    @Option(names = "--help", usageHelp = true, description = "print this")
    boolean wantsHelp;

    @Override
    public int execute(PrintStream out) throws IOException, InterruptedException {
        require(shrink, "yes|no", "yes or no for --shrink");
        require(serverHeap, "[1-9]\\d*[mMgG]", "a size such as 4g for --server-heap");
        List<SideOption> sides = List.of(new SideOption(left), new SideOption(right));
        Traffic traffic = open();
        ReportWriter.prepare(report);
        out.println("Replaying " + traffic.description() + " on " + left + " and " + right + " ...");
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("left", left);
        facts.put("right", right);
        zookeeper.ifPresent(build -> facts.put("ZooKeeper installation", build.name()));
        return ReportWriter.publish(
                new Report("Replay on " + left + " and " + right, facts, List.of(replay(traffic, sides, out))),
                report,
                out);
    }

    private static void require(String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException("expected " + expected + " but got " + value);
        }
    }

    private Traffic open() throws IOException, InterruptedException {
        if (Files.notExists(source)) {
            throw new NoSuchFileException(source.toString());
        }
        boolean isOfZooKeeper = Files.isDirectory(source)
                || logs.isPresent()
                || source.getFileName().toString().matches("snapshot\\.\\p{XDigit}+(\\..*)?");
        return isOfZooKeeper ? ZooKeeperFiles.open(source, logs) : ScriptFile.open(source);
    }

    private Section replay(Traffic traffic, List<SideOption> sides, PrintStream out) throws InterruptedException {
        List<String> jvmArguments = List.of(
                "-Xmx" + serverHeap,
                // These servers may run long enough to gain from the optimizing compiler.
                "-XX:TieredStopAtLevel=4",
                // One connection is busy at a time, so ZooKeeper's worker threads would only add thread switches.
                "-Dzookeeper.nio.numWorkerThreads=0",
                // The root of the run lengthens each path.
                "-Djute.maxbuffer=" + 2 * RecordingProxy.REQUEST_BYTES_MAX);
        try (Contestant one = sides.get(0).open(jvmArguments, zookeeper);
                Contestant other = sides.get(1).open(jvmArguments, zookeeper)) {
            Arena arena = new Arena(one, other, KnownDifferences.all());
            Replay.Result result =
                    arena.play(ScriptRunner.Mode.REPLAY, match -> new Replay(match, out::println).run(traffic));
            List<String> notes = new ArrayList<>(arena.skipped());
            result.tallies().get(0).deviations().ifPresent(notes::add);
            result.known()
                    .forEach((name, count) -> notes.add("documented difference " + name + ": " + count + " times"));
            if (result.finding().isPresent()) {
                notes.addAll(explain(result.finding().get(), arena, traffic, out));
            } else if (verdict(result) == Verdict.SAME) {
                // The table omits the notes of this verdict.
                notes.forEach(out::println);
            }
            return section(
                    traffic,
                    verdict(result),
                    notes,
                    List.of(
                            result.tallies().get(0).side(left, result.znodes()),
                            result.tallies().get(1).side(right, result.znodes())));
        } catch (IOException | IllegalStateException | DeadlinePassedException e) {
            return section(
                    traffic, Verdict.NOT_REACHED, List.of("The replay ended early: " + e.getMessage()), List.of());
        }
    }

    private static Verdict verdict(Replay.Result result) {
        if (result.finding().isPresent()) {
            return Verdict.VIOLATION;
        }
        if (!result.tallies().get(0).isFaithful()) {
            return Verdict.NOT_REACHED;
        }
        return result.known().isEmpty() ? Verdict.SAME : Verdict.DOCUMENTED_DIFFERENCE;
    }

    private List<String> explain(Replay.Finding finding, Arena arena, Traffic traffic, PrintStream out)
            throws InterruptedException {
        String difference = (finding.isInFinalTree() ? "The final trees differ in " : "The sides differ in ")
                + finding.difference().text();
        if (shrink.equals("no")) {
            return List.of(difference);
        }
        out.println("Looking for a short script ...");
        try {
            Optional<Script> script = new Excerpts(arena, traffic, finding).shrink();
            if (script.isEmpty()) {
                return List.of(difference, "No short excerpt of the traffic repeats the difference.");
            }
            Files.deleteIfExists(report.resolve(SCRIPT));
            try (Writer file = ScriptFile.createPrivate(report.resolve(SCRIPT))) {
                file.write(script.get().text());
            }
            return List.of(
                    difference,
                    "This script repeats it. To run it, replay " + report.resolve(SCRIPT) + ".",
                    script.get().text());
        } catch (IOException e) {
            return List.of(difference, "The search for a short script ended early: " + e.getMessage());
        }
    }

    private static Section section(Traffic traffic, Verdict verdict, List<String> notes, List<Side> sides) {
        List<String> shown = notes.stream().map(Redaction::of).toList();
        return new Section(
                "replay", "Both sides got the requests of " + traffic.description() + ".", verdict, shown, sides);
    }
}
