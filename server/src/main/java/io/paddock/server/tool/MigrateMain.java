package io.paddock.server.tool;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.ensemble.MembershipFactory;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.migration.command.BackupAdvice;
import io.paddock.server.migration.command.MigrateArguments;
import io.paddock.server.migration.command.MigrationCheck;
import io.paddock.server.migration.command.MigrationSteps;
import io.paddock.server.process.Printable;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The program behind {@code migrate.sh}, with the same arguments.
 *
 * <p>Exit status: 0 when it is done, 1 when it could not be or something prevents the move, 2 when arguments or settings are
 * wrong.
 */
public final class MigrateMain {

    private static final ToolRunner RUNNER = new ToolRunner("The migration cannot continue: ");

    private MigrateMain() {}

    /** Runs it. */
    public static void main(String[] arguments) {
        RUNNER.run(() -> {
            try {
                if (!run(MigrateArguments.parse(List.of(arguments)))) {
                    System.exit(ToolRunner.EXIT_FAILED);
                }
            } catch (MigrationSteps.Failure failed) {
                System.err.println(Printable.of(failed.getMessage()));
                System.exit(ToolRunner.EXIT_FAILED);
            }
        });
    }

    private static boolean run(MigrateArguments arguments) throws ConfigException, IOException, InterruptedException {
        ParsedConfig parsed = load(arguments);
        MigrationSteps steps =
                new MigrationSteps(arguments, parsed.config(), () -> checkAgain(arguments), System.out::println);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> withdraw(steps), "shutdown"));
        switch (arguments.step()) {
            case CHECK -> {
                boolean isPossible = check(parsed, MigrationCheck.Level.OK);
                if (isPossible) {
                    System.out.println(BackupAdvice.of(parsed.config()));
                }
                System.out.println(
                        isPossible
                                ? "Nothing prevents the move on this machine."
                                : "The move is not possible on this machine.");
                return isPossible;
            }
            case PREPARE -> steps.prepare();
            case SWITCH -> steps.switchOver();
            case BACK -> steps.goBack(RUNNER::halt);
            case FINALIZE -> steps.finish();
        }
        return true;
    }

    private static ParsedConfig load(MigrateArguments arguments) throws ConfigException {
        return ConfigLoader.load(new String[] {arguments.configFile()}, System.getProperties());
    }

    private static boolean checkAgain(MigrateArguments arguments) throws IOException {
        try {
            return check(load(arguments), MigrationCheck.Level.CHANGES);
        } catch (ConfigException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }

    private static void withdraw(MigrationSteps steps) {
        try {
            steps.withdraw().ifPresent(advice -> {
                System.err.println("Interrupted. " + advice);
                Runtime.getRuntime().halt(ToolRunner.EXIT_FAILED);
            });
        } catch (IOException failed) {
            RUNNER.halt("cannot withdraw the switch", failed);
        }
    }

    /** Prints the findings from this level on. Returns whether the move is possible. */
    private static boolean check(ParsedConfig parsed, MigrationCheck.Level printed) throws IOException {
        List<MigrationCheck.Finding> findings = findings(parsed);
        findings.stream()
                .filter(finding -> finding.level().compareTo(printed) >= 0)
                .forEach(finding -> System.out.printf(
                        Locale.ROOT, "%-9s %s%n", finding.level().name().toLowerCase(Locale.ROOT), finding.text()));
        return findings.stream().noneMatch(finding -> finding.level() == MigrationCheck.Level.PREVENTS);
    }

    /** Reads keys and logins as the server will, because it does so only after ZooKeeper has stopped. */
    private static List<MigrationCheck.Finding> findings(ParsedConfig parsed) throws IOException {
        ServerConfig config = parsed.config();
        Set<String> schemes;
        try {
            KeyFiles keys = new KeyFiles();
            for (TlsSettings tls : List.of(
                    config.clientPort().tls(),
                    config.admin().server().tls(),
                    config.admin().metrics().tls())) {
                if (!tls.isNone()) {
                    keys.load(tls);
                }
            }
            MembershipFactory.raft(
                    config, OptionalInt.empty(), DataDirectory.of(config).log(), keys);
            checkOwnName(config, keys);
            if (!config.ensemble().isStandalone() && config.peerTls().connectsWithTls()) {
                keys.load(config.peerTls().tls()).get().requireMutualTrust();
            }
            schemes =
                    AccessPolicyFactory.aclSchemes(config, AccessPolicyFactory.policy(config, new ServerStatistics()));
        } catch (IOException unusable) {
            return List.of(new MigrationCheck.Finding(MigrationCheck.Level.PREVENTS, SystemErrors.explain(unusable)));
        }
        return new MigrationCheck(config).run(parsed.notices(), schemes);
    }

    /** ZooKeeper also accepts a certificate for the name that a reverse lookup returns. */
    private static void checkOwnName(ServerConfig config, KeyFiles keys) throws IOException {
        Optional<HostPort> own = config.ensemble().self().map(EnsembleMember::peerAddress);
        if (config.ensemble().isStandalone()
                || config.peerTls().isNone()
                || own.orElseThrow().isAnyHost()) {
            return;
        }
        String host = own.orElseThrow().host();
        Optional<String> mismatch = keys.load(config.peerTls().tls()).get().mismatchWith(host);
        if (mismatch.isPresent()) {
            throw new IOException("the other servers would refuse this server's certificate for " + host + " ("
                    + mismatch.get() + "), because Paddock makes no reverse lookup: use a name of the certificate"
                    + " in the server.N lines, or issue one for " + host);
        }
    }
}
