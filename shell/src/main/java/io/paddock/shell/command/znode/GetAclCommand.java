package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.text.TerminalText;
import io.paddock.provision.tree.AclText;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.StatText;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Prints an ACL. */
public final class GetAclCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("getAcl", "Prints the ACL of a znode.")
                .flag("also print the stat", "-s")
                .argument(Syntax.PATH, "the znode")
                .example("getAcl /app", "prints each identity and its permissions");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        Stat stat = new Stat();
        List<ACL> acl = call.zooKeeper().getACL(path, stat);
        if (call.output().isJson()) {
            Json json = Json.object("path", Json.string(path)).and("acl", AclText.json(acl));
            call.output().json(call.has("-s") ? json.and("stat", StatText.json(stat)) : json);
            return;
        }
        for (ACL entry : acl) {
            // The text of the id ends with a line end, which scripts for zkCli expect.
            call.output()
                    .line(TerminalText.of(entry.getId().toString()) + ": " + ZKUtil.getPermString(entry.getPerms()));
        }
        if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }
}
