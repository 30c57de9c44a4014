package io.paddock.provision;

import io.paddock.provision.text.Json;
import java.util.List;
import java.util.Optional;

/**
 * How a source is put together. The marker records its overlays.
 *
 * @param overlays the names of the overlays, which is all that a marker of 0.6.0 has
 * @param layers the overlays by their paths from the source, and the selected documents; empty if that is unknown
 * @param declaration what the source declares, which is not recorded
 * @param isAnonymous whether it has neither a name nor a file, so that no marker can be shown to be its own
 */
public record Origin(List<String> overlays, String layers, Declaration declaration, boolean isAnonymous) {
    /** The origin of a mirror, and in earlier markers. */
    public static final Origin UNKNOWN = new Origin(List.of(), "", Declaration.NONE, false);

    /** The layers of a source that is applied alone. */
    public static final String NO_LAYERS = "no overlay";

    private static final String FIELD = "origin";

    /** Copies the list. */
    public Origin {
        overlays = List.copyOf(overlays);
    }

    /** Returns a copy with this declaration. */
    public Origin with(Declaration declared) {
        return new Origin(overlays, layers, declared, isAnonymous);
    }

    static Origin read(SourceNode marker) {
        SourceNode origin = marker.children().get(FIELD);
        return origin == null
                ? UNKNOWN
                : new Origin(origin.textsOf("overlays"), origin.textOf("layers"), Declaration.NONE, false);
    }

    /** Returns whether the overlays are known, even if there are none. */
    boolean isKnown() {
        return !overlays.isEmpty() || !layers.isEmpty();
    }

    Json addedTo(Json marker) {
        return isKnown()
                ? marker.and(
                        FIELD, Json.object("overlays", Json.strings(overlays)).and("layers", Json.string(layers)))
                : marker;
    }

    /** Returns in words how the overlays differ from the recorded ones, if both are known and they do. */
    Optional<String> changeFrom(Origin recorded) {
        boolean hasLayers = !recorded.layers.isEmpty();
        String before = hasLayers ? recorded.layers : options(recorded.overlays);
        String now = hasLayers ? layers : options(overlays);
        return isKnown() && recorded.isKnown() && !before.equals(now)
                ? Optional.of("was last applied with " + before + ", and now with " + now)
                : Optional.empty();
    }

    /** Returns whether a record of an earlier release lacks the overlays of this source. */
    boolean addsLayersTo(Origin recorded) {
        return !overlays.isEmpty()
                && recorded.layers.isEmpty()
                && changeFrom(recorded).isEmpty();
    }

    private static String options(List<String> overlays) {
        return overlays.isEmpty() ? NO_LAYERS : "--overlay " + String.join(" --overlay ", overlays);
    }
}
