package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares an existing {@code zoo.cfg} with the variables, over which it takes precedence.
 *
 * @param actual the settings with that file
 * @param wanted the settings with the file that the variables describe
 */
record OverrideReview(Path file, ConfigLookup actual, ConfigLookup wanted) {

    /**
     * Returns a warning that names the overridden variables.
     *
     * @throws ConfigException if the server would be alone, or less protected
     */
    Optional<String> run(List<ContainerSettings.Line> lines) throws ConfigException {
        Set<String> overridden = new TreeSet<>();
        for (ContainerSettings.Line line : lines) {
            if (actual.text(line.key()).equals(wanted.text(line.key()))) {
                continue;
            }
            if (actual.isWeakerThan(wanted, line.key())
                    || (ImageVariablesReview.isOwnRestriction(line.key())
                            && actual.text(line.key()).isEmpty())) {
                throw new ConfigException(line.variable() + " would have no effect, because " + file
                        + " takes precedence. Add " + line.text() + " to that file, or remove the variable.");
            }
            // A membership change may have left only one server in the file.
            boolean isAlone = !actual.hasPeers() && (actual.serverIds().isEmpty() || !actual.isOn("reconfigEnabled"));
            if (line.key().matches("(?i)server\\..*|dynamicConfigFile") && wanted.hasPeers() && isAlone) {
                throw new ConfigException(
                        line.variable() + " would have no effect, and this server would run alone, because " + file
                                + " takes precedence. Add the servers to that file, or remove the variable.");
            }
            overridden.add(line.variable());
        }
        return overridden.isEmpty()
                ? Optional.empty()
                : Optional.of(file + " takes precedence over " + String.join(" ", overridden)
                        + ". Edit that file, or delete it to use the variables.");
    }
}
