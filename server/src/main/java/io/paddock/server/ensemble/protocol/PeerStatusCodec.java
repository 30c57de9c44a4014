package io.paddock.server.ensemble.protocol;

import io.paddock.command.SteadyTime;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.protocol.PeerReport.Phase;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encodes a {@link PeerStatus} as lines of UTF-8. A reader skips the lines that it does not know,
 * so a release may add lines but must not change one.
 */
public final class PeerStatusCodec {

    private static final int HEX = 16;
    private static final int DECIMAL = 10;
    private static final Pattern RELEASE = line("release=(\\S{1,100}) format=(\\d{1,9})$");
    /** Later releases may add fields at the end. */
    private static final Pattern REPORT = line("phase=(\\w+) lost=(\\w+) log=(\\w+)"
            + " term=(\\d{1,18}) voters=([\\d,]*) damaged=(\\w+) history=(\\p{XDigit}{1,16})");
    /** The number identifies the algorithm, so that digests of another one are never compared with these. */
    private static final String DIGEST = "digest1 ";

    private static final String STAT = "figure ";
    private static final String ANSWER = "admission ";
    private static final Pattern MARK = line("mark (\\d{1,9}) (\\d{1,18})$");
    private static final Pattern CLOCK = line("clock (\\d{1,18})$");
    private static final Pattern STEADY = line("steady (\\d{1,18}) (-?\\d{1,18})$");
    private static final Pattern PRESENCE = line("ready=(\\w+) intent=(\\w+) changing=(\\w+) committed=(-?\\d{1,18})");

    private static final Pattern ASKER_HOST = line("your-host (\\S{1,255})$");

    private PeerStatusCodec() {}

    private static Pattern line(String pattern) {
        return Pattern.compile("^" + pattern);
    }

    /** Returns the bytes of a status. */
    public static byte[] encode(PeerStatus status) {
        List<String> lines = new ArrayList<>();
        status.release()
                .ifPresent(release -> lines.add("release=" + release.version() + " format=" + release.format()));
        for (Sample sample : status.digests()) {
            lines.add(DIGEST + sample.index() + " " + sample.term() + " " + Long.toHexString(sample.digest()));
        }
        ServerStatsCodec.encode(status.stats()).forEach((name, value) -> lines.add(STAT + name + " " + value));
        status.report().ifPresent(report -> lines.add(encode(report)));
        new TreeMap<>(status.marks()).forEach((server, mark) -> lines.add("mark " + server + " " + mark));
        status.clockMs().ifPresent(clockMs -> lines.add("clock " + clockMs));
        if (status.steady().isKnown()) {
            lines.add("steady " + status.steady().run() + " " + status.steady().ms());
        }
        status.presence()
                .ifPresent(presence -> lines.add(
                        "ready=" + presence.isReady() + " intent=" + WireNames.of(presence.intent()) + " changing="
                                + presence.changesMembers() + " committed=" + presence.committedIndex()));
        status.askerHost().ifPresent(host -> lines.add("your-host " + host));
        status.answer().ifPresent(answer -> answer.encode().lines().forEach(line -> lines.add(ANSWER + line)));
        return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String encode(PeerReport report) {
        String voters =
                new TreeSet<>(report.voters()).stream().map(String::valueOf).collect(Collectors.joining(","));
        return "phase=" + WireNames.of(report.phase()) + " lost=" + report.isLost() + " log=" + report.hasLog()
                + " term="
                + report.term() + " voters=" + voters + " damaged=" + report.isDamaged() + " history="
                + Long.toHexString(report.clusterId());
    }

    /** Returns the status in these bytes. */
    public static PeerStatus decode(byte[] bytes) {
        List<Sample> digests = new ArrayList<>();
        Map<String, String> stats = new HashMap<>();
        List<String> answerLines = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        // Patterns are too slow for these hundreds of lines: clients wait for the same event loop.
        for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n", -1)) {
            if (line.startsWith(DIGEST)) {
                sample(line).ifPresent(digests::add);
            } else if (line.startsWith(STAT)) {
                addStat(line, stats);
            } else if (line.startsWith(ANSWER)) {
                answerLines.add(line.substring(ANSWER.length()));
            } else {
                rest.add(line);
            }
        }
        Optional<Release> release = all(RELEASE, rest)
                .map(line -> new Release(line.group(1), Integer.parseInt(line.group(2))))
                .findFirst();
        Optional<PeerReport> report =
                all(REPORT, rest).flatMap(line -> report(line).stream()).findFirst();
        Map<Integer, Long> marks = new HashMap<>();
        all(MARK, rest).forEach(line -> marks.put(Integer.valueOf(line.group(1)), number(line, 2)));
        OptionalLong clockMs =
                all(CLOCK, rest).mapToLong(line -> number(line, 1)).findFirst();
        SteadyTime steady = all(STEADY, rest)
                .map(line -> new SteadyTime(number(line, 1), number(line, 2)))
                .findFirst()
                .orElse(SteadyTime.NONE);
        Optional<Presence> presence =
                all(PRESENCE, rest).flatMap(line -> presence(line).stream()).findFirst();
        Optional<String> askerHost =
                all(ASKER_HOST, rest).map(line -> line.group(1)).findFirst();
        Optional<PeerAnswer> answer = answerLines.isEmpty()
                ? Optional.empty()
                : Optional.of(PeerAnswer.decode(String.join("\n", answerLines)));
        return new PeerStatus(
                release,
                report,
                digests,
                ServerStatsCodec.decode(stats),
                marks,
                clockMs,
                steady,
                presence,
                askerHost,
                answer);
    }

    private static Optional<Presence> presence(MatchResult line) {
        return WireNames.find(Presence.Intent.values(), WireNames::of, line.group(2))
                .map(intent -> new Presence(
                        Boolean.parseBoolean(line.group(1)),
                        intent,
                        Boolean.parseBoolean(line.group(3)),
                        number(line, 4)));
    }

    private static Stream<Matcher> all(Pattern line, List<String> lines) {
        return lines.stream().map(line::matcher).filter(Matcher::lookingAt);
    }

    /** Returns nothing for a line of another form, which a later release may send. */
    private static Optional<Sample> sample(String line) {
        int term = line.indexOf(' ', DIGEST.length()) + 1;
        int digest = line.indexOf(' ', term) + 1;
        if (term == 0 || digest == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Sample(
                    Long.parseLong(line, DIGEST.length(), term - 1, DECIMAL),
                    Long.parseLong(line, term, digest - 1, DECIMAL),
                    Long.parseUnsignedLong(line, digest, line.length(), HEX)));
        } catch (NumberFormatException unknown) {
            return Optional.empty();
        }
    }

    private static long number(MatchResult line, int group) {
        return Long.parseLong(line.group(group));
    }

    private static void addStat(String line, Map<String, String> stats) {
        int end = line.indexOf(' ', STAT.length());
        if (end > STAT.length()) {
            stats.put(line.substring(STAT.length(), end), line.substring(end + 1));
        }
    }

    private static Optional<PeerReport> report(MatchResult line) {
        return WireNames.find(Phase.values(), WireNames::of, line.group(1))
                .map(phase -> new PeerReport(
                        phase,
                        Boolean.parseBoolean(line.group(2)),
                        Boolean.parseBoolean(line.group(6)),
                        Boolean.parseBoolean(line.group(3)),
                        number(line, 4),
                        Arrays.stream(line.group(5).split(","))
                                .filter(id -> !id.isEmpty())
                                .map(Integer::valueOf)
                                .collect(Collectors.toSet()),
                        Long.parseUnsignedLong(line.group(7), HEX)));
    }
}
