package io.paddock.shell.command.provision;

import io.paddock.provision.Declaration;
import io.paddock.provision.Origin;
import io.paddock.provision.Scope;
import io.paddock.provision.SourceReader;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Combines the declaration of a source with the options of {@code plan} or {@code apply}. */
final class SourceScope {
    private SourceScope() {}

    /** Returns the scope of a source, and selects its profile. Fails if an option contradicts the declaration. */
    static Scope of(Invocation call, String file, ProvisionOptions.Source source) {
        Declaration declared = source.declaration();
        Optional<String> typed = call.value("--root");
        if (typed.filter(String::isEmpty).isPresent()) {
            throw call.usage("--root is empty; name the subtree of the source, or / for the whole tree");
        }
        refuseContradiction(file, "the root", declared.root(), "--root", typed.map(call::absolute));
        refuseContradiction(file, "the name", declared.name(), "--source", call.value("--source"));
        refuseContradiction(
                file,
                "the record",
                declared.record(),
                "--record",
                call.value("--record").map(call::absolute));
        String root = declared.root().isEmpty() ? call.absolute(typed.orElse("/")) : declared.root();
        // A path such as /app/.. leads to the top without naming it.
        boolean isNamed = !root.equals("/") || !declared.root().isEmpty() || typed.equals(Optional.of("/"));
        if (!isNamed && declared.isPresent()) {
            throw ShellFailure.usage(file + " declares no root; add one to its $source, or name its overlay or --root");
        }
        ProvisionOptions.useProfile(call, declared.profile(), file);
        boolean hasFile = !file.equals("-") && !SourceReader.isDescriptor(file);
        String unnamed = hasFile ? absolute(file).toString() : "standard input";
        Scope named = ProvisionOptions.scope(call, root, declared.name().isEmpty() ? unnamed : declared.name());
        Origin origin = new Origin(
                call.values("--overlay").stream().map(ProvisionOptions::nameOf).toList(),
                layers(call, file, source.hasNameOfBase()),
                declared,
                !hasFile && declared.name().isEmpty() && !call.has("--source"));
        Scope scope = (declared.record().isEmpty() ? named : named.withMarker(declared.record()))
                .withSource(named.source(), origin);
        if (isNamed) {
            return scope;
        }
        if (call.session().chroot().isEmpty()) {
            call.output().remark("Warning: the source goes to /, because --root names no subtree");
        }
        return scope.withRootChoice(Scope.RootChoice.DEFAULT);
    }

    private static void refuseContradiction(
            String file, String what, String declared, String option, Optional<String> typed) {
        if (!declared.isEmpty()
                && typed.filter(value -> !value.equals(declared)).isPresent()) {
            throw ShellFailure.usage(file + " declares " + what + " " + declared + ", but " + option + " is "
                    + typed.get() + "; nothing was changed. Leave out " + option + ", or override it in an overlay");
        }
    }

    /** The paths begin at the source, so that they are the same in every checkout and working directory. */
    private static String layers(Invocation call, String file, boolean hasNameOfBase) {
        Path source = absolute(SourceReader.isStream(file) ? "-" : file);
        Path directory = Objects.requireNonNullElse(source.getParent(), source);
        List<String> words = new ArrayList<>();
        if (hasNameOfBase) {
            words.add(ProvisionOptions.nameOf(file) + " over its $base");
        }
        call.values("--document").forEach(number -> words.add("--document " + number));
        for (String overlay : call.values("--overlay")) {
            words.add("--overlay " + (SourceReader.isStream(overlay) ? "-" : directory.relativize(absolute(overlay))));
        }
        return words.isEmpty() ? Origin.NO_LAYERS : String.join(" ", words);
    }

    private static Path absolute(String file) {
        return Path.of(file).toAbsolutePath().normalize();
    }
}
