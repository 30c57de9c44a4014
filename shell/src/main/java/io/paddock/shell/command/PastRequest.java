package io.paddock.shell.command;

import io.paddock.past.Moment;
import io.paddock.past.PastCodec;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.RightsCheck;
import io.paddock.shell.session.ServerExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Asks a server about its past, and waits for the result. Used by the thread that runs commands. */
public final class PastRequest {
    private static final long PAUSE_MS_MIN = 10;
    private static final long PAUSE_MS_MAX = 500;
    private static final DateTimeFormatter WORDS =
            DateTimeFormatter.ofPattern("EEEE uuuu-MM-dd HH:mm:ss VV", Locale.ENGLISH);

    private final Invocation call;
    private final ZooKeeper client;
    private final String chroot;

    public PastRequest(Invocation call, ZooKeeper client) {
        this.call = call;
        this.client = client;
        this.chroot = ServerExtension.serverPath(client, "/");
    }

    /** Adds the options that {@link #at} reads. */
    public static Syntax options(Syntax syntax) {
        return syntax.value("moment", "as of an age (15m), a time (14:30) or a zxid; for operators", "--at")
                .value("zxid", "as it was just before this transaction", "--before");
    }

    /** Returns the moment that a command shall read, unless that is the present. */
    public static Optional<Moment> at(Invocation call) {
        if (!call.has("--at") && !call.has("--before")) {
            return Optional.empty();
        }
        List<String> given =
                Stream.of("--at", "--before", "--from", "-w").filter(call::has).toList();
        if (given.size() > 1) {
            throw call.usage(given.get(0) + " cannot be combined with " + given.get(1));
        }
        Optional<Moment> before = moment(call, "--before");
        if (before.filter(moment -> moment.kind() != Moment.Kind.ZXID || moment.value() == 0)
                .isPresent()) {
            throw call.usage("--before takes a zxid as 'log' prints it; use --at for a time");
        }
        return before.map(moment -> Moment.ofZxid(moment.value() - 1)).or(() -> moment(call, "--at"));
    }

    public static Optional<Moment> moment(Invocation call, String option) {
        return call.value(option)
                .map(text -> Moment.parse(text, ZonedDateTime.now(ZoneId.systemDefault()))
                        .orElseThrow(() -> call.usage(option + " takes " + Moment.EXAMPLES + ", not '" + text + "'")));
    }

    /** Describes a moment so that a wrong day or zone stands out. Servers of 0.4.0 report no time for it. */
    public static String inWords(long zxid, long timeMs) {
        String words = WORDS.format(Instant.ofEpochMilli(timeMs).atZone(ZoneId.systemDefault()));
        return "zxid " + Moment.ofZxid(zxid)
                + (timeMs == 0
                        ? ""
                        : ", " + words + ", " + Durations.text(System.currentTimeMillis() - timeMs) + " ago");
    }

    /** Describes how far the past of the connected server reaches, if it reports that. */
    public static Optional<String> reach(ZooKeeper client) throws KeeperException, InterruptedException {
        Map<String, String> features = ServerExtension.features(client);
        String subject = "The past of server " + features.get("server.id");
        if (features.getOrDefault("past", "").equals("false")) {
            return Optional.of(subject + " is switched off (paddock.pastHours=0)");
        }
        return Optional.ofNullable(features.get("past.since"))
                .map(Long::valueOf)
                .map(sinceMs -> subject + " reaches back to "
                        + (sinceMs == 0 ? "the first transaction" : Moment.print(sinceMs, ZoneId.systemDefault())));
    }

    /** Passes each record of the result to {@code taker}, with its path below the chroot. */
    public PastStatus run(PastQuery query, BiConsumer<String, PastRecord> taker)
            throws KeeperException, InterruptedException {
        if (!ServerExtension.features(client).containsKey("past")) {
            throw ShellFailure.refused("This server keeps no past: that needs Paddock 0.4.0 or later");
        }
        return call.session().trusted(client, trusted -> new PastRequest(call, trusted).ask(query, taker));
    }

    private PastStatus ask(PastQuery query, BiConsumer<String, PastRecord> taker)
            throws KeeperException, InterruptedException {
        PastStatus status = begin(new PastQuery(
                query.kind(),
                ServerExtension.serverPath(client, query.path()),
                query.at(),
                query.until(),
                query.last()));
        try {
            for (long pauseMs = PAUSE_MS_MIN;
                    status.state() == PastStatus.State.RUNNING;
                    pauseMs = Math.min(PAUSE_MS_MAX, pauseMs * 3 / 2)) {
                call.output().lastingProgress("The server has replayed " + status.percent() + " % of the log");
                TimeUnit.MILLISECONDS.sleep(pauseMs);
                status = PastStatus.parse(get(String.valueOf(status.id())));
            }
            PastCodec.read(download(status), record -> {
                if (ZnodePaths.isWithin(chroot, record.path())) {
                    taker.accept(ZnodePaths.under("/", ZnodePaths.relative(chroot, record.path())), record);
                }
            });
            return status;
        } catch (KeeperException.NoNodeException | KeeperException.ConnectionLossException moved) {
            throw ShellFailure.noConnection(
                    "The connection to the server that was reading its past has ended. Try again");
        } catch (InterruptedException cancelled) {
            // The next query would wait for this one.
            get(status.id() + "/end");
            throw cancelled;
        } catch (IOException malformed) {
            throw ShellFailure.refused("Cannot decode the server's reply: " + malformed.getMessage());
        } finally {
            call.output().endProgress();
        }
    }

    private PastStatus begin(PastQuery query) throws KeeperException, InterruptedException {
        RightsCheck.await(client);
        return PastStatus.parse(get(query.text()));
    }

    /** Reads all of it before anything is printed, because the server does not wait for a pager. */
    private byte[] download(PastStatus status) throws KeeperException, InterruptedException {
        if (status.state() != PastStatus.State.DONE) {
            get(status.id() + "/end");
            throw new ShellFailure(
                    status.state() == PastStatus.State.FORBIDDEN ? ExitStatus.NOT_AUTHORISED : ExitStatus.REFUSED,
                    Character.toUpperCase(status.message().charAt(0))
                            + status.message().substring(1));
        }
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        for (byte[] part = get(status.id() + "/0"); part.length > 0; part = get(status.id() + "/" + result.size())) {
            result.writeBytes(part);
        }
        get(status.id() + "/end");
        return result.toByteArray();
    }

    private byte[] get(String argument) throws KeeperException, InterruptedException {
        try {
            return ServerExtension.readReserved(client, "past/" + argument);
        } catch (KeeperException.NoAuthException e) {
            throw new ShellFailure(ExitStatus.NOT_AUTHORISED, OperatorRequest.NO_OPERATOR);
        } catch (KeeperException.ThrottledOpException e) {
            throw ShellFailure.refused("This server is busy with other requests for its past. Try again in a minute");
        }
    }
}
