package io.paddock.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.assertj.core.api.SoftAssertions;

/**
 * Draws a pipeline that works, and then one deviation from its routine. The user never means a slip, so it must fail
 * and change nothing. What the user means must succeed. No output may have protected data or a password hash.
 */
final class RoutineSlips {
    static final String LOGIN = "ci:pw";
    private static final String SECRET = "hunter2";
    private static final String PROTECTED = "salary";

    private final long seed;
    private final Random random;
    private final Path directory;
    private final String servers;
    private final ZooKeeper client;
    private final SoftAssertions softly = new SoftAssertions();

    private enum Deviation {
        OTHER_DIRECTORY,
        OTHER_PIPE,
        WRONG_OVERLAY,
        FORGOTTEN_OVERLAY,
        EMPTIED_OVERLAY,
        FORGOTTEN_ROOT,
        OPEN_SECRET,
        PRINTED_FORMS,
        PRUNED_EXPORT,
        DEFAULT_ROLLBACK_FILE,
        DECLARED_RECORD
    }

    /** @param client has {@link #LOGIN} */
    RoutineSlips(long seed, Path directory, String servers, ZooKeeper client) {
        this.seed = seed;
        this.random = new Random(seed);
        this.directory = directory;
        this.servers = servers;
        this.client = client;
    }

    /** Draws each deviation so many times, and reports all faults together. */
    void run(int rounds) throws Exception {
        for (int round = 0; round < rounds; round++) {
            for (Deviation deviation : Deviation.values()) {
                check(deviation, deviation + "-" + round);
            }
        }
        softly.assertAll();
    }

    private void check(Deviation deviation, String name) throws Exception {
        String root = "/" + name;
        String text = "pay: {$data: " + PROTECTED + "1, $acl: 'auth::cdrwa'}\n" + name + "-key: 1\nhost: common\n";
        String source = file(name + "/job1/eu-west-1/config.yaml", text);
        String overlay = " --overlay " + file(name + "/job1/eu-west-1/prod.yaml", "host: prod\npool: 9");
        boolean isNamed = deviation != Deviation.OTHER_DIRECTORY && random.nextBoolean();
        String options = (isNamed ? " --source shop" : "") + " --yes" + pick("", " --prune");
        String target = " --root " + root + options;
        String backup = directory.resolve(name + ".json").toString();
        meant(0, "apply " + source + overlay + target + " --backup " + backup);
        target += " --no-backup";
        switch (deviation) {
            case OTHER_DIRECTORY -> {
                String other = name + pick("/job1/eu-west-2", "/job2/eu-west-2", "/job2/eu-west-1", "/job1/blue");
                slip("apply " + file(other + "/config.yaml", text) + " --overlay "
                        + file(other + "/prod.yaml", "host: other") + target);
            }
            case OTHER_PIPE -> {
                String piped = "apply - --root " + root + "-piped --yes --no-backup";
                expect(0, "host: one", piped);
                expect(-1, "host: other", piped);
            }
            case WRONG_OVERLAY -> {
                String wrong = file(name + "/job1/eu-west-1/staging.yaml", pick("host: staging", "debug: on"));
                slip("apply " + source + pick("", overlay) + " --overlay " + wrong + target);
            }
            case FORGOTTEN_OVERLAY -> slip("apply " + source + target);
            case EMPTIED_OVERLAY -> {
                file(name + "/job1/eu-west-1/prod.yaml", pick("# production", "---"));
                slip("apply " + source + overlay + target);
            }
            case FORGOTTEN_ROOT -> {
                PlainTree.create(client, root + "-key", "theirs");
                file(name + "/job1/eu-west-1/config.yaml", name + "-key: " + pick("1", "{below: 1}"));
                slip("apply " + source + options.replace(" --prune", "") + " --no-backup" + pick("", " --adopt"));
            }
            case OPEN_SECRET -> {
                String above = pick("", "$exact: true\n", "$subtreeAcl: 'world:anyone:r,auth::cdrwa'\n");
                file(name + "/job1/eu-west-1/config.yaml", above + text + "password: {$secret: 'env:PW'}");
                slip("apply " + source + overlay + target);
                file(
                        name + "/job1/eu-west-1/config.yaml",
                        above + text + "password: {$secret: 'env:PW', $acl: 'world:anyone:r'}");
                meant(0, "apply " + source + overlay + target);
            }
            case PRINTED_FORMS -> {
                file(name + "/job1/eu-west-1/config.yaml", text.replace(PROTECTED + "1", PROTECTED + "2"));
                String form = pick("", "--output json ");
                meant(2, form + "apply " + source + overlay + target + " --dry-run");
                meant(2, form + "diff " + root + " @" + source);
                meant(2, form + "mirror " + root + " " + root + "-copy --dry-run");
                meant(2, form + "rollback " + backup + " --dry-run");
                meant(2, "plan " + source + overlay + " --root " + root + "-new --markdown");
            }
            case PRUNED_EXPORT -> {
                String export = directory.resolve(name + ".yaml").toString();
                String apply = "apply " + export + " --root " + root + "-old --source old --prune --yes --no-backup";
                PlainTree.create(client, root + "-old", "");
                PlainTree.create(client, root + "-old/key", "1");
                meant(0, "export " + root + "-old " + export);
                meant(0, apply);
                file(name + ".yaml", "other: 1");
                meant(0, apply);
            }
            case DEFAULT_ROLLBACK_FILE -> {
                file(name + "/job1/eu-west-1/config.yaml", text + "new: 1");
                String place = ".local/state/paddock/rollback";
                // Any of these may be the only way back for another subtree or ensemble.
                List<Path> earlier = new ArrayList<>();
                for (int i = 0; i < 150; i++) {
                    earlier.add(Path.of(file(place + "/paddock-backup-20200101-000000-000-" + i + ".json", "{}")));
                }
                String printed = meant(0, "apply " + source + overlay + target.replace(" --no-backup", ""));
                softly.assertThat(printed).contains("saved in " + directory.resolve(place));
                softly.assertThat(earlier).allMatch(Files::exists);
            }
            case DECLARED_RECORD -> {
                String declaration = "$source: {name: a, root: " + root + "-routes, record: " + root + "-record}\n";
                meant(0, "apply " + file(name + "/routes.yaml", declaration + "rule: 1") + " --yes --no-backup");
                softly.assertThat(PlainTree.read(client).keySet())
                        .contains(root + "-record")
                        .doesNotContain(root + "-routes/.provisioned");
            }
        }
    }

    private void slip(String command) throws Exception {
        expect(-1, "", command);
    }

    private String meant(int status, String command) throws Exception {
        return expect(status, "", command);
    }

    /** @param status -1 for any but 0 */
    private String expect(int status, String input, String command) throws Exception {
        NavigableMap<String, String> before = PlainTree.read(client);
        ShellUnderTest shell = new ShellUnderTest(
                Map.of("PADDOCK_AUTH", "digest:" + LOGIN, "PW", SECRET, "HOME", directory.toString()));
        List<String> words = new ArrayList<>(List.of("-s", servers));
        words.addAll(Stream.of(command.split(" ", -1)).toList());

        int code = shell.runWithInput(input, words.toArray(String[]::new)).code();

        String printed = shell.transcript().text();
        String story = "seed " + seed + ": " + command + "\n" + printed;
        softly.assertThat(status < 0 ? code != 0 : code == status).as(story).isTrue();
        softly.assertThat(code == 0 || PlainTree.read(client).equals(before))
                .as(story)
                .isTrue();
        softly.assertThat(printed)
                .as(story)
                .doesNotContain(SECRET, PROTECTED, DigestAuthenticationProvider.generateDigest(LOGIN));
        return printed;
    }

    private String file(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
