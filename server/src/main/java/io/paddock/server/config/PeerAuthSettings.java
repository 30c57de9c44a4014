package io.paddock.server.config;

import io.paddock.server.config.SettingSource.Setting;
import java.util.regex.Pattern;

/**
 * SASL between servers: {@code quorum.auth.*}.
 *
 * @param isEnabled {@code enableSasl}: servers that authenticate are accepted
 * @param isOffered {@code learnerRequireSasl}: this server authenticates when it connects to others
 * @param isRequired {@code serverRequireSasl}: servers that do not authenticate are refused
 * @param connectingSection {@code learner.saslLoginContext}: the JAAS section with this server's own credentials
 * @param acceptingSection {@code server.saslLoginContext}: the JAAS section for the servers that connect to this one
 * @param servicePrincipal {@code kerberos.servicePrincipal}: the Kerberos principal of the server to connect to, where
 *     the host {@code _HOST} means that server's host
 */
public record PeerAuthSettings(
        boolean isEnabled,
        boolean isOffered,
        boolean isRequired,
        String connectingSection,
        String acceptingSection,
        String servicePrincipal) {

    private static final String ENABLED = "quorum.auth.enableSasl";
    private static final String OFFERED = "quorum.auth.learnerRequireSasl";
    private static final String REQUIRED = "quorum.auth.serverRequireSasl";
    private static final String PRINCIPAL = "quorum.auth.kerberos.servicePrincipal";
    private static final Pattern PRINCIPAL_FORM = Pattern.compile("[^/@]+/[^/@]+(@[^/@]+)?");

    static PeerAuthSettings from(SettingSource source) throws ConfigException {
        PeerAuthSettings settings = new PeerAuthSettings(
                source.flag(ENABLED),
                source.flag(OFFERED),
                source.flag(REQUIRED),
                source.text("quorum.auth.learner.saslLoginContext"),
                source.text("quorum.auth.server.saslLoginContext"),
                source.text(PRINCIPAL));
        if (settings.isOffered() && !settings.isEnabled()) {
            throw needs(source, OFFERED, ENABLED);
        }
        if (settings.isRequired() && !settings.isEnabled()) {
            throw needs(source, REQUIRED, ENABLED);
        }
        if (settings.isRequired() && !settings.isOffered()) {
            throw needs(source, REQUIRED, OFFERED);
        }
        if (settings.isEnabled()
                && !PRINCIPAL_FORM.matcher(settings.servicePrincipal()).matches()) {
            throw SettingSource.wrong(source.find(PRINCIPAL).orElseThrow(), "expected name/host or name/_HOST");
        }
        return settings;
    }

    private static ConfigException needs(SettingSource source, String name, String needed) {
        Setting setting = source.find(name).orElseThrow();
        return SettingSource.wrong(setting, "expected " + needed + "=true to be set as well");
    }
}
