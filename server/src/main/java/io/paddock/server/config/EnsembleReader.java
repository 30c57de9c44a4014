package io.paddock.server.config;

import io.paddock.quorum.Voters;
import io.paddock.server.config.SettingSource.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the members of the ensemble from {@code server.N} lines, {@code myid} and the dynamic file, with ZooKeeper's
 * checks.
 */
final class EnsembleReader {
    private static final String SERVER_PREFIX = "server.";
    private static final String START_ALONE = "paddock.startAlone";
    private static final String SERVER_ID = "paddock.serverId";

    private final SettingSource source;
    private final ConfigEnvironment environment;
    private final MyidFile myid;

    EnsembleReader(SettingSource source, ConfigEnvironment environment, Path dataDir) {
        this.source = source;
        this.environment = environment;
        this.myid = new MyidFile(environment.files(), dataDir);
    }

    EnsembleSettings read() throws ConfigException {
        Optional<Setting> dynamicFile = source.find("dynamicConfigFile");
        if (dynamicFile.isPresent()) {
            if (!servers(source).isEmpty()) {
                throw SettingSource.wrong(
                        dynamicFile.get(), "expected server.N lines only in the dynamic file, not also in this file,");
            }
            for (Setting line : groupLines(source).values()) {
                throw SettingSource.wrong(line, "expected groups and weights only in the dynamic file");
            }
        }
        List<EnsembleMember> members = dynamicFile.isPresent() ? dynamicMembers(dynamicFile.get()) : members(source);
        Optional<Integer> number = serverId();
        EnsembleSettings settings = new EnsembleSettings(
                source.text("paddock.clusterName"),
                number.orElse(members.size() == 1 ? members.get(0).id() : EnsembleSettings.NO_ID),
                members,
                source.number("tickTime"),
                source.number("initLimit"),
                source.number("syncLimit"),
                source.flag(START_ALONE),
                source.flag("paddock.finalizeUpgrades"),
                source.flag("standaloneEnabled"),
                source.flag("reconfigEnabled"),
                source.flag("readonlymode.enabled"),
                source.flag("quorumListenOnAllIPs"),
                dynamicFile.isPresent() ? new MemberFile(source.path(dynamicFile.get()), true) : ownFile(),
                source.flag("paddock.newEnsembleNeedsAll"),
                source.number("paddock.stopWaitSeconds"),
                source.flag("paddock.stopKeepsQuorum"));
        if (settings.stopKeepsQuorum() && settings.stopWaitSeconds() == 0) {
            source.warn(
                    source.find("paddock.stopKeepsQuorum").orElseThrow(),
                    "has no effect: paddock.stopWaitSeconds is 0");
        }
        check(settings, number.isPresent());
        return settings;
    }

    /** The data belongs to the server in {@code myid}, so a setting must not give it to another one. */
    private Optional<Integer> serverId() throws ConfigException {
        Optional<Integer> inFile = myid.number();
        Optional<Setting> setting = source.find(SERVER_ID);
        if (setting.isEmpty()) {
            return inFile;
        }
        int id = source.number(SERVER_ID);
        if (inFile.isPresent() && inFile.get() != id) {
            throw SettingSource.wrong(setting.get(), "expected " + inFile.get() + ", the number in dataDir/myid,");
        }
        return Optional.of(id);
    }

    private ConfigException noMember(EnsembleSettings settings) {
        List<Integer> ids = settings.members().stream().map(EnsembleMember::id).toList();
        return source.find(SERVER_ID)
                .map(setting ->
                        SettingSource.wrong(setting, "expected one of " + ids + ", the servers of the ensemble,"))
                .orElseGet(() -> myid.stranger(settings.serverId(), ids));
    }

    private MemberFile ownFile() throws ConfigException {
        boolean hasProperty = Stream.concat(memberLines(source).values().stream(), groupLines(source).values().stream())
                .anyMatch(line -> line.origin().startsWith("-D"));
        return hasProperty ? MemberFile.NONE : new MemberFile(Path.of(source.file()), false);
    }

    /** Leaves out settings of clients, such as {@code server.principal}. */
    private static Map<String, Setting> memberLines(SettingSource source) {
        Map<String, Setting> lines = source.withPrefix(SERVER_PREFIX);
        lines.entrySet()
                .removeIf(
                        line -> SettingTable.get(SERVER_PREFIX + line.getKey()).isIgnored()
                                || (line.getValue().origin().startsWith("-D")
                                        && !line.getKey().matches("\\d+")));
        return lines;
    }

    /** Returns the servers with their groups and weights. */
    static List<EnsembleMember> members(SettingSource source) throws ConfigException {
        Map<String, Setting> lines = groupLines(source);
        SortedMap<String, String> values = new TreeMap<>();
        lines.forEach((key, line) -> values.put(key, line.plain()));
        try {
            return GroupLines.apply(servers(source), values);
        } catch (GroupLines.WrongLineException wrong) {
            throw SettingSource.wrong(lines.get(wrong.key()), wrong.getMessage(), wrong);
        }
    }

    /** ZooKeeper 3.9.5 takes each key that begins with either word, such as {@code groups.1}. */
    static Map<String, Setting> groupLines(SettingSource source) throws ConfigException {
        Map<String, Setting> lines = new TreeMap<>();
        for (String word : List.of("group", "weight")) {
            for (Setting line : source.withPrefix(word).values()) {

                String key = word + "." + line.key().substring(line.key().lastIndexOf('.') + 1);
                if (lines.put(key, line) != null) {
                    throw SettingSource.wrong(line, "expected only one line " + key);
                }
            }
        }
        return lines;
    }

    /** Returns the servers without groups. */
    static List<EnsembleMember> servers(SettingSource source) throws ConfigException {
        List<EnsembleMember> members = new ArrayList<>();
        Map<Integer, Setting> lines = new HashMap<>();
        for (Map.Entry<String, Setting> line : memberLines(source).entrySet()) {
            EnsembleMember member = member(line.getKey(), line.getValue());
            members.add(member);
            lines.put(member.id(), line.getValue());
        }
        members.sort(Comparator.comparingInt(EnsembleMember::id));
        for (int i = 1; i < members.size(); i++) {
            if (members.get(i).id() == members.get(i - 1).id()) {
                throw new ConfigException("server." + members.get(i).id() + " is given twice");
            }
        }
        checkAddresses(members, lines);
        return members;
    }

    /** Two servers with the same address, as after copying a line, would never find each other. */
    private static void checkAddresses(List<EnsembleMember> members, Map<Integer, Setting> lines)
            throws ConfigException {
        Map<String, Integer> owners = new HashMap<>();
        for (EnsembleMember member : members) {
            for (HostPort address : List.of(member.raftAddress(), member.peerAddress())) {
                Integer owner = owners.put(address.toString().toLowerCase(Locale.ROOT), member.id());
                if (owner != null) {
                    throw SettingSource.wrong(
                            lines.get(member.id()), "expected ports that server." + owner + " does not use");
                }
            }
        }
    }

    private static EnsembleMember member(String id, Setting line) throws ConfigException {
        try {
            EnsembleMember member = EnsembleMember.parse(Integer.parseInt(id), line.plain());
            if (member.raftAddress().port() == 0 || member.peerAddress().port() == 0) {
                throw new IllegalArgumentException("other servers cannot connect to port 0");
            }
            return member;
        } catch (NumberFormatException e) {
            throw SettingSource.wrong(line, "expected a number after " + SERVER_PREFIX, e);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    line.origin() + ": " + line.key() + "=" + line.value() + ": " + e.getMessage(), e);
        }
    }

    private List<EnsembleMember> dynamicMembers(Setting setting) throws ConfigException {
        Path path = source.path(setting);
        String text = environment
                .files()
                .read(path)
                .orElseThrow(() -> SettingSource.wrong(setting, "expected the name of a file that exists"));
        String file = path.toString();
        SettingSource dynamic = new SettingSource(file, SettingLines.read(file, text));
        List<EnsembleMember> members = members(dynamic);
        dynamic.find("version");
        for (Setting stray : dynamic.unknown()) {
            throw SettingSource.wrong(stray, "expected nothing but server.N lines in a dynamic file");
        }
        // The server would create an ensemble of its own.
        if (members.isEmpty()) {
            throw SettingSource.wrong(setting, "expected a file with a server.N line for each server");
        }
        dynamic.notices().forEach(source::add);
        return members;
    }

    private void check(EnsembleSettings settings, boolean hasNumber) throws ConfigException {
        long participants = settings.members().stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .count();
        long observers = settings.members().size() - participants;
        if (!settings.standaloneEnabled() && participants == 0) {
            throw SettingSource.wrong(
                    source.find("standaloneEnabled").orElseThrow(), "expected a server.N line for each server");
        }
        if (settings.isStandalone() && observers > 0) {
            throw new ConfigException("the ensemble has " + observers + " observers but " + participants
                    + " participants: at least two must vote, or one with standaloneEnabled=false");
        }
        if (settings.isStandalone()) {
            // ZooKeeper 3.9.5 accepts this setting too, and ignores it.
            source.value("peerType");
            return;
        }
        if (settings.startsAlone()) {
            throw SettingSource.wrong(
                    source.find(START_ALONE).orElseThrow(),
                    "expected false, or a configuration without server.N lines,");
        }
        if (!hasNumber) {
            throw myid.missing();
        }
        EnsembleMember self = settings.self().orElseThrow(() -> noMember(settings));
        checkRole(self);
        Voters voters = GroupLines.votersOf(settings.members());
        if (voters.hasGroups()) {
            warnOfWeights(voters);
        } else {
            warnOfSize(participants);
        }
    }

    private void warnOfWeights(Voters voters) {
        List<Integer> needed = voters.indispensable(voter -> true);
        if (!needed.isEmpty()) {
            source.add(Notice.warning(
                    "with these groups and weights, the ensemble does not survive the failure of any of the servers "
                            + needed));
        }
    }

    private void checkRole(EnsembleMember self) throws ConfigException {
        String role = source.value("peerType", self.role().text());
        if (!role.equals(self.role().text())) {
            source.warn(
                    source.find("peerType").orElseThrow(),
                    "differs from server." + self.id() + "; the server starts as "
                            + self.role().text());
        }
    }

    private void warnOfSize(long participants) {
        if (participants <= 2) {
            source.add(Notice.warning("an ensemble of " + participants
                    + " voting servers survives no failure; three are needed for that"));
        } else if (participants % 2 == 0) {
            source.add(Notice.warning("an ensemble of " + participants
                    + " voting servers survives no more failures than one of " + (participants - 1)));
        }
    }
}
