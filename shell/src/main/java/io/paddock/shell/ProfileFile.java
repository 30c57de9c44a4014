package io.paddock.shell;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.file.SecretSource;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.Profile;
import io.paddock.shell.session.ShellSession;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's file of profiles: sections such as {@code [prod]} with lines {@code key = value}.
 *
 * <p>Anything unclear is an error, because a line that is ignored could be {@code read-only}. Messages contain no
 * values, in case somebody has put a password there.
 */
final class ProfileFile {
    private static final List<String> KEYS = List.of(
            "servers", "chroot", "auth", "tls", "certificate", "ca", "client-configuration", "read-only", "cluster-id");
    private static final String BLANK = "[\\s\\p{Z}\\u200b\\u2060\\x1a]";
    private static final Pattern EDGES = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");
    private static final Pattern COMMENT = Pattern.compile("(?:^|" + BLANK + ")[#;].*");
    private static final Pattern HEADER = Pattern.compile("\\[(?:\\s*profile" + BLANK + ")?([^\\[\\]]+)]");
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@/-]*");
    private static final Pattern SETTING = Pattern.compile("([A-Za-z][\\w .-]*?)" + BLANK + "*[=:](.*)");
    private static final Pattern QUOTED =
            Pattern.compile("[\"'\\u2018\\u201c\\u201e](.*?)[\"'\\u2019\\u201c\\u201d](?:" + BLANK + "*[#;].*)?");

    /** @param where the file and the line */
    private record Line(String key, String value, String where) {}

    private final Path file;
    private final Map<String, String> environment;
    private final Map<String, List<Line>> sections = new LinkedHashMap<>();

    /** Reads PADDOCK_PROFILES, or paddock/profiles in the user's configuration directory. */
    ProfileFile(Map<String, String> environment) {
        this(environment, usualFile(environment));
    }

    private ProfileFile(Map<String, String> environment, Path file) {
        this.environment = environment;
        this.file = file;
        List<String> lines = InputFiles.readLeniently(file).lines().toList();
        String section = "";
        for (int at = 0; at < lines.size(); at++) {
            section = parse(trimmed(lines.get(at)), section, file + ":" + (at + 1));
        }
    }

    private static Path usualFile(Map<String, String> environment) {
        return variable(environment, "PADDOCK_PROFILES")
                .orElseGet(() -> variable(environment, "XDG_CONFIG_HOME")
                        .filter(Path::isAbsolute)
                        .orElseGet(() -> home(environment).resolve(".config"))
                        .resolve("paddock/profiles"));
    }

    /** Returns the profile that the user has chosen: one of the user's file, or the only one in a file of its own. */
    static Section select(Map<String, String> environment, String name) {
        return Profile.isFile(name)
                ? new ProfileFile(environment, Path.of(name)).only()
                : new ProfileFile(environment).find(name);
    }

    /** Returns the profile that {@code paddock init} has put next to the zoo.cfg of this machine's server. */
    static Optional<Section> ofLocalServer(Map<String, String> environment) {
        Path file = variable(environment, "ZOOCFGDIR")
                .orElse(Path.of("/etc/paddock"))
                .resolve("local.profile");
        return Files.isRegularFile(file) ? Optional.of(new ProfileFile(environment, file).only()) : Optional.empty();
    }

    private Section only() {
        if (sections.size() != 1) {
            throw ShellFailure.usage(file + " must have one profile, but has " + sections.size()
                    + "; to choose one of several, set PADDOCK_PROFILES to the file, and give its name");
        }
        return find(names().iterator().next());
    }

    Set<String> names() {
        return sections.keySet();
    }

    /** Returns a profile, or fails with the names of the others. */
    Section find(String name) {
        if (!sections.containsKey(name)) {
            throw ShellFailure.usage(file + " has no profile '" + name + "'"
                    + (sections.isEmpty() ? "" : "; it has " + String.join(", ", names())));
        }
        return new Section(name, sections.get(name));
    }

    /** Returns the section that the next line belongs to. */
    private String parse(String line, String section, String where) {
        String content = trimmed(COMMENT.matcher(line).replaceFirst(""));
        if (content.isEmpty()) {
            return section;
        }
        Matcher header = HEADER.matcher(content);
        if (header.matches()) {
            String name = value(header.group(1));
            if (!NAME.matcher(name).matches()) {
                throw ShellFailure.usage(where + ": a name consists of letters, digits and . _ - @ /");
            }
            if (sections.putIfAbsent(name, new ArrayList<>()) != null) {
                throw ShellFailure.usage(where + ": the profile " + name + " is defined twice");
            }
            return name;
        }
        Matcher setting = SETTING.matcher(line);
        if (!setting.matches() || section.isEmpty()) {
            throw ShellFailure.usage(
                    where + (section.isEmpty() ? ": expected [NAME] first" : ": expected [NAME] or KEY = VALUE"));
        }
        sections.get(section).add(new Line(setting.group(1), value(setting.group(2)), where));
        return section;
    }

    private static String value(String text) {
        Matcher quoted = QUOTED.matcher(trimmed(text));
        return quoted.matches()
                ? quoted.group(1)
                : trimmed(COMMENT.matcher(text).replaceFirst(""));
    }

    private static String trimmed(String text) {
        return EDGES.matcher(text).replaceAll("");
    }

    private static Optional<Path> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isEmpty())
                .map(Path::of);
    }

    private static Path home(Map<String, String> environment) {
        return variable(environment, "HOME").orElseGet(() -> Path.of(System.getProperty("user.home")));
    }

    /** The settings of one profile. */
    final class Section {
        private final String name;
        private final Map<String, Line> lines = new HashMap<>();

        private Section(String name, List<Line> given) {
            this.name = name;
            for (Line line : given) {
                String key = KEYS.stream()
                        .filter(known -> bare(known).equals(bare(line.key())))
                        .findFirst()
                        .orElseThrow(() -> ShellFailure.usage(
                                line.where() + ": unknown key; the keys are " + String.join(", ", KEYS)));
                if (line.value().isEmpty()) {
                    throw ShellFailure.usage(line.where() + ": " + key + " is empty");
                }
                if (lines.put(key, line) != null) {
                    throw ShellFailure.usage(line.where() + ": the profile " + name + " sets " + key + " twice");
                }
            }
        }

        /** Returns the connect string with the chroot. */
        String servers() {
            Line line = line("servers")
                    .orElseThrow(() -> ShellFailure.usage(file + ": the profile " + name + " has no servers"));
            String servers = line.value().replaceAll(BLANK + "*," + BLANK + "*", ",");
            if (!servers.matches("(?:[\\w.:%\\[\\]-]+,?)++(?:/.*)?")) {
                throw ShellFailure.usage(line.where() + ": servers must have the form HOST:PORT,HOST:PORT");
            }
            Optional<Line> chroot = line("chroot");
            if (chroot.isPresent()
                    && (servers.contains("/") || !chroot.get().value().startsWith("/"))) {
                throw ShellFailure.usage(
                        chroot.get().where() + ": chroot must begin with /, and servers must not have one too");
            }
            String all = servers + chroot.map(Line::value).orElse("");
            String full = all.endsWith("/") ? all.substring(0, all.length() - 1) : all;
            try {
                ShellSession.checkServers(full);
            } catch (ShellFailure invalid) {
                throw ShellFailure.usage(line.where() + ": servers or chroot has an invalid port or path");
            }
            return full;
        }

        /** Returns the ID of the ensemble that the profile is bound to, or an empty string. */
        String clusterId() {
            Optional<Line> line = line("cluster-id");
            if (line.isPresent() && !EnsembleIdentity.isId(line.get().value())) {
                throw ShellFailure.usage(line.get().where() + ": cluster-id must be what 'config --id' prints");
            }
            return line.map(Line::value).orElse("");
        }

        boolean isReadOnly() {
            return flag("read-only").orElse(false);
        }

        Optional<Boolean> tls() {
            return flag("tls").or(() -> stores().isEmpty() ? Optional.empty() : Optional.of(true));
        }

        /** Returns the settings of the ZooKeeper client for the keys {@code certificate} and {@code ca}. */
        Map<String, String> stores() {
            Map<String, String> properties = new HashMap<>();
            Map.of("certificate", "zookeeper.ssl.keyStore.", "ca", "zookeeper.ssl.trustStore.")
                    .forEach((key, prefix) -> line(key).ifPresent(line -> {
                        properties.put(
                                prefix + "location", path(line, line.value()).toString());
                        properties.put(prefix + "type", "PEM");
                    }));
            return properties;
        }

        Optional<Path> clientConfiguration() {
            return line("client-configuration").map(line -> path(line, line.value()));
        }

        /** Returns the source of the credentials, as {@code --auth} takes it. */
        Optional<String> auth() {
            return line("auth").map(line -> {
                if (!SecretSource.isSource(line.value())) {
                    throw ShellFailure.usage(line.where() + ": auth must be @FILE or env:NAME, not the secret itself");
                }
                return line.value().startsWith("@")
                        ? "@" + path(line, line.value().substring(1))
                        : line.value();
            });
        }

        private Optional<Boolean> flag(String key) {
            return line(key).map(line -> switch (line.value().toLowerCase(Locale.ROOT)) {
                case "true", "yes", "on", "1" -> true;
                case "false", "no", "off", "0" -> false;
                default -> throw ShellFailure.usage(line.where() + ": " + key + " must be true or false");
            });
        }

        /** A profile means the same in every working directory. */
        private Path path(Line line, String text) {
            try {
                return text.startsWith("~/")
                        ? home(environment).resolve(text.substring(2))
                        : file.toAbsolutePath().resolveSibling(text);
            } catch (InvalidPathException e) {
                throw ShellFailure.usage(line.where() + ": this is not a valid file name");
            }
        }

        private Optional<Line> line(String key) {
            return Optional.ofNullable(lines.get(key));
        }

        private static String bare(String key) {
            return key.toLowerCase(Locale.ROOT).replaceAll("[ ._-]", "");
        }
    }
}
