package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ServerExtension;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;

/** Sets a quota. */
public final class SetQuotaCommand implements ShellCommand {
    private static final long NONE = -1;

    @Override
    public Syntax syntax() {
        return Syntax.named("setquota", "Limits the number of znodes or bytes in a subtree.")
                .value("val", "the soft limit of znodes: the server only logs a warning", "-n")
                .value("val", "the soft limit of bytes", "-b")
                .value("val", "the hard limit of znodes: a server that enforces quotas refuses more", "-N")
                .value("val", "the hard limit of bytes", "-B")
                .argument(Syntax.PATH, "the root of the subtree, which counts too")
                .example("setquota -n 1000 /app", "warns beyond 1,000 znodes")
                .example("setquota -B 10485760 /app", "a hard limit of 10 MiB");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        if (path.startsWith(Quotas.quotaZookeeper)) {
            throw ShellFailure.refused("cannot set a quota under the path: " + Quotas.quotaZookeeper);
        }
        List<String> given =
                List.of("-n", "-b", "-N", "-B").stream().filter(call::has).toList();
        if (given.size() != 1) {
            throw call.usage("Exactly one of -n, -b, -N and -B is needed");
        }
        StatsTrack wanted = wanted(call);
        if (call.zooKeeper().exists(path, false) == null) {
            throw ShellFailure.refused(path + " does not exist.");
        }
        boolean isIgnored = ServerExtension.ignoresQuotas(call.zooKeeper());
        if (isIgnored && (call.has("-N") || call.has("-B"))) {
            throw ShellFailure.refused("These servers enforce no hard limit; nothing was changed. Set enforceQuota=true"
                    + " on all servers, or use -n or -b for a limit that they only log");
        }
        QuotaZnodes quota = new QuotaZnodes(call.zooKeeper(), path);
        if (quota.hasLimits()) {
            call.session().writes().undoWith("The quota was " + quota.limitsText() + "; 'setquota' sets it again.");
            quota.replaceLimits(merged(quota.limits(), wanted));
        } else {
            call.session().writes().undoWith("'delquota' removes the quota.");
            quota.createLimits(wanted);
            warnOfOtherUsers(call);
        }
        warnIfFull(call, quota);
        if (QuotaAcl.isLeftOpen(call.zooKeeper(), path)) {
            call.output()
                    .remark("Warning: any client can change this quota, although " + Quotas.quotaZookeeper
                            + " is protected. Give its ACL to the znodes below it with 'setAcl -R'");
        }
        if (isIgnored) {
            call.output()
                    .remark(
                            "Warning: this quota rejects no writes; the servers only log that it is exceeded. To enforce it, "
                                    + "use -N or -B, and set enforceQuota=true on all servers");
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("limits", QuotaZnodes.json(quota.limits())));
        }
    }

    private static void warnOfOtherUsers(Invocation call) throws KeeperException, InterruptedException {
        List<String> users = QuotaAcl.leftOut(call.zooKeeper());
        if (!users.isEmpty()) {
            call.output()
                    .remark("Note: " + String.join(", ", users)
                            + " cannot change or remove this quota, because you lack"
                            + " the permission ADMIN on " + Quotas.quotaZookeeper
                            + ". To share it, remove it, and let a user with that permission set it");
        }
    }

    private static StatsTrack wanted(Invocation call) {
        StatsTrack track = new StatsTrack();
        track.setCount(call.intValue("-n", (int) NONE));
        track.setBytes(call.number("-b", NONE));
        track.setCountHardLimit(call.intValue("-N", (int) NONE));
        track.setByteHardLimit(call.number("-B", NONE));
        if ((call.has("-n") && track.getCount() <= 0) || (call.has("-N") && track.getCountHardLimit() <= 0)) {
            throw call.usage("the num quota must be greater than zero");
        }
        if ((call.has("-b") && track.getBytes() < 0) || (call.has("-B") && track.getByteHardLimit() < 0)) {
            throw call.usage("the bytes quota must be greater than or equal to zero");
        }
        return track;
    }

    private static StatsTrack merged(StatsTrack track, StatsTrack wanted) {
        if (wanted.getCount() > NONE) {
            track.setCount(wanted.getCount());
        }
        if (wanted.getBytes() > NONE) {
            track.setBytes(wanted.getBytes());
        }
        if (wanted.getCountHardLimit() > NONE) {
            track.setCountHardLimit(wanted.getCountHardLimit());
        }
        if (wanted.getByteHardLimit() > NONE) {
            track.setByteHardLimit(wanted.getByteHardLimit());
        }
        return track;
    }

    private static void warnIfFull(Invocation call, QuotaZnodes quota) throws KeeperException, InterruptedException {
        StatsTrack limits = quota.limits();
        StatsTrack usage = quota.usage();
        if (isBelow(limits.getCount(), usage.getCount()) || isBelow(limits.getCountHardLimit(), usage.getCount())) {
            call.output()
                    .remark("[Warning]: the count quota you create is less than the existing count:"
                            + usage.getCount());
        }
        if (isBelow(limits.getBytes(), usage.getBytes()) || isBelow(limits.getByteHardLimit(), usage.getBytes())) {
            call.output()
                    .remark("[Warning]: the bytes quota you create is less than the existing bytes:"
                            + usage.getBytes());
        }
    }

    private static boolean isBelow(long limit, long usage) {
        return limit > NONE && limit < usage;
    }
}
