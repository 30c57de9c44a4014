package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The part of a subtree that a copy takes, with remarks about the rest.
 *
 * @param znodes those without a session, parents first
 * @param remarks report what the copy lacks
 */
public record Original(List<FetchedZnode> znodes, List<String> remarks) {
    static final String KINDS_HIDDEN = "the server does not show which znodes are containers or have a TTL";

    /** Fails if nothing remains to be copied. */
    public static Original of(Collection<FetchedZnode> read) {
        List<FetchedZnode> lasting =
                read.stream().filter(znode -> !znode.isEphemeral()).toList();
        if (lasting.isEmpty()) {
            throw ShellFailure.refused(read.iterator().next().path() + " is ephemeral: it belongs to a session");
        }
        List<String> remarks = new ArrayList<>();
        if (lasting.size() < read.size()) {
            remarks.add((read.size() - lasting.size()) + " ephemeral znodes are left out");
        }
        if (lasting.stream().anyMatch(znode -> !znode.kind().isKnown())) {
            remarks.add("Note: " + KINDS_HIDDEN + "; all copies are persistent");
        }
        return new Original(lasting, remarks);
    }

    /** Returns the same with open ACLs. */
    public Original opened() {
        return new Original(znodes.stream().map(FetchedZnode::opened).toList(), remarks);
    }
}
