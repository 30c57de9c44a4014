package io.paddock.server.admin.operations;

import io.paddock.acl.Identity;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.server.request.wire.Call;
import io.paddock.server.security.auth.AccessPolicy;
import java.util.List;
import java.util.Optional;

/**
 * The client that has sent a request, and whether it is an operator.
 *
 * @param grant present if that depends on the ACLs in the tree, which may change
 * @param session its session, for a request that depends on no rights; otherwise 0
 */
public record Sender(List<Identity> identities, Rights rights, Optional<Grant> grant, long session) {

    /** Creates a client whose session does not matter. */
    public Sender(List<Identity> identities, Rights rights, Optional<Grant> grant) {
        this(identities, rights, grant, 0);
    }

    /** The reason for which a client is an operator, with its name in the audit log. */
    public enum Rights {
        NONE("none"),
        /** It has all permissions on every znode, which does not make it trusted. */
        ACLS("acls"),
        /** {@code paddock.operators} lists it. */
        LISTED("listed"),
        SUPER("super");

        private final String word;

        Rights(String word) {
            this.word = word;
        }

        /** Returns the name in the audit log. */
        public String word() {
            return word;
        }
    }

    /** Returns a client whose rights do not depend on the tree. */
    static Sender of(List<Identity> identities, Rights rights) {
        return new Sender(identities, rights, Optional.empty());
    }

    Sender in(long ownSession) {
        return new Sender(identities, rights, grant, ownSession);
    }

    /** Returns whether the client is an operator. */
    public boolean isOperator() {
        return rights != Rights.NONE;
    }

    /**
     * Returns whether the client may use the past, tenants and limits, and see the users of other clients. A reader of the data
     * directory may do so even if it is no operator, because that directory has all data.
     */
    public boolean isTrusted() {
        return isNamed() || identities.contains(AccessPolicy.DATA_READER);
    }

    boolean maySend(Call.Operate wanted) {
        return switch (wanted.request().senders()) {
            case ALL -> true;
            case NAMED -> isNamed();
            case OPERATORS -> isOperator();
            case TRUSTED -> isTrusted();
        };
    }

    /** Returns whether the configuration names the client. Other operators cannot disturb its work. */
    public boolean isNamed() {
        return rights == Rights.LISTED || rights == Rights.SUPER;
    }
}
