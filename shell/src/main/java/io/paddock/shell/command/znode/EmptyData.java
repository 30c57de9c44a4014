package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Slips;
import io.paddock.shell.line.CommandLineText;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Guards the data of a znode against an empty variable, file or pipe. */
final class EmptyData {
    private EmptyData() {}

    /**
     * Returns the data of an argument for a znode that may exist. A script can erase data only with {@code set PATH ''}.
     */
    static byte[] readReplacement(Invocation call, String path) throws KeeperException, InterruptedException {
        byte[] data = DataArgument.read(call, 1);
        boolean isSet = call.name().equals("set");
        boolean isTyped = call.argument(1).isEmpty();
        if (data.length > 0 || (isSet && isTyped && !call.host().isAttended())) {
            return data;
        }
        Optional<String> erased = erased(call, path);
        if (erased.isPresent()) {
            refuse(call, "The new data is empty, which erases " + erased.get() + " in " + path, "set", path);
        } else if (!isTyped) {
            boolean isNew = !isSet && call.zooKeeper().exists(path, false) == null;
            refuse(call, "The new data is empty", isNew ? "create" : "set", path);
        }
        return data;
    }

    /** Returns the data of an argument for a new znode. A program that has failed leaves an empty file or pipe. */
    static byte[] readNew(Invocation call) {
        byte[] data = DataArgument.read(call, 1);
        if (data.length == 0 && !call.argument(1).isEmpty()) {
            Slips.askOrFail(call, "The new data is empty", "Continue?", "nothing was changed. Write '' for empty data");
        }
        return data;
    }

    private static void refuse(Invocation call, String reason, String command, String path) {
        Slips.askOrFail(
                call,
                reason,
                "Continue?",
                "nothing was changed. To store empty data, run: " + command + " " + CommandLineText.quoted(path)
                        + " ''");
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
