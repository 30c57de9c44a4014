package io.paddock.server.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of {@code /zookeeper/config} in ZooKeeper 3.9.5's format: a line for each server, any groups and weights, and then the version.
 *
 * @param members the servers by id
 * @param version the version, or 0 if the text has none
 */
public record EnsembleText(List<EnsembleMember> members, long version) {

    private static final String SERVER = "server.";
    private static final String VERSION = "version=";
    private static final int HEXADECIMAL = 16;

    /** Sorts the members. */
    public EnsembleText {
        members = members.stream()
                .sorted(Comparator.comparingInt(EnsembleMember::id))
                .toList();
    }

    /**
     * Parses the text. An empty text has no members.
     *
     * @throws IllegalArgumentException if the format is wrong
     */
    public static EnsembleText parse(String text) {
        List<EnsembleMember> members = new ArrayList<>();
        Set<Integer> ids = new HashSet<>();
        SortedMap<String, String> groups = new TreeMap<>();
        long version = 0;
        for (String line : text.lines().toList()) {
            int equals = line.indexOf('=');
            if (line.startsWith(VERSION)) {
                version = Long.parseUnsignedLong(line.substring(VERSION.length()), HEXADECIMAL);
            } else if (line.startsWith(SERVER) && equals > 0) {
                int id = Integer.parseInt(line.substring(SERVER.length(), equals));
                if (!ids.add(id)) {
                    throw new IllegalArgumentException("server." + id + " is given twice");
                }
                members.add(EnsembleMember.parse(id, line.substring(equals + 1)));
            } else if (GroupLines.isKey(line) && equals > 0) {
                groups.put(line.substring(0, equals), line.substring(equals + 1));
            } else {
                throw new IllegalArgumentException("expected server.N=... or version=... but got " + line);
            }
        }
        return new EnsembleText(GroupLines.apply(members, groups), version);
    }

    /** Returns the line of a server. */
    public Optional<EnsembleMember> lineOf(int server) {
        return members.stream().filter(member -> member.id() == server).findFirst();
    }

    /** Returns the lines of the servers and groups, each with a line end, without the version. */
    public String lines() {
        return Stream.concat(
                        members.stream().map(member -> SERVER + member.id() + "=" + member.text()),
                        GroupLines.votersOf(members).lines().stream())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the whole text. Its last line has no line end. */
    public String text() {
        return lines() + VERSION + Long.toHexString(version);
    }
}
