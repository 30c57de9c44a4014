package io.paddock.server.config;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings for authentication and access checks.
 *
 * @param superDigest {@code DigestAuthenticationProvider.superDigest}, {@code NAME:<base64>}; empty for no super user
 * @param digestAlgorithm {@code DigestAuthenticationProvider.digestAlg}, a name of the Java platform
 * @param digestEnabled {@code DigestAuthenticationProvider.enabled}
 * @param skipsAcl {@code skipACL}: no access is refused
 * @param enforcedSchemes {@code enforce.auth.schemes} if {@code enforce.auth.enabled}, or sasl if {@code
 *     sessionRequireClientSASLAuth}: a client must have authenticated with one of these; empty for none
 * @param allowsFailedSasl {@code allowSaslFailedClients}
 * @param saslContext {@code sasl.serverconfig}: the section of the JAAS file
 * @param jaasFile {@code -Djava.security.auth.login.config}, as Java itself reads it; empty if not set
 * @param kerberos the names of Kerberos clients
 * @param saslSuperPassword {@code SASLAuthenticationProvider.superPassword}: overrules that of the SASL user super
 * @param superUsers {@code zookeeper.superUser} and {@code zookeeper.superUser.*}: SASL names with all rights
 * @param saslEverybody {@code letAnySaslUserDoX}: the name in ACLs of sasl for which any SASL user will do; empty for
 *     none
 * @param x509SuperUser {@code X509AuthenticationProvider.superUser}: the certificate's name with all rights
 * @param ensembleNames {@code ensembleAuthName}: names a client may expect of the ensemble
 * @param providedSchemes the schemes of ZooKeeper's own providers that {@code authProvider.*} names
 * @param rulesFile {@code paddock.accessRules}
 * @param hasPrivatePeerNetwork {@code paddock.privatePeerNetwork}: only servers reach the ports between the servers
 * @param hasJavaTrustStore whether {@code -Djavax.net.ssl.trustStore} replaces the public CAs that Java trusts
 */
public record AuthSettings(
        String superDigest,
        String digestAlgorithm,
        boolean digestEnabled,
        boolean skipsAcl,
        List<String> enforcedSchemes,
        boolean allowsFailedSasl,
        String saslContext,
        String jaasFile,
        KerberosSettings kerberos,
        String saslSuperPassword,
        List<String> superUsers,
        String saslEverybody,
        Optional<String> x509SuperUser,
        List<String> ensembleNames,
        Set<String> providedSchemes,
        Optional<Path> rulesFile,
        boolean hasPrivatePeerNetwork,
        boolean hasJavaTrustStore) {
    static final String ACCESS_RULES = "paddock.accessRules";

    private static final List<String> SCHEMES = List.of("digest", "ip", "sasl", "x509", "world");
    private static final String PROVIDERS = "org.apache.zookeeper.server.auth.";
    private static final Map<String, String> SCHEME_OF_PROVIDER = Map.of(
            PROVIDERS + "SASLAuthenticationProvider", "sasl",
            PROVIDERS + "X509AuthenticationProvider", "x509",
            PROVIDERS + "DigestAuthenticationProvider", "digest",
            PROVIDERS + "IPAuthenticationProvider", "ip",
            PROVIDERS + "EnsembleAuthenticationProvider", "ensemble");
    private static final String DIGEST_ALGORITHM = "DigestAuthenticationProvider.digestAlg";
    private static final String SKIP_ACL = "skipACL";

    private static final String SUPER_DIGEST = "DigestAuthenticationProvider.superDigest";

    /** Copies the collections. */
    public AuthSettings {
        enforcedSchemes = List.copyOf(enforcedSchemes);
        superUsers = List.copyOf(superUsers);
        ensembleNames = List.copyOf(ensembleNames);
        providedSchemes = Set.copyOf(providedSchemes);
    }

    static AuthSettings from(SettingSource source, String jaasFile, boolean hasJavaTrustStore) throws ConfigException {
        String digestAlgorithm = digestAlgorithm(source);
        return new AuthSettings(
                superDigest(source, digestAlgorithm),
                digestAlgorithm,
                source.flag("DigestAuthenticationProvider.enabled"),
                skipsAcl(source),
                enforcedSchemes(source),
                source.flag("allowSaslFailedClients"),
                source.text("sasl.serverconfig"),
                jaasFile,
                KerberosSettings.from(source),
                source.text("SASLAuthenticationProvider.superPassword"),
                superUsers(source),
                source.text("letAnySaslUserDoX"),
                Optional.of(source.text("X509AuthenticationProvider.superUser")).filter(subject -> !subject.isEmpty()),
                SettingValues.names(source.text("ensembleAuthName")),
                providedSchemes(source),
                rulesFile(source),
                source.flag("paddock.privatePeerNetwork"),
                hasJavaTrustStore);
    }

    /** An empty value is rejected: a template whose variable is not set must not open the ensemble. */
    private static Optional<Path> rulesFile(SettingSource source) throws ConfigException {
        Optional<SettingSource.Setting> setting = source.find(ACCESS_RULES);
        if (setting.isPresent() && setting.get().plain().isEmpty()) {
            throw SettingSource.wrong(setting.get(), "expected the file with the access rules");
        }
        return setting.isPresent() ? Optional.of(source.path(setting.get())) : Optional.empty();
    }

    /** Returns whether anybody can get an identity of the scheme x509, with a certificate of any public CA. */
    public boolean trustsAnyCa(TlsSettings tls) {
        return tls.clientAuth() != TlsSettings.ClientAuth.NONE
                && tls.trustStore().isNone()
                && !hasJavaTrustStore;
    }

    /** ZooKeeper 3.9.5 enforces ACLs with every other spelling, so a lenient reading would open a protected tree. */
    private static boolean skipsAcl(SettingSource source) {
        Optional<SettingSource.Setting> found = source.find(SKIP_ACL);
        if (found.isEmpty()) {
            return false;
        }
        SettingSource.Setting setting = found.get();
        boolean skips = setting.key().equals(SKIP_ACL) && setting.value().equals("yes");
        if (!skips && !List.of("no", "false").contains(setting.plain().toLowerCase(Locale.ROOT))) {
            source.warn(
                    setting,
                    "has no effect, so ACLs are enforced: as in ZooKeeper, only the exact line skipACL=yes turns them off");
        }
        return skips;
    }

    private static String superDigest(SettingSource source, String algorithm) throws ConfigException {
        var setting = source.find(SUPER_DIGEST);
        String digest = source.text(SUPER_DIGEST);
        int colon = digest.indexOf(':');
        if (!digest.isEmpty() && (colon < 0 || !isDigest(digest.substring(colon + 1), algorithm))) {
            source.warn(
                    setting.orElseThrow(),
                    "is not a digest, so the super user is disabled: expected a name, such as super, a colon and the output of:"
                            + " printf %s super:PASSWORD | openssl dgst -" + opensslNameOf(algorithm)
                            + " -binary | base64");
        }
        return digest;
    }

    static boolean isDigest(String text, String algorithm) {
        try {
            return Base64.getDecoder().decode(text).length
                    == MessageDigest.getInstance(algorithm).getDigestLength();
        } catch (IllegalArgumentException | NoSuchAlgorithmException plainText) {
            return false;
        }
    }

    private static String opensslNameOf(String algorithm) {
        return algorithm.toLowerCase(Locale.ROOT).replace("sha-", "sha").replace('/', '-');
    }

    private static String digestAlgorithm(SettingSource source) throws ConfigException {
        String name = source.text(DIGEST_ALGORITHM);
        try {
            return MessageDigest.getInstance(name).getAlgorithm();
        } catch (NoSuchAlgorithmException e) {
            throw SettingSource.wrong(
                    source.find(DIGEST_ALGORITHM).orElseThrow(), "expected a digest algorithm that Java supports", e);
        }
    }

    private static List<String> superUsers(SettingSource source) {
        return Stream.concat(source.find("superUser").stream(), source.withPrefix("superUser.").values().stream())
                .map(SettingSource.Setting::plain)
                .filter(user -> !user.isEmpty())
                .toList();
    }

    /** Other providers are classes of the operator, which Paddock cannot use. They may refuse clients that it admits. */
    private static Set<String> providedSchemes(SettingSource source) throws ConfigException {
        Set<String> schemes = new TreeSet<>();
        for (SettingSource.Setting setting : source.withPrefix("authProvider.").values()) {
            String scheme = SCHEME_OF_PROVIDER.getOrDefault(setting.plain(), "");
            if (!scheme.isEmpty()) {
                schemes.add(scheme);
            } else if (!setting.plain().isEmpty()) {
                throw SettingSource.wrong(
                        setting, "expected ZooKeeper's provider class for digest, ip, sasl, x509 or ensemble");
            }
        }
        return schemes;
    }

    private static List<String> enforcedSchemes(SettingSource source) throws ConfigException {
        boolean isEnforced = source.flag("enforce.auth.enabled");
        List<String> schemes = SettingValues.words(source.text("enforce.auth.schemes"));
        if (source.flag("sessionRequireClientSASLAuth")) {
            return List.of("sasl");
        }
        if (!isEnforced) {
            return List.of();
        }
        if (schemes.isEmpty()) {
            throw SettingSource.wrong(
                    source.find("enforce.auth.enabled").orElseThrow(),
                    "expected enforce.auth.schemes to be set as well");
        }
        for (String scheme : schemes) {
            if (!SCHEMES.contains(scheme)) {
                throw SettingSource.wrong(
                        source.find("enforce.auth.schemes").orElseThrow(),
                        "expected one or more of the schemes " + String.join(", ", SCHEMES));
            }
        }
        return schemes;
    }

    /** Leaves out the super user's digest. */
    @Override
    public String toString() {
        return "AuthSettings[superDigest=" + Secrets.redact(superDigest) + ", digestAlgorithm=" + digestAlgorithm
                + ", digestEnabled=" + digestEnabled + ", skipsAcl=" + skipsAcl + ", enforcedSchemes=" + enforcedSchemes
                + ", allowsFailedSasl=" + allowsFailedSasl
                + ", saslContext=" + saslContext + ", jaasFile=" + jaasFile + ", kerberos=" + kerberos
                + ", saslSuperPassword="
                + Secrets.redact(saslSuperPassword) + ", superUsers=" + superUsers + ", saslEverybody=" + saslEverybody
                + ", x509SuperUser=" + x509SuperUser
                + ", ensembleNames=" + ensembleNames + ", providedSchemes=" + providedSchemes + ", rulesFile="
                + rulesFile + ", hasPrivatePeerNetwork=" + hasPrivatePeerNetwork + "]";
    }
}
