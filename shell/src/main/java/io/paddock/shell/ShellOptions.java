package io.paddock.shell;

import io.paddock.provision.file.FalseBlanks;
import io.paddock.provision.file.InputFiles;
import io.paddock.provision.file.PropertiesFile;
import io.paddock.provision.file.SecretSource;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.line.CommandOption;
import io.paddock.shell.line.ParsedWords;
import io.paddock.shell.line.ProgramNames;
import io.paddock.shell.line.UsageText;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.OutputFormat;
import io.paddock.shell.session.ConnectSettings;
import io.paddock.shell.session.Credential;
import io.paddock.shell.session.LocalOperator;
import io.paddock.shell.session.Profile;
import io.paddock.shell.session.ShellSession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.client.ZKClientConfig;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** The options of the shell itself, before the command, including those of zkCli. */
final class ShellOptions {
    private static final String DEFAULT_SERVERS = "127.0.0.1:2181";
    private static final String DEFAULT_TIMEOUT_MS = "30000";
    private static final String DEFAULT_CONNECT_TIMEOUT_MS = "" + ConnectSettings.USUAL_CONNECT_TIMEOUT_MS;

    private static final String SERVERS_VARIABLE = "PADDOCK_SERVERS";
    private static final String AUTH_SOURCE = "env:" + Profile.AUTH_VARIABLE;

    private static final List<CommandOption> OPTIONS = List.of(
            CommandOption.value(
                    "HOSTS",
                    "host:port,...[/chroot] (default: PADDOCK_SERVERS or " + DEFAULT_SERVERS + ")",
                    "-s",
                    "-server",
                    "--server"),
            CommandOption.value(
                    "PROFILE",
                    "a section of ~/.config/paddock/profiles, or FILE.profile (default: PADDOCK_PROFILE)",
                    "--profile"),
            CommandOption.value("COMMANDS", "run these commands, separated by ;", "-c", "--command"),
            CommandOption.value("FILE", "run the commands in this file; - for standard input", "-f", "--file"),
            CommandOption.value("FORMAT", "json or text (default)", "-o", "--output"),
            CommandOption.value("MS", "session timeout (default " + DEFAULT_TIMEOUT_MS + ")", "--timeout", "-timeout"),
            CommandOption.value(
                    "MS",
                    "how long to wait for a connection (default " + DEFAULT_CONNECT_TIMEOUT_MS + ")",
                    "--connect-timeout"),
            CommandOption.value("SOURCE", "credentials from @FILE or env:NAME (default: PADDOCK_AUTH)", "--auth"),
            CommandOption.flag("be the super user of the server on this machine", "--operator"),
            CommandOption.value(
                    "FILE",
                    "settings of the ZooKeeper client (TLS, SASL)",
                    "--client-configuration",
                    "-client-configuration"),
            CommandOption.flag(
                    "wait for a connection as long as the session timeout",
                    "--wait-for-connection",
                    "-waitforconnection"),
            CommandOption.flag("accept a read-only server", "-r", "--read-only"),
            CommandOption.flag("continue after a command fails", "-k", "--keep-going"));

    private final ParsedWords parsed;
    private final Map<String, String> environment;

    private ShellOptions(ParsedWords parsed, Map<String, String> environment) {
        this.parsed = parsed;
        this.environment = environment;
    }

    /** Parses the words. Throws a usage failure if they are invalid. */
    static ShellOptions parse(String[] words, Map<String, String> environment) {
        return new ShellOptions(parsePlain(words).orElseGet(() -> parseWithPicocli(words)), environment);
    }

    static Optional<ParsedWords> parsePlain(String[] words) {
        return ParsedWords.ofPlain(OPTIONS, List.of(words), ParsedWords.OptionsEnd.AT_FIRST_ARGUMENT);
    }

    static ParsedWords parseWithPicocli(String[] words) {
        CommandLine commandLine =
                new CommandLine(spec()).setExpandAtFiles(false).setStopAtPositional(true);
        try {
            return ParsedWords.of(commandLine.parseArgs(words));
        } catch (ParameterException e) {
            throw ShellFailure.usage(e.getMessage()
                    + System.lineSeparator()
                    + UsageText.synopsisOf(commandLine.getCommandSpec()).strip());
        }
    }

    boolean isHelp() {
        return parsed.has("--help");
    }

    boolean isVersion() {
        return parsed.has("--version");
    }

    String help() {
        return UsageText.of(new CommandLine(spec())).stripTrailing();
    }

    /** Returns the words of the command. Empty for a script or an interactive shell. */
    List<String> command() {
        return parsed.arguments();
    }

    /** Returns the commands of {@code -c}. */
    Optional<String> commandText() {
        return value("-c");
    }

    /** Returns the script of {@code -f}. */
    Optional<String> script() {
        return value("-f");
    }

    boolean isKeepingGoing() {
        return parsed.has("--keep-going");
    }

    OutputFormat format() {
        String name = value("--output").orElse("text");
        try {
            return OutputFormat.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage("--output must be json or text, not '" + name + "'");
        }
    }

    /** Fails if the line names several sources of commands, of which only one would run. */
    void requireOneSource() {
        if (Stream.of(!command().isEmpty(), parsed.has("-c"), parsed.has("-f"))
                        .filter(isGiven -> isGiven)
                        .count()
                > 1) {
            throw ShellFailure.usage(
                    "Give only one of -c, -f and a command; the commands after -c need quotes around them");
        }
    }

    ConnectSettings session() {
        int sessionTimeoutMs = positive("--timeout", value("--timeout").orElse(DEFAULT_TIMEOUT_MS));
        boolean isWaiting = parsed.has("--wait-for-connection");
        if (isWaiting && parsed.has("--connect-timeout")) {
            throw ShellFailure.usage(
                    "--wait-for-connection cannot be combined with --connect-timeout; leave one of them out");
        }
        int connectTimeoutMs = isWaiting
                ? sessionTimeoutMs
                : positive("--connect-timeout", value("--connect-timeout").orElse(DEFAULT_CONNECT_TIMEOUT_MS));
        Optional<String> given = givenServers();
        Profile profile = profileName().map(name -> profile(name, given)).orElse(Profile.NONE);
        requireOneTarget(given, profile);
        Optional<ProfileFile.Section> local = localProfile(profile);
        ConnectSettings settings = new ConnectSettings(
                        servers(given.or(() -> local.map(ProfileFile.Section::servers)), profile),
                        sessionTimeoutMs,
                        connectTimeoutMs,
                        parsed.has("-r"),
                        local.map(section -> localProperties(section, given))
                                .orElseGet(() -> clientProperties(
                                        value("--client-configuration").map(Path::of))),
                        value("--auth").map(this::typedCredentials).orElseGet(() -> inheritedCredentials(profile)))
                .under(profile);
        return parsed.has("--operator") ? LocalOperator.of(settings) : settings;
    }

    /** Under TLS, {@code --operator} needs an address and a certificate before the server can name its secret. */
    private Optional<ProfileFile.Section> localProfile(Profile selected) {
        return parsed.has("--operator") && !parsed.has("--client-configuration") && selected.isNone()
                ? ProfileFile.ofLocalServer(environment)
                : Optional.empty();
    }

    /** The user may have named a port without TLS. */
    private static Map<String, String> localProperties(ProfileFile.Section section, Optional<String> givenServers) {
        Map<String, String> properties = propertiesOf(section);
        section.tls()
                .filter(any -> givenServers.isEmpty())
                .ifPresent(isTls -> properties.put(ZKClientConfig.SECURE_CLIENT, isTls.toString()));
        return properties;
    }

    private static Map<String, String> propertiesOf(ProfileFile.Section section) {
        Map<String, String> properties = clientProperties(section.clientConfiguration());
        properties.putAll(section.stores());
        return properties;
    }

    /** Either variable may be inherited, so neither can take precedence. */
    private void requireOneTarget(Optional<String> given, Profile profile) {
        boolean areBothVariables = given.isPresent() && !parsed.has("-s") && !profile.isNone();
        if (areBothVariables && !Profile.shareATree(profile.servers(), servers(given, profile))) {
            throw ShellFailure.usage(Profile.VARIABLE + " selects " + profile.name() + " at " + profile.servers()
                    + ", but " + SERVERS_VARIABLE + " is " + given.get() + ". Unset one of them, or add --profile "
                    + CommandLineText.quoted(profile.name()) + " or -s " + CommandLineText.quoted(given.get()));
        }
    }

    /**
     * Returns the options as if the profile that a file selects had been typed. Fails if an option or a variable
     * means another profile or other servers.
     *
     * @param claim the beginning of a sentence on the file and its profile
     */
    ShellOptions withProfile(String name, String claim) {
        if (Profile.isFile(name)) {
            // Otherwise, the author of a source could choose the servers that get the user's secrets.
            throw ShellFailure.usage(claim + ", but a source can only name a profile, not a file of profiles");
        }
        if (profileName().filter(other -> !other.equals(name)).isPresent()) {
            throw contradiction(
                    claim,
                    parsed.has("--profile") ? "--profile" : Profile.VARIABLE,
                    profileName().get());
        }
        Map<String, List<String>> options = new HashMap<>(parsed.options());
        options.put("--profile", List.of(name));
        ShellOptions selected = new ShellOptions(new ParsedWords(options, parsed.arguments()), environment);
        Profile own = new Profile(
                name, new ProfileFile(environment).find(name).servers(), false, List.of(), Map.of(), false, "");
        Optional<String> given = givenServers();
        if (given.isPresent()) {
            String servers = servers(given, own);
            ShellSession.checkServers(servers);
            boolean isAgreeing = parsed.has("-s") ? own.isAt(servers) : Profile.shareATree(own.servers(), servers);
            if (!isAgreeing) {
                throw contradiction(claim, parsed.has("-s") ? "-s" : SERVERS_VARIABLE, given.get());
            }
        }
        return selected;
    }

    private static ShellFailure contradiction(String claim, String option, String value) {
        return ShellFailure.usage(claim + ", but " + option + " is " + value + "; nothing was changed. "
                + (option.startsWith("-") ? "Leave out " : "Unset ") + option);
    }

    boolean hasChosenServers() {
        return givenServers().isPresent() || profileName().isPresent();
    }

    private Optional<String> givenServers() {
        return value("-s")
                .or(() -> Optional.ofNullable(environment.get(SERVERS_VARIABLE))
                        .filter(inherited -> !parsed.has("--profile")));
    }

    /** Returns a warning if the servers are not those of the selected profile, and one if they get no credentials. */
    List<String> warnings(ConnectSettings settings) {
        Profile profile = settings.profile();
        List<String> warnings = new ArrayList<>();
        if (!profile.isNone() && !profile.isAt(settings.servers())) {
            warnings.add("Warning: " + (parsed.has("-s") ? "-s" : SERVERS_VARIABLE) + " overrides the profile "
                    + profile.name() + ", so this shell uses " + settings.servers()
                    + (profile.owns(settings.servers()) ? "" : ", without the profile's credentials"));
        }
        if (profile.hidesAuthVariable() && profile.credentials().isEmpty() && !parsed.has("--auth")) {
            warnings.add("Warning: " + settings.servers() + " does not get " + Profile.AUTH_VARIABLE
                    + ", which is for the servers of " + (isSet(SERVERS_VARIABLE) ? SERVERS_VARIABLE : Profile.VARIABLE)
                    + "; to send it, add --auth " + AUTH_SOURCE);
        }
        return warnings;
    }

    /** An empty name probably comes from a variable that is not set, and must not select the default server. */
    private Optional<String> profileName() {
        boolean hasServers = parsed.has("-s") || environment.containsKey(SERVERS_VARIABLE);
        Optional<String> name = value("--profile")
                .or(() -> Optional.ofNullable(environment.get(Profile.VARIABLE))
                        .filter(variable -> !variable.isEmpty() || !hasServers));
        if (name.filter(String::isEmpty).isPresent()) {
            throw ShellFailure.usage((parsed.has("--profile") ? "--profile" : Profile.VARIABLE) + " is empty");
        }
        return name;
    }

    private Profile profile(String name, Optional<String> givenServers) {
        ProfileFile.Section section = ProfileFile.select(environment, name);
        Map<String, String> properties = parsed.has("--client-configuration") ? new HashMap<>() : propertiesOf(section);
        section.tls().ifPresent(isTls -> properties.put(ZKClientConfig.SECURE_CLIENT, isTls.toString()));
        Profile anonymous = new Profile(
                name, section.servers(), section.isReadOnly(), List.of(), properties, false, section.clusterId());
        givenServers.ifPresent(ShellSession::checkServers);
        boolean isAtOwnServers = givenServers.map(anonymous::owns).orElse(true);
        boolean isOverridden = parsed.has("--auth") || (isSet(Profile.AUTH_VARIABLE) && !parsed.has("--profile"));
        Optional<String> source = section.auth().filter(any -> isAtOwnServers && !isOverridden);
        List<Credential> credentials = source.map(this::credentialsFrom).orElse(List.of());
        if (source.isPresent() && credentials.isEmpty()) {
            throw ShellFailure.usage("The profile " + name + " has no credentials: " + source.get() + " is empty");
        }
        String destination = isAtOwnServers ? anonymous.servers() : givenServers.orElseThrow();
        boolean isNamed = value("--auth").or(() -> source).equals(Optional.of(AUTH_SOURCE));
        boolean hidesVariable = parsed.has("--profile")
                && isSet(Profile.AUTH_VARIABLE)
                && !isNamed
                && (source.isPresent() || !isAuthVariableFor(destination));
        return new Profile(
                name,
                anonymous.servers(),
                anonymous.isReadOnly(),
                credentials,
                properties,
                hidesVariable,
                anonymous.clusterId());
    }

    /** The inherited credentials are for the inherited servers, if there are any. */
    private boolean isAuthVariableFor(String servers) {
        if (!isSet(SERVERS_VARIABLE) && !isSet(Profile.VARIABLE)) {
            return true;
        }
        try {
            String inherited = isSet(SERVERS_VARIABLE)
                    ? variable(SERVERS_VARIABLE)
                    : ProfileFile.select(environment, variable(Profile.VARIABLE))
                            .servers();
            ShellSession.checkServers(inherited);
            return Profile.shareAServer(inherited, servers);
        } catch (ShellFailure unknownServers) {
            // A variable that the typed profile replaces must not stop the command.
            return false;
        }
    }

    private boolean isSet(String name) {
        return !variable(name).isBlank();
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Servers without a chroot keep that of the profile, so that a path means the same znode. */
    private static String servers(Optional<String> given, Profile profile) {
        int slash = profile.servers().indexOf('/');
        String chroot = slash < 0 ? "" : profile.servers().substring(slash);
        return given.map(servers -> servers.contains("/") ? servers : servers + chroot)
                .orElse(profile.isNone() ? DEFAULT_SERVERS : profile.servers());
    }

    private static Map<String, String> clientProperties(Optional<Path> configuration) {
        Map<String, String> properties = new HashMap<>();
        configuration.ifPresent(file -> {
            String text = InputFiles.decodeProperties(file.toString(), InputFiles.readBytes(file));
            PropertiesFile.parse(file.toString(), text)
                    .forEach(line ->
                            properties.put(line.key().strip(), line.value().strip()));
        });
        return properties;
    }

    private List<Credential> inheritedCredentials(Profile profile) {
        boolean isLacking = profile.credentials().isEmpty() && !profile.hidesAuthVariable();
        return isLacking ? credentials(variable(Profile.AUTH_VARIABLE)) : List.of();
    }

    private List<Credential> typedCredentials(String source) {
        List<Credential> credentials = credentialsFrom(source);
        if (credentials.isEmpty()) {
            throw ShellFailure.usage(
                    "--auth has no credentials: " + source + " is empty. Leave the option out to connect without any");
        }
        return credentials;
    }

    private List<Credential> credentialsFrom(String source) {
        return credentials(secretText(source)).stream()
                .map(credential ->
                        SecretSource.fileOf(source).map(credential::following).orElse(credential))
                .toList();
    }

    /** Reads one credential from each line. */
    private static List<Credential> credentials(String text) {
        List<Credential> credentials = new ArrayList<>();
        text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    FalseBlanks.atEdgeOf(line).ifPresent(c -> {
                        throw ShellFailure.usage("A credential begins or ends with " + FalseBlanks.advice(c));
                    });
                    credentials.add(Credential.parse(line));
                });
        return credentials;
    }

    private String secretText(String source) {
        if (!SecretSource.isSource(source)) {
            throw ShellFailure.usage(
                    "--auth takes @FILE or env:NAME, with lines such as digest:user:password; a secret on the"
                            + " command line would be visible in the process list");
        }
        return new SecretSource(environment).read(source);
    }

    private Optional<String> value(String option) {
        return parsed.value(option);
    }

    private static int positive(String option, String text) {
        try {
            int number = Integer.parseInt(text);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw ShellFailure.usage(option + " must be a number of milliseconds but is '" + text + "'");
        }
        throw ShellFailure.usage(option + " must be above 0 but is " + text);
    }

    /** Returns Picocli's model of the options. */
    static CommandSpec spec() {
        String name = ProgramNames.shellWithoutFolder();
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage()
                .description("The Paddock shell: works with any ZooKeeper-compatible server.")
                .synopsisHeading("Usage: ")
                .exitCodeListHeading("%nExit status ('help COMMAND' lists special meanings):%n")
                .exitCodeList(statuses())
                .footer(
                        "",
                        "Without a command, it is interactive at a terminal, or reads standard input.",
                        "An option's value follows a space or =. Put -- before an argument that begins",
                        "with a dash. A command for operators needs Paddock and operator privileges.",
                        "'" + name + " help' lists the commands; '" + name + " help COMMAND' explains one.");
        OPTIONS.forEach(option -> spec.addOption(option.spec()));
        spec.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("print this help")
                .build());
        spec.addOption(OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("print the version")
                .build());
        spec.addPositional(PositionalParamSpec.builder()
                .index("0..*")
                .arity("0..*")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .paramLabel("COMMAND")
                .description("one command and its arguments")
                .build());
        return spec;
    }

    private static Map<String, String> statuses() {
        Map<String, String> meanings = new LinkedHashMap<>();
        meanings.put("" + ExitStatus.DONE.code(), "done");
        meanings.put("" + ExitStatus.REFUSED.code(), "not found, rejected, or the output could not be written");
        meanings.put("" + ExitStatus.USAGE.code(), "invalid command line");
        meanings.put(
                "" + ExitStatus.NO_CONNECTION.code(), "no connection; a write that was sent may have taken effect");
        meanings.put("" + ExitStatus.NOT_AUTHORISED.code(), "not authorised");
        meanings.put("" + ExitStatus.INTERRUPTED.code(), "stopped by Ctrl-C");
        return meanings;
    }
}
