package io.paddock.server.config;

import java.util.Set;
import java.util.TreeSet;

/**
 * A setting whose effective value differs between ZooKeeper and Paddock. Printing it hides secrets.
 *
 * @param theirs ZooKeeper's value
 * @param ours Paddock's value
 * @param isKnown whether that release of ZooKeeper has the setting
 */
public record SettingDifference(String name, Value theirs, Value ours, boolean isKnown) {

    /**
     * An effective value.
     *
     * @param text its canonical form; empty for none
     * @param origin the line or system property that sets it; empty for a default
     */
    public record Value(String text, String origin) {
        /** Returns whether nothing sets it. */
        public boolean isDefault() {
            return origin.isEmpty();
        }
    }

    /** Returns the row of the setting. */
    public SettingDefinition definition() {
        return SettingTable.get(name);
    }

    /** Returns whether ZooKeeper has the value from a system property, and Paddock has no such setting. */
    public boolean isLostOption() {
        return theirs.origin().startsWith("-D") && ours.isDefault();
    }

    /** Returns whether Paddock's value may give somebody more access. */
    public boolean weakensAccess() {
        if (name.equals(ZooKeeperSettings.WHITELIST)) {
            return !commands(theirs.text()).containsAll(commands(ours.text()));
        }
        boolean isNewPort = name.equals(ZooKeeperSettings.ADMIN_SERVER) && !isKnown;
        return !isNewPort && definition().weakens(theirs.text(), ours.text());
    }

    static Set<String> commands(String whitelist) {
        Set<String> commands = new TreeSet<>(ZooKeeperSettings.COMMANDS);
        if (!SettingValues.names(whitelist).contains("*")) {
            commands.retainAll(SettingValues.names(whitelist + ",srvr"));
        }
        return commands;
    }

    /** Returns what keeps ZooKeeper's behaviour. */
    public String remedy() {
        if (!ours.isDefault() && (theirs.text().isEmpty() || (theirs.isDefault() && hasSameDefault()))) {
            return "to keep ZooKeeper's behaviour, remove " + ours.origin();
        }
        if (!theirs.text().isEmpty() && !definition().type().isInRange(theirs.text())) {
            return "Paddock accepts only " + definition().type().expected();
        }
        String line = name + "=" + (Secrets.isSecret(name) ? "VALUE" : theirs.text());
        return "to keep ZooKeeper's behaviour, "
                + (ours.isDefault() ? "add to zoo.cfg: " : "replace " + ours.origin() + " with the line ") + line;
    }

    private boolean hasSameDefault() {
        return theirs.text().equals(definition().defaultValue());
    }

    /** Explains why the server does not start with this difference, which has the given effect. */
    String refusal(String effect) {
        return ours.origin() + ": " + name + " would be " + shown(ours) + ", which " + effect + ": " + theirReading()
                + ". Remove the setting, or write exactly this line in a file without a byte-order mark: " + line();
    }

    /** Explains a difference with which the server starts. */
    String warning() {
        return ours.origin() + ": " + name + " takes effect as " + shown(ours) + ", although " + theirReading()
                + ". Remove it, or write it in the file as " + line();
    }

    private String theirReading() {
        return "ZooKeeper reads the same configuration as " + shown(theirs);
    }

    private String line() {
        return name + "=" + (Secrets.isSecret(name) ? "VALUE" : ours.text());
    }

    private String shown(Value value) {
        if (value.text().isEmpty()) {
            return "not set";
        }
        return Secrets.isSecret(name) ? Secrets.REDACTED : "'" + value.text() + "'";
    }

    @Override
    public String toString() {
        String source = isKnown ? "it ignores or lacks " + ours.origin() : "that release has no such setting";
        String reason = ours.isDefault() ? "its default" : source;
        return name + " is " + shown(theirs) + " in ZooKeeper (" + (theirs.isDefault() ? reason : theirs.origin())
                + ") and " + shown(ours) + " in Paddock" + (ours.isDefault() ? "" : " (" + ours.origin() + ")");
    }
}
