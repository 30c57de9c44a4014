package io.paddock.shell.command.backup;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.KeeperException;

/** Lists the changes of a subtree with their authors. */
public final class LogCommand implements ShellCommand {
    private static final Moment USUAL_SINCE = new Moment(Moment.Kind.AGE, 3_600);

    @Override
    public Syntax syntax() {
        return Syntax.named("log", "Lists who changed a subtree, and when. For operators.")
                .value("moment", "after this age, time or zxid (default: 1h)", "--since")
                .value("moment", "up to this age, time or zxid", "--until")
                .value("count", "only the last changes, at most " + PastQuery.LAST_MAX, "-n")
                .optional(
                        Syntax.PATH,
                        "the root of the subtree, which need not exist any more (default: the current znode)")
                .example("log /app --since 15m", "the oldest change first")
                .example("log / --since 14:00 --until 14:05", "in local time");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        int last = call.intValue("-n", 0);
        if (call.has("-n") && (last < 1 || last > PastQuery.LAST_MAX)) {
            throw call.usage("-n takes a number from 1 to " + PastQuery.LAST_MAX);
        }
        PastQuery query = new PastQuery(
                PastQuery.Kind.LOG,
                call.pathOrHere(0),
                PastRequest.moment(call, "--since").orElse(USUAL_SINCE),
                PastRequest.moment(call, "--until").orElse(Moment.END),
                last);
        ZoneId zone = ZoneId.systemDefault();
        AtomicBoolean isEmpty = new AtomicBoolean(true);
        PastStatus status = new PastRequest(call, call.zooKeeper()).run(query, (path, record) -> {
            PastRecord.Changed change = ((PastRecord.Changed) record).withPath(path);
            if (call.output().isJson()) {
                call.output().json(json(change));
                return;
            }
            if (isEmpty.getAndSet(false)) {
                call.output().line(change.titles(zone));
            }
            call.output().line(change.line(zone));
        });
        if (isEmpty.get() && !call.output().isJson()) {
            call.output()
                    .remark(
                            call.has("--since")
                                    ? "No changes"
                                    : "No changes in the last hour; --since looks further back");
        }
        if (!status.message().isEmpty()) {
            call.output().remark("Note: " + status.message());
        }
    }

    private static Json json(PastRecord.Changed change) {
        return Json.object("time", Json.string(Moment.print(change.timeMs(), ZoneOffset.UTC)))
                .and("zxid", Json.hex(change.zxid()))
                .and("operation", Json.string(change.operation()))
                .and("path", Json.string(change.path()))
                .and("session", Json.hex(change.session()))
                .and("user", Json.string(change.user()))
                .and("address", Json.string(change.address()));
    }
}
