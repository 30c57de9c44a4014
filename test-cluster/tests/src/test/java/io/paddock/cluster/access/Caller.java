package io.paddock.cluster.access;

import java.util.Optional;

/** The identities with which the tests try every way into a server. */
enum Caller {
    NONE(""),
    WRONG_PASSWORD("super:guess"),
    /** May read {@code /kafka}. */
    READER("reader:r-password"),
    /** Has all permissions on {@code /kafka}, and none on {@code /solr}. */
    OWNER("owner:o-password"),
    /** Logs in by SASL and owns {@code /solr}. HTTP has no SASL, so there the same password proves nothing. */
    OTHER_SASL_USER("solr:s-password"),
    /** Has a trusted certificate that no ACL names. */
    CERTIFICATE(""),
    /** Every ACL gives it all permissions. */
    ADMINISTRATOR("admin:a-password"),
    /** No ACL names it, but {@code paddock.operators} does if it is set. */
    LISTED_OPERATOR("ops:l-password"),
    SUPER_USER("super:s-password");

    private final String login;

    Caller(String login) {
        this.login = login;
    }

    /** Returns its name and password, with a colon between them. */
    Optional<String> login() {
        return Optional.of(login).filter(text -> !text.isEmpty());
    }

    /** Returns its name in the audit log, which also has its address. */
    String auditName() {
        return this == CERTIFICATE ? "CN=app" : login.replaceFirst(":.*", "");
    }
}
