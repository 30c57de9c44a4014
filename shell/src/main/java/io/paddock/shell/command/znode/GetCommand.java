package io.paddock.shell.command.znode;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.HexDump;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.ShellWatchKind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Prints the data of a znode. */
public final class GetCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PastRequest.options(Syntax.named("get", "Prints the data of a znode."))
                .flag("also print the stat", "-s")
                .flag("leave a watch for the next change", "-w")
                .flag("print the data in base64", "-b")
                .flag("print the data as a hexadecimal table", "-x")
                .flag("print only the bytes, without a newline", "--raw")
                .argument(Syntax.PATH, "the znode")
                .optional("watch", "older spelling of -w")
                .example("get -s /app/config", "the data and the stat")
                .example("get --at 15m /app/config", "the data of 15 minutes ago")
                .example("get --raw /app/logo", "the unchanged bytes, for a pipe");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        boolean isWatching = DeprecatedWatchWord.isGiven(call, "[-s] [-w]") || call.has("-w");
        Optional<Moment> at = PastRequest.at(call);
        if (at.isPresent()) {
            FetchedZnode znode = PastSubtree.read(
                            call, call.zooKeeper(), new PastQuery(PastQuery.Kind.ZNODE, path, at.get()))
                    .root();
            print(call, path, znode.content().bytesOrNull(), znode.stat());
            return;
        }
        Stat stat = new Stat();
        byte[] data = call.zooKeeper().getData(path, isWatching, stat);
        if (isWatching) {
            call.session().watching(path, ShellWatchKind.DATA);
        }
        print(call, path, data, stat);
    }

    private static void print(Invocation call, String path, byte[] data, Stat stat) {
        if (call.has("--raw")) {
            call.output().bytes(data == null ? new byte[0] : data);
        } else if (call.output().isJson()) {
            printJson(call, path, data, stat);
        } else {
            printText(call, data, stat);
        }
    }

    private static void printText(Invocation call, byte[] data, Stat stat) {
        // For a znode without data, zkCli prints "null" in all its formats.
        byte[] shown = data == null ? "null".getBytes(StandardCharsets.US_ASCII) : data;
        if (call.has("-x")) {
            call.output().line(HexDump.of(shown));
        } else if (call.has("-b")) {
            call.output().line(Base64.getEncoder().encodeToString(shown));
        } else {
            ByteArrayOutputStream line = new ByteArrayOutputStream(shown.length + 1);
            line.writeBytes(shown);
            line.writeBytes(System.lineSeparator().getBytes(StandardCharsets.US_ASCII));
            call.output().bytes(line.toByteArray());
        }
        if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }

    private static void printJson(Invocation call, String path, byte[] data, Stat stat) {
        Json json = Json.object("path", Json.string(path));
        if (data != null && call.has("-b")) {
            json = json.and("data", Json.string(Base64.getEncoder().encodeToString(data)))
                    .and("encoding", Json.string("base64"));
        } else {
            json = DataText.addTo(json, data);
        }
        call.output().json(call.has("-s") ? json.and("stat", StatText.json(stat)) : json);
    }
}
