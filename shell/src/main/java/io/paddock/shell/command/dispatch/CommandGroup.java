package io.paddock.shell.command.dispatch;

import java.util.List;

/** The commands by purpose, in the order of {@code help} at a terminal. */
public enum CommandGroup {
    READ("Read znodes", "ls get stat tree find grep du getAllChildrenNumber getEphemerals sync"),
    WRITE("Change znodes", "create set put edit txn cp mv rm delete deleteall"),
    COORDINATE("Watch and coordinate", "watch wait-for addWatch removewatches printwatches lock elect"),
    PROVISION("Provision from files", "plan apply rollback diff export mirror"),
    ACCESS("Permissions and quotas", "addauth whoami getAcl setAcl acl access tenant listquota setquota delquota"),
    RECOVER("Back up and recover", "snapshot log restore purge"),
    CLIENTS("Manage clients", "sessions locks top limit expire-session"),
    ENSEMBLE("Operate the ensemble", "status health 4lw config reconfig move-leader upgrade"),
    SHELL("This shell", "help cd pwd connect close history redo completion version quit exit"),
    DEPRECATED("Deprecated", "ls2 rmr");

    private final String title;
    private final String names;

    CommandGroup(String title, String names) {
        this.title = title;
        this.names = names;
    }

    /** Returns the heading of the group. */
    public String title() {
        return title;
    }

    /** Returns the names of its commands. */
    public List<String> commands() {
        return List.of(names.split(" ", -1));
    }
}
