package io.paddock.shell.command.ensemble;

import io.paddock.shell.command.ServerReport;
import io.paddock.shell.session.ShellSession;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * How many transactions a server is behind.
 *
 * @param transactions their number, or empty if the server does not report a zxid
 */
record Lag(OptionalLong transactions) {
    private static final long COUNTER = 0xffffffffL;

    /**
     * Returns the lag of each server. They are queried one after the other while clients write. So servers that seem to
     * be behind are queried again, and compared with the newest zxid from before.
     */
    static List<Lag> of(ShellSession session, List<ServerReport> servers) {
        long newest = servers.stream()
                .flatMap(server -> server.zxidValue().stream().boxed())
                .max(Long::compareUnsigned)
                .orElse(0L);
        List<Lag> lags = new ArrayList<>();
        for (ServerReport server : servers) {
            OptionalLong zxid = server.zxidValue();
            if (zxid.isPresent() && Long.compareUnsigned(zxid.getAsLong(), newest) < 0) {
                zxid = ServerReport.ask(session, server.address()).zxidValue();
            }
            lags.add(new Lag(zxid.isPresent() ? OptionalLong.of(behind(zxid.getAsLong(), newest)) : zxid));
        }
        return lags;
    }

    /**
     * Within an epoch, zxids count the transactions. A server in an older epoch lacks at least those of the new one.
     */
    private static long behind(long zxid, long newest) {
        boolean isSameEpoch = (zxid & ~COUNTER) == (newest & ~COUNTER);
        return Math.max(0, isSameEpoch ? newest - zxid : zxid > newest ? 0 : newest & COUNTER);
    }

    @Override
    public String toString() {
        return transactions.isPresent() ? Long.toString(transactions.getAsLong()) : "-";
    }
}
