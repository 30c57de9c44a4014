package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Slips;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Guards the data of a znode against an empty variable, file or pipe. */
final class EmptyData {
    private EmptyData() {}

    /**
     * Returns the data of an argument for an existing znode. A script gets a warning if that erases data, except for
     * {@code set PATH ''}.
     */
    static byte[] readReplacement(Invocation call, String path) throws KeeperException, InterruptedException {
        byte[] data = DataArgument.read(call, 1);
        boolean isExplicit = call.name().equals("set") && call.argument(1).isEmpty();
        if (data.length > 0 || (isExplicit && !call.host().isAttended())) {
            return data;
        }
        erased(call, path)
                .ifPresent(old -> Slips.askOrWarn(
                        call, "The new data is empty, which erases " + old + " in " + path, "Continue?"));
        return data;
    }

    /** Describes the data of a znode, if it may have any. */
    private static Optional<String> erased(Invocation call, String path) throws KeeperException, InterruptedException {
        try {
            return Optional.ofNullable(call.zooKeeper().exists(path, false))
                    .map(Stat::getDataLength)
                    .filter(length -> length > 0)
                    .map(length -> length + (length == 1 ? " byte" : " bytes"));
        } catch (KeeperException.NoAuthException closed) {
            return Optional.of("the data");
        }
    }
}
