package io.paddock.shell.command.znode;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.StatText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Edits the data of a znode in the user's editor. */
public final class EditCommand implements ShellCommand {
    private static final String BYTE_ORDER_MARK = "\ufeff";

    @Override
    public Syntax syntax() {
        return Syntax.named("edit", "Edits the data of a znode in $VISUAL or $EDITOR.")
                .argument(Syntax.PATH, "the znode")
                .example("edit /app/config", "refused if somebody else changes it meanwhile");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        call.session().writes().requireWritable();
        Stat stat = new Stat();
        Content before = Content.ofNullable(call.zooKeeper().getData(path, false, stat));
        if (!before.isNull() && before.text().isEmpty()) {
            throw ShellFailure.refused("The data of " + path
                    + " is not text. Save it with 'get --raw', and store the changed file with 'set PATH @FILE'");
        }
        String old = before.text().orElse("");
        // Only its owner can read the file, because the data may be secret.
        Path file = file(path, old);
        edit(call, file);
        String changed = withoutAddedLineEnd(old, read(file, old));
        if (changed.equals(old)) {
            delete(file);
            call.output().remark("Not changed");
            return;
        }
        Stat after;
        try {
            if (changed.isEmpty()) {
                Slips.askOrFail(
                        call,
                        "The file is empty",
                        "Erase the data of " + path + "?",
                        "nothing was changed. To erase the data, run: set " + CommandLineText.quoted(path) + " ''");
            }
            after = call.zooKeeper().setData(path, Content.of(changed).bytesOrNull(), stat.getVersion());
        } catch (KeeperException | ShellFailure | InterruptedException e) {
            call.output().remark("Your changes are saved in " + file);
            throw e;
        }
        delete(file);
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("stat", StatText.json(after)));
        }
    }

    private static void edit(Invocation call, Path file) throws InterruptedException {
        Map<String, String> environment = call.host().environment();
        String editor = Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse("vi");
        // The variable may contain options, so a command line shell has to split it. That shell would end on a Ctrl-C
        // that the editor handles. With the trap it continues, and the editor still gets the signal.
        String line = "trap : INT; " + editor + " \"$1\"";
        int status = call.host().runAtTerminal(List.of("sh", "-c", line, "sh", file.toString()));
        if (status != 0) {
            throw ShellFailure.refused(
                    "The editor exited with status " + status + "; the znode is unchanged, and your file is " + file);
        }
    }

    /** Editors add a line end to the last line, which the data may not have had. */
    private static String withoutAddedLineEnd(String old, String changed) {
        boolean isAdded = !old.endsWith("\n") && changed.endsWith("\n");
        return isAdded ? changed.substring(0, changed.length() - 1) : changed;
    }

    private static Path file(String path, String text) {
        try {
            return Files.writeString(Files.createTempFile("znode-" + ZnodePaths.name(path) + "-", ".txt"), text);
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot write a file to edit: " + FileFailures.reason(e));
        }
    }

    /** Removes a byte-order mark that the editor has added. Keeps one that was there before. */
    private static String read(Path file, String old) {
        String text = InputFiles.read(file);
        return old.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK + text : text;
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot remove " + file + ": " + FileFailures.reason(e));
        }
    }
}
