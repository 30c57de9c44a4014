package io.paddock.server.config;

/**
 * The names of Kerberos clients in ACLs.
 *
 * @param rules {@code security.auth_to_local}, in the form that Hadoop has
 * @param removesHost {@code kerberos.removeHostFromPrincipal}
 * @param removesRealm {@code kerberos.removeRealmFromPrincipal}
 */
public record KerberosSettings(String rules, boolean removesHost, boolean removesRealm) {

    static KerberosSettings from(SettingSource source) throws ConfigException {
        return new KerberosSettings(
                source.text("security.auth_to_local"),
                source.flag("kerberos.removeHostFromPrincipal"),
                source.flag("kerberos.removeRealmFromPrincipal"));
    }
}
