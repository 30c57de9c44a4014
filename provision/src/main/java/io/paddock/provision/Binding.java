package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.EnsembleIdentity;
import java.util.Optional;

/**
 * The ensemble that a saved plan or a rollback file belongs to.
 * Files of releases before 0.7.0 have only its addresses.
 */
public final class Binding {
    static final String FIELD = "ensemble";

    private final SourceNode file;

    /** Reads the binding among the fields of a file. */
    Binding(SourceNode file) {
        this.file = file;
    }

    static Json json(EnsembleIdentity identity) {
        return Json.object("clusterId", Json.string(identity.clusterId()))
                .and("landmarks", Json.strings(identity.landmarks()))
                .and("emptyAtZxid", Json.number(identity.emptyAtZxid()))
                .and("emptyAtMs", Json.number(identity.emptyAtMs()))
                .and("members", Json.strings(identity.members()));
    }

    /** Returns the connect string. The first rollback files and those of the console have an empty one. */
    public String servers() {
        return file.textOf("servers");
    }

    /** Returns the profile that the source has declared, or an empty string. */
    public String profile() {
        return file.textOf("profile");
    }

    /** Returns the identity of the ensemble, if the file has one. A file of the console has only the cluster ID. */
    public Optional<EnsembleIdentity> identity() {
        return Optional.ofNullable(file.children().get(FIELD))
                .map(saved -> new EnsembleIdentity(
                        saved.textOf("clusterId"),
                        saved.textsOf("landmarks"),
                        number(saved.textOf("emptyAtZxid")),
                        number(saved.textOf("emptyAtMs")),
                        saved.textsOf("members")));
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }
}
