package io.paddock.shell.session;

import io.paddock.provision.tree.EnsembleIdentity;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * A named ensemble from the user's file. Its identity is only for its own servers, and its name only for its own tree.
 *
 * @param servers the connect string, with the chroot
 * @param isReadOnly whether the shell refuses writes, to any servers
 * @param credentials its credentials
 * @param clientProperties its settings of the ZooKeeper client
 * @param hidesAuthVariable whether the inherited credentials are for other servers, or the profile has replaced them
 * @param clusterId the {@link EnsembleIdentity#id} that its servers must have, or an empty string
 */
public record Profile(
        String name,
        String servers,
        boolean isReadOnly,
        List<Credential> credentials,
        Map<String, String> clientProperties,
        boolean hidesAuthVariable,
        String clusterId) {
    /** No profile was selected. */
    public static final Profile NONE = new Profile("", "", false, List.of(), Map.of(), false, "");

    /** The variable that selects a profile. */
    public static final String VARIABLE = "PADDOCK_PROFILE";

    /** The variable with the default credentials. */
    public static final String AUTH_VARIABLE = "PADDOCK_AUTH";

    private static final Pattern IDENTITY = Pattern.compile("(?i).*(keyStore|sasl).*");

    /** Copies the collections. */
    public Profile {
        credentials = List.copyOf(credentials);
        clientProperties = Map.copyOf(clientProperties);
    }

    /** Returns whether this is {@link #NONE}. Linking the record's {@code equals} would take a tenth of a short command. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isNone() {
        return this == NONE;
    }

    /** Returns whether the value of {@code --profile} names a file that consists of one profile. */
    public static boolean isFile(String name) {
        return name.endsWith(".profile");
    }

    /** Returns a value for {@link #VARIABLE} that selects this profile in any working directory. */
    String selector() {
        return isFile(name) ? Path.of(name).toAbsolutePath().toString() : name;
    }

    /** Returns whether every server in a connect string is one of this profile. */
    public boolean owns(String others) {
        return !servers.isEmpty() && hosts(servers).containsAll(hosts(others));
    }

    /** Returns whether two connect strings have a server in common, so that they name the same ensemble. */
    public static boolean shareAServer(String one, String other) {
        return hosts(one).stream().anyMatch(hosts(other)::contains);
    }

    /** Returns whether two connect strings have a server and the chroot in common. */
    public static boolean shareATree(String one, String other) {
        return shareAServer(one, other) && chroot(one).equals(chroot(other));
    }

    /** Returns the chroot of a connect string, or an empty string. */
    public static String chroot(String servers) {
        return Objects.requireNonNullElse(new ConnectStringParser(servers).getChrootPath(), "");
    }

    /** Returns whether a connect string leads to the tree that this profile names. */
    public boolean isAt(String others) {
        return owns(others) && chroot(servers).equals(chroot(others));
    }

    List<Credential> credentialsFor(String others) {
        return owns(others) ? credentials : List.of();
    }

    /** Other servers get no certificate or login, but the connection stays encrypted. */
    Map<String, String> clientPropertiesFor(String others) {
        Map<String, String> properties = new HashMap<>(clientProperties);
        if (!properties.isEmpty() && !owns(others)) {
            properties.keySet().removeIf(IDENTITY.asMatchPredicate());
        }
        return properties;
    }

    /** Returns this profile with a member that one of its servers has named. */
    Profile withMember(String member) {
        return new Profile(
                name, member + "," + servers, isReadOnly, credentials, clientProperties, hidesAuthVariable, clusterId);
    }

    private static List<String> hosts(String connectString) {
        return new ConnectStringParser(connectString)
                .getServerAddresses().stream()
                        .map(address -> ShellSession.name(address).toLowerCase(Locale.ROOT))
                        .toList();
    }

    /** Returns only the name, because the properties contain passwords. */
    @Override
    public String toString() {
        return name;
    }
}
