package io.paddock.machine;

import io.paddock.command.Command;
import io.paddock.command.Request;
import io.paddock.outcome.ErrorCode;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import io.paddock.tree.ZnodeOwner;
import java.security.MessageDigest;

/** Applies commands to sessions, and checks the session of each request. Only for the apply thread. */
final class SessionCommands {

    private final Overlay overlay;
    private final SessionOverlay sessions;
    private final NodeCommands nodes;

    SessionCommands(Overlay overlay, SessionOverlay sessions, NodeCommands nodes) {
        this.overlay = overlay;
        this.sessions = sessions;
        this.nodes = nodes;
    }

    /**
     * Checks that the session exists and belongs to the request's owner. The server's own commands, with session 0, always
     * pass.
     */
    ErrorCode check(Request request) {
        if (request.sessionId() == 0) {
            return ErrorCode.OK;
        }
        return checkExisting(request.sessionId(), request.owner(), request.command());
    }

    private ErrorCode checkExisting(long sessionId, Owner owner, Command command) {
        Session session = sessions.find(sessionId);
        if (!session.exists()) {
            return ErrorCode.SESSION_EXPIRED;
        }
        if (session.isEnding()) {
            boolean ends = command instanceof Command.CloseSession || command instanceof Command.ExpireSession;
            return ends ? ErrorCode.OK : ErrorCode.SESSION_EXPIRED;
        }
        Owner actual = session.owner();
        return actual.connection() == owner.connection() && actual.server() == owner.server()
                ? ErrorCode.OK
                : ErrorCode.SESSION_MOVED;
    }

    /** Creates a session. Refuses an id that is invalid or taken, which means that the server's numbering is broken. */
    ErrorCode create(Transaction tx, Request request, Command.CreateSession command) {
        long id = request.sessionId();
        if (ZnodeOwner.kindOf(id) != ZnodeOwner.Kind.EPHEMERAL
                || sessions.find(id).exists()) {
            return ErrorCode.SYSTEM_ERROR;
        }
        set(tx, new Session(id, command.password(), command.timeoutMs(), request.owner()));
        return ErrorCode.OK;
    }

    ErrorCode attach(Transaction tx, Request request, Command.AttachSession command) {
        Session session = sessions.find(request.sessionId());
        if (!session.exists()
                || session.isEnding()
                || !MessageDigest.isEqual(
                        session.password().array(), command.password().array())) {
            return ErrorCode.SESSION_EXPIRED;
        }
        set(tx, new Session(session.id(), session.password(), command.timeoutMs(), request.owner()));
        return ErrorCode.OK;
    }

    private void set(Transaction tx, Session session) {
        put(session);
        tx.sets(session);
    }

    private void put(Session session) {
        long before = digestOf(sessions.find(session.id()));
        overlay.addToDigest(SessionTable.digestOf(session) - before);
        sessions.put(session);
    }

    /**
     * Checks an expiry. It is refused if the session has moved to another connection since the leader last heard from
     * it.
     */
    ErrorCode checkExpiry(Command.ExpireSession command) {
        return checkExisting(command.sessionId(), command.lastOwner(), command);
    }

    /**
     * Ends a session and deletes its ephemerals, ordered by path. If they cost too much for one request, it deletes the
     * first ones and leaves the request unfinished. The session is {@link Session#ending} then. So no client continues
     * with a part of its ephemerals, and the session expires even if the request never comes again.
     */
    void end(Transaction tx, long sessionId) {
        SessionOverlay.Ephemerals first =
                sessions.ephemerals(sessionId, tx.meter().requestLeft());
        boolean areRemoved = nodes.removeEphemerals(tx, first.paths(), sessionId);
        if (!areRemoved || !first.isAll()) {
            Session ending = sessions.find(sessionId).ending();
            put(ending);
            tx.beginsToEnd(ending);
            return;
        }
        overlay.addToDigest(-digestOf(sessions.find(sessionId)));
        sessions.end(sessionId);
        tx.ends(sessionId);
    }

    private static long digestOf(Session session) {
        return session.exists() ? SessionTable.digestOf(session) : 0;
    }
}
