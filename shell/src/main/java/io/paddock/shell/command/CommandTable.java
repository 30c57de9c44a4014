package io.paddock.shell.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The commands by name.
 *
 * <p>A switch instead of a map, so that a single command loads only its own class.
 */
public final class CommandTable {
    private static final List<String> NAMES = List.of(
            "4lw",
            "acl",
            "addauth",
            "addWatch",
            "apply",
            "cd",
            "close",
            "completion",
            "config",
            "connect",
            "cp",
            "create",
            "delete",
            "deleteall",
            "delquota",
            "diff",
            "du",
            "edit",
            "elect",
            "exit",
            "expire-session",
            "export",
            "find",
            "get",
            "getAcl",
            "getAllChildrenNumber",
            "getEphemerals",
            "grep",
            "health",
            "help",
            "history",
            "limit",
            "listquota",
            "lock",
            "locks",
            "log",
            "ls",
            "ls2",
            "mirror",
            "move-leader",
            "mv",
            "plan",
            "printwatches",
            "put",
            "pwd",
            "quit",
            "reconfig",
            "redo",
            "removewatches",
            "restore",
            "rm",
            "rmr",
            "rollback",
            "sessions",
            "set",
            "setAcl",
            "setquota",
            "snapshot",
            "stat",
            "status",
            "sync",
            "top",
            "tree",
            "txn",
            "upgrade",
            "version",
            "wait-for",
            "watch",
            "whoami");

    private CommandTable() {}

    /** Returns all names, sorted, including deprecated ones. */
    public static List<String> names() {
        return NAMES;
    }

    /** Returns the command with this name, in any case. */
    public static Optional<ShellCommand> find(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Optional.ofNullable(ofZkCli(lower)).or(() -> Optional.ofNullable(additional(lower)));
    }

    /** Returns null if zkCli has no such command. */
    private static ShellCommand ofZkCli(String name) {
        return switch (name) {
            case "addauth" -> new AddAuthCommand();
            case "addwatch" -> new AddWatchCommand();
            case "close" -> new CloseCommand();
            case "config" -> new ConfigCommand();
            case "connect" -> new ConnectCommand();
            case "create" -> new CreateCommand();
            case "delete" -> new DeleteCommand();
            case "deleteall", "rmr" -> new DeleteAllCommand(name);
            case "delquota" -> new DelQuotaCommand();
            case "exit", "quit" -> new QuitCommand(name);
            case "get" -> new GetCommand();
            case "getacl" -> new GetAclCommand();
            case "getallchildrennumber" -> new GetAllChildrenNumberCommand();
            case "getephemerals" -> new GetEphemeralsCommand();
            case "help" -> new HelpCommand();
            case "history" -> new HistoryCommand();
            case "listquota" -> new ListQuotaCommand();
            case "ls", "ls2" -> new LsCommand(name);
            case "printwatches" -> new PrintWatchesCommand();
            case "reconfig" -> new ReconfigCommand();
            case "redo" -> new RedoCommand();
            case "removewatches" -> new RemoveWatchesCommand();
            case "set" -> new SetCommand();
            case "setacl" -> new SetAclCommand();
            case "setquota" -> new SetQuotaCommand();
            case "stat" -> new StatCommand();
            case "sync" -> new SyncCommand();
            case "version" -> new VersionCommand();
            case "whoami" -> new WhoAmICommand();
            default -> null;
        };
    }

    /** Returns null if there is no such additional command. */
    private static ShellCommand additional(String name) {
        return switch (name) {
            case "4lw" -> new FourLetterWordCommand();
            case "acl" -> new AclCommand();
            case "cd" -> new CdCommand();
            case "completion" -> new CompletionCommand();
            case "cp", "mv" -> new CopyCommand(name);
            case "du" -> new DuCommand();
            case "edit" -> new EditCommand();
            case "find" -> new FindCommand();
            case "grep" -> new GrepCommand();
            case "lock", "elect" -> new LockCommand(name);
            case "put" -> new PutCommand();
            case "pwd" -> new PwdCommand();
            case "rm" -> new RemoveCommand();
            case "expire-session" -> new ExpireSessionCommand();
            case "limit" -> new LimitCommand();
            case "locks" -> new LocksCommand();
            case "sessions" -> new SessionsCommand();
            case "health" -> new HealthCommand();
            case "move-leader" -> new MoveLeaderCommand();
            case "snapshot" -> new SnapshotCommand();
            case "upgrade" -> new UpgradeCommand();
            case "status" -> new StatusCommand();
            case "top" -> new TopCommand();
            case "tree" -> new TreeCommand();
            case "txn" -> new TxnCommand();
            case "wait-for" -> new WaitForCommand();
            case "watch" -> new WatchCommand();
            case "apply" -> new ApplyCommand();
            case "diff" -> new DiffCommand();
            case "export" -> new ExportCommand();
            case "mirror" -> new MirrorCommand();
            case "plan" -> new PlanCommand();
            case "log" -> new LogCommand();
            case "restore" -> new RestoreCommand();
            case "rollback" -> new RollbackCommand();
            default -> null;
        };
    }
}
