package io.paddock.provision;

import io.paddock.provision.tree.CallerTree;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/**
 * An export that a server has written, and that the same server reads as an {@link Upload}.
 *
 * @param count the number of znodes in the text
 * @param warnings what the text lacks, and the secrets that it has
 */
public record Download(String text, int count, List<String> warnings) {
    /** The choices of the user. */
    public enum Option {
        /** Every znode gets an open ACL. */
        OPEN,
        /** The text declares its root, so that it is not applied elsewhere by mistake. */
        DECLARE
    }

    /** Copies the list. */
    public Download {
        warnings = List.copyOf(warnings);
    }

    /**
     * Exports a subtree. Fails if the user could not read all of it, or could not upload the result.
     *
     * @param format {@code json} or {@code yaml}
     * @param bytesMax the limit for uploads
     */
    public static Download of(CallerTree tree, String root, String format, Set<Option> options, int bytesMax)
            throws InterruptedException {
        try {
            Collection<FetchedZnode> read = new Planner(Proposal.scope(tree, root, false))
                    .read(tree, count -> {})
                    .values();
            if (read.isEmpty()) {
                throw KeeperException.create(KeeperException.Code.NONODE, root);
            }
            Markers markers = Markers.of(read).andAbove(tree, root);
            Original original =
                    options.contains(Option.OPEN) ? Original.of(read).opened() : Original.of(read);
            HiddenAcl.refuse(original.znodes(), ", or export with open ACLs");
            List<String> warnings = new ArrayList<>(original.remarks());
            warnings.addAll(onSecrets(original, markers, options));
            String text = Export.text(
                    Export.Format.named(format).orElseThrow(),
                    root,
                    original.znodes(),
                    markers,
                    options.contains(Option.DECLARE) ? new Declaration("", root, "") : Declaration.NONE);
            Upload again = Upload.read(format, text.getBytes(StandardCharsets.UTF_8), bytesMax);
            again.checkSizeAt(root, tree.identities());
            return new Download(text, again.tree().znodes().size(), warnings);
        } catch (KeeperException failed) {
            throw KeeperFailures.of(failed);
        }
    }

    private static List<String> onSecrets(Original original, Markers markers, Set<Option> options) {
        List<String> warnings = new ArrayList<>();
        original.znodes().stream()
                .map(FetchedZnode::path)
                .filter(markers::isSecret)
                .forEach(path -> warnings.add("the file contains the secret " + path));
        markers.unreadable()
                .forEach(path ->
                        warnings.add("the file may contain the secrets of " + path + ", which you may not read"));
        if (options.contains(Option.OPEN) && !warnings.isEmpty()) {
            throw ShellFailure.refused("With open ACLs, everybody could read a copy, but " + warnings.getFirst());
        }
        return warnings;
    }
}
