package io.paddock.cluster.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The commands of the shell that copy subtrees. The name of a tool begins with its command. */
final class ShellRows {
    /** A new command belongs here or in a row. {@code snapshot save} is a part of the rows of {@code export --from}. */
    static final List<String> OTHER_COMMANDS = List.of(
            ("4lw access addauth addWatch cd close completion config connect create delete deleteall delquota diff du"
                            + " edit elect exit expire-session find get getAcl getAllChildrenNumber getEphemerals grep health"
                            + " help history listquota lock log ls ls2 move-leader plan printwatches purge put pwd quit reconfig redo"
                            + " removewatches rm rmr set setAcl setquota snapshot stat status sync top tree txn upgrade version"
                            + " wait-for watch whoami acl limit locks sessions tenant")
                    .split(" ", -1));

    private final EmbeddedShell user;

    /** Only the super user can delete the children of read-only znodes. */
    private final EmbeddedShell root;

    private final Path directory;

    ShellRows(String servers, String superLogin, Path directory) {
        this.user = new EmbeddedShell(servers, AwkwardTrees.LOGIN);
        this.root = new EmbeddedShell(servers, superLogin);
        this.directory = directory;
    }

    CopyRows rows() {
        List<CopyRows.Exporter> exporters = new ArrayList<>();
        List<CopyRows.Importer> importers = new ArrayList<>();
        for (String format : List.of("yaml", "json", "properties", "directory")) {
            exporters.add(new CopyRows.Exporter(
                    "export", format, (from, file) -> user.run("export", from, file.toString(), "--format", format)));
            exporters.add(new CopyRows.Exporter("export --from", format, (from, file) -> {
                root.run("snapshot", "save", file + ".snapshot");
                user.run("export", "--from", file + ".snapshot", from, file.toString(), "--format", format);
            }));
            importers.add(new CopyRows.Importer("apply", format, this::apply));
        }
        exporters.add(new CopyRows.Exporter(
                "export --at", "properties", (from, file) -> root.run("export", from, file.toString(), "--at", "0s")));
        return new CopyRows(
                List.of(
                        new CopyRows.Copier("cp", (from, to) -> user.run("cp", "-r", from, to)),
                        new CopyRows.Copier("mv", this::move),
                        new CopyRows.Copier(
                                "mirror", (from, to) -> user.run("mirror", from, to, "--yes", "--no-backup")),
                        new CopyRows.Copier("restore", (from, to) -> restore(to, "--at", copyAndDelete(from, to))),
                        new CopyRows.Copier("restore --from", this::restoreBackup),
                        new CopyRows.Copier("rollback", this::rollBack)),
                exporters,
                importers);
    }

    /** Applies a file, after which a plan must find nothing to do. */
    void apply(Path file, String to) {
        user.run("-c", "apply %1$s --root %2$s --yes --no-backup; plan %1$s --root %2$s".formatted(file, to));
    }

    /** Returns a zxid at which the copy existed. */
    String copyAndDelete(String from, String to) {
        return root.run("-c", "cp -r %1$s %2$s; set -s / ''; rm -r %2$s".formatted(from, to))
                .replaceFirst("(?s).*mZxid = (\\w+).*", "$1");
    }

    private void restoreBackup(String from, String to) {
        Path file = directory.resolve("restored.snapshot");
        root.run("-c", "cp -r %1$s %2$s; snapshot save %3$s; rm -r %2$s".formatted(from, to, file));
        restore(to, "--from", file.toString());
    }

    private void restore(String path, String option, String state) {
        user.run("restore", path, option, state, "--yes", "--no-backup");
    }

    private void move(String from, String to) {
        root.run("-c", "cp -r %1$s %2$s-first; mv %2$s-first %2$s".formatted(from, to));
    }

    private void rollBack(String from, String to) throws IOException {
        Path empty = Files.writeString(Files.createTempFile(directory, "empty", ".yaml"), "{}");
        String backup = empty + ".json";
        root.run("mirror", from, to, "--yes", "--no-backup");
        root.run("apply", empty.toString(), "--root", to, "--prune", "--adopt", "--yes", "--backup", backup);
        assertThat(root.run("ls", to)).isEqualTo("[.provisioned]\n");
        root.run("rollback", backup, "--yes", "--no-backup");
    }
}
