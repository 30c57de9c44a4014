package io.paddock.shell.command.dispatch;

import io.paddock.shell.command.ExpectedWord;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.backup.LogCommand;
import io.paddock.shell.command.backup.PurgeCommand;
import io.paddock.shell.command.backup.RestoreCommand;
import io.paddock.shell.command.backup.SnapshotCommand;
import io.paddock.shell.command.ensemble.AccessCommand;
import io.paddock.shell.command.ensemble.ConfigCommand;
import io.paddock.shell.command.ensemble.ExpireSessionCommand;
import io.paddock.shell.command.ensemble.FourLetterWordCommand;
import io.paddock.shell.command.ensemble.HealthCommand;
import io.paddock.shell.command.ensemble.LimitCommand;
import io.paddock.shell.command.ensemble.LocksCommand;
import io.paddock.shell.command.ensemble.MoveLeaderCommand;
import io.paddock.shell.command.ensemble.ReconfigCommand;
import io.paddock.shell.command.ensemble.SessionsCommand;
import io.paddock.shell.command.ensemble.StatusCommand;
import io.paddock.shell.command.ensemble.TenantCommand;
import io.paddock.shell.command.ensemble.TopCommand;
import io.paddock.shell.command.ensemble.UpgradeCommand;
import io.paddock.shell.command.prompt.AddAuthCommand;
import io.paddock.shell.command.prompt.CdCommand;
import io.paddock.shell.command.prompt.CloseCommand;
import io.paddock.shell.command.prompt.ConnectCommand;
import io.paddock.shell.command.prompt.HistoryCommand;
import io.paddock.shell.command.prompt.PrintWatchesCommand;
import io.paddock.shell.command.prompt.PwdCommand;
import io.paddock.shell.command.prompt.QuitCommand;
import io.paddock.shell.command.prompt.RedoCommand;
import io.paddock.shell.command.prompt.VersionCommand;
import io.paddock.shell.command.prompt.WhoAmICommand;
import io.paddock.shell.command.provision.ApplyCommand;
import io.paddock.shell.command.provision.CopyCommand;
import io.paddock.shell.command.provision.DiffCommand;
import io.paddock.shell.command.provision.ExportCommand;
import io.paddock.shell.command.provision.MirrorCommand;
import io.paddock.shell.command.provision.PlanCommand;
import io.paddock.shell.command.provision.RollbackCommand;
import io.paddock.shell.command.znode.AclCommand;
import io.paddock.shell.command.znode.AddWatchCommand;
import io.paddock.shell.command.znode.CreateCommand;
import io.paddock.shell.command.znode.DelQuotaCommand;
import io.paddock.shell.command.znode.DeleteAllCommand;
import io.paddock.shell.command.znode.DeleteCommand;
import io.paddock.shell.command.znode.DuCommand;
import io.paddock.shell.command.znode.EditCommand;
import io.paddock.shell.command.znode.FindCommand;
import io.paddock.shell.command.znode.GetAclCommand;
import io.paddock.shell.command.znode.GetAllChildrenNumberCommand;
import io.paddock.shell.command.znode.GetCommand;
import io.paddock.shell.command.znode.GetEphemeralsCommand;
import io.paddock.shell.command.znode.GrepCommand;
import io.paddock.shell.command.znode.ListQuotaCommand;
import io.paddock.shell.command.znode.LockCommand;
import io.paddock.shell.command.znode.LsCommand;
import io.paddock.shell.command.znode.PutCommand;
import io.paddock.shell.command.znode.RemoveCommand;
import io.paddock.shell.command.znode.RemoveWatchesCommand;
import io.paddock.shell.command.znode.SetAclCommand;
import io.paddock.shell.command.znode.SetCommand;
import io.paddock.shell.command.znode.SetQuotaCommand;
import io.paddock.shell.command.znode.StatCommand;
import io.paddock.shell.command.znode.SyncCommand;
import io.paddock.shell.command.znode.TreeCommand;
import io.paddock.shell.command.znode.TxnCommand;
import io.paddock.shell.command.znode.WaitForCommand;
import io.paddock.shell.command.znode.WatchCommand;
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
            "access",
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
            "purge",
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
            "tenant",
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
            case "access" -> new AccessCommand();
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
            case "purge" -> new PurgeCommand();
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
            case "tenant" -> new TenantCommand();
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

    /** Returns the kind of the word that begins with {@code typed} and follows these words of a command. */
    public static ExpectedWord expectedAfter(List<String> words, String typed) {
        if (words.isEmpty()) {
            return ExpectedWord.oneOf(names());
        }
        return find(words.get(0))
                .map(command -> command.syntax().expectedAfter(words.subList(1, words.size()), typed))
                .orElse(ExpectedWord.TEXT);
    }
}
