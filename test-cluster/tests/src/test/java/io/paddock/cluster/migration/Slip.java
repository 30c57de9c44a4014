package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.Adler32;

/** A mistake on the last machine, before one step of the migration. */
enum Slip {
    LOSE_ACL("prepare", false),
    DELETE_OPEN_LOG("prepare", false),
    CORRUPT_LENGTH("prepare", false),
    DELETE_OLD_FILES("prepare", true),
    GO_BACK_EARLY("prepare", false),
    CUT_SNAPSHOT("prepare", false),
    MOVE_LOG_DIRECTORY("switch", false),
    NAME_UNUSED_LOG_DIRECTORY("switch", false),
    DELETE_LOG_AFTER_PREPARE("switch", false),
    CHANGE_OPTIONS("switch", false),
    UNDO_PREPARE("switch", false),
    OPEN_ACL_ON_ONE("switch", true),
    REPEAT_SWITCH("back", false),
    GIVE_TO_OTHER_USER("back", false),
    WRITE_LARGE_ZNODE("back", false),
    GO_BACK_ALONE("back", true),
    SWITCH_UNLISTED_OBSERVER("back", true),
    LIST_ABSENT_SERVER("back", true);

    private static final String END_OF_TREE = "\0\0\0\1/";
    private static final String SECRET_SCHEME = "\0\0\0\2ip";

    private final String step;
    private final boolean needsEnsemble;

    Slip(String step, boolean needsEnsemble) {
        this.step = step;
        this.needsEnsemble = needsEnsemble;
    }

    boolean precedes(String next) {
        return step.equals(next);
    }

    boolean needsEnsemble() {
        return needsEnsemble;
    }

    void make(Operator operator, Site site, Machine machine) throws Exception {
        switch (this) {
            // The last byte of the ACL's number, before its length and permissions.
            case LOSE_ACL -> editSnapshot(site, machine, text -> text.setCharAt(text.indexOf(SECRET_SCHEME) - 9, 'x'));
            case DELETE_OPEN_LOG, DELETE_LOG_AFTER_PREPARE -> {
                operator.write(3);
                hide(operator, newest(machine, "log."));
            }
            case CORRUPT_LENGTH -> {
                operator.write(3);
                Path log = newest(machine, "log.");
                setFirstLength(log, 0x7f);
                operator.onRejection(() -> setFirstLength(log, 0));
            }
            case DELETE_OLD_FILES -> deleteOldFiles(operator, site, machine);
            case GO_BACK_EARLY, UNDO_PREPARE -> operator.succeed(machine, "back");
            case CUT_SNAPSHOT -> {
                Path snapshot = newest(machine, "snapshot.");
                Files.write(snapshot, Arrays.copyOf(Files.readAllBytes(snapshot), 500));
            }
            case MOVE_LOG_DIRECTORY -> moveLogDirectory(operator, site, machine);
            case NAME_UNUSED_LOG_DIRECTORY -> {
                addLine(operator, machine, "dataLogDir=" + copyLogs(machine));
                operator.write(3);
            }
            case CHANGE_OPTIONS -> {
                Files.writeString(
                        machine.paddock().config().resolveSibling("java.env"), "JVMFLAGS=-Dzookeeper.maxCnxns=900\n");
                assertThat(operator.succeed(machine, "prepare")).contains("other options");
            }
            case OPEN_ACL_ON_ONE -> {
                operator.killPaddock(machine);
                editSnapshot(site, machine, text -> text.setCharAt(text.indexOf(Operator.OTHER_ADDRESS) + 8, '1'));
            }
            case REPEAT_SWITCH -> operator.succeed(machine, "switch");
            case GIVE_TO_OTHER_USER -> giveAway(machine);
            case WRITE_LARGE_ZNODE -> operator.writeLarge();
            case GO_BACK_ALONE -> {
                operator.succeed(machine, "back");
                operator.write(3);
                operator.succeed(machine, "switch");
                operator.assertSameTree(machine);
            }
            case SWITCH_UNLISTED_OBSERVER -> switchUnlisted(operator, site);
            case LIST_ABSENT_SERVER ->
                addLine(operator, machine, "server.9=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next());
        }
    }

    private static List<Path> files(Machine machine, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(machine.paddock().dataFolder().resolve("version-2"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted(Comparator.comparingLong(
                            file -> Long.parseLong(file.getFileName().toString().substring(prefix.length()), 16)))
                    .toList();
        }
    }

    private static Path newest(Machine machine, String prefix) throws IOException {
        List<Path> files = files(machine, prefix);
        return files.get(files.size() - 1);
    }

    private static void hide(Operator operator, Path file) throws IOException {
        Path hidden = Files.move(file, file.getParent().resolveSibling("deleted-" + file.getFileName()));
        operator.onRejection(() -> Files.move(hidden, file));
    }

    private static void setFirstLength(Path log, int highestByte) throws IOException {
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {(byte) highestByte}), 24);
        }
    }

    private static void addLine(Operator operator, Machine machine, String line) throws IOException {
        Path config = machine.paddock().config();
        String before = Files.readString(config);
        Files.writeString(config, before + line + "\n");
        operator.onRejection(() -> Files.writeString(config, before));
    }

    /** Leaves the first snapshot, and a log that begins with an epoch. */
    private static void deleteOldFiles(Operator operator, Site site, Machine machine) throws Exception {
        List<Machine> restarted = Stream.of(machine, site.leader()).distinct().toList();
        for (Machine one : restarted) {
            one.zooKeeper().kill9();
        }
        List<Path> logs = files(machine, "log.");
        // A ZooKeeper that joins as an election ends can leave another one leading alone until initLimit.
        site.startZooKeepers(restarted.subList(1, restarted.size()));
        site.leader();
        site.startZooKeepers(List.of(machine));
        operator.write(3);
        for (Path file : Stream.concat(
                        logs.stream(), files(machine, "snapshot.").stream().skip(1))
                .toList()) {
            hide(operator, file);
        }
    }

    private static Path copyLogs(Machine machine) throws IOException {
        Path logs = Files.createDirectories(machine.paddock().config().resolveSibling("moved/version-2"));
        for (Path log : files(machine, "log.")) {
            Files.copy(log, logs.resolve(log.getFileName()));
        }
        return logs.getParent();
    }

    private static void moveLogDirectory(Operator operator, Site site, Machine machine) throws Exception {
        machine.zooKeeper().kill9();
        Files.writeString(
                machine.paddock().config(), "dataLogDir=" + copyLogs(machine) + "\n", StandardOpenOption.APPEND);
        for (Path log : files(machine, "log.")) {
            Files.delete(log);
        }
        site.startZooKeepers(List.of(machine));
        operator.write(3);
    }

    /** Restarts ZooKeeper with a changed snapshot whose checksum is right. */
    private static void editSnapshot(Site site, Machine machine, Consumer<StringBuilder> edit) throws Exception {
        machine.zooKeeper().kill9();
        for (Path file : files(machine, "snapshot.")) {
            StringBuilder text = new StringBuilder(Files.readString(file, StandardCharsets.ISO_8859_1));
            if (text.indexOf(SECRET_SCHEME) > 0 && text.indexOf(END_OF_TREE + "\0\0\0\0") > 0) {
                text.setLength(text.indexOf(END_OF_TREE + "\0\0\0\0") + END_OF_TREE.length());
                edit.accept(text);
                byte[] tree = text.toString().getBytes(StandardCharsets.ISO_8859_1);
                Adler32 checksum = new Adler32();
                checksum.update(tree);
                Files.write(
                        file,
                        ByteBuffer.allocate(tree.length + 13)
                                .put(tree)
                                .putLong(checksum.getValue())
                                .putInt(1)
                                .put((byte) '/')
                                .array());
            }
        }
        site.startZooKeepers(List.of(machine));
    }

    /** Only root can make this mistake. */
    private static void giveAway(Machine machine) throws Exception {
        if (System.getProperty("user.name").equals("root")) {
            Path files = machine.paddock().dataFolder().resolve("zookeeper-retired");
            assertThat(ChildCommand.run(List.of("chown", "-R", "nobody", files.toString()))
                            .status())
                    .isZero();
        }
    }

    /** The observer is behind its fence already, so that no check has prevented its switch. */
    private static void switchUnlisted(Operator operator, Site site) throws Exception {
        Machine observer = site.unlistedObserver();
        Path files = Files.createDirectories(observer.paddock().dataFolder().resolve("version-2"));
        Files.createDirectory(files.resolveSibling("takeover"));
        Path first = site.machines().get(0).paddock().dataFolder();
        try (Stream<Path> retired = Files.list(first.resolve("zookeeper-retired/1"))) {
            for (Path file : retired.filter(Files::isRegularFile).toList()) {
                Files.copy(file, files.resolve(file.getFileName().toString().replace("old-", "")));
            }
        }
        try {
            ChildCommand.Result result = operator.run(observer, "switch");
            assertThat(result.status()).as(result.output()).isOne();
        } finally {
            operator.killPaddock(observer);
        }
    }
}
