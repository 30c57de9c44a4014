package io.paddock.server.client.limit;

import io.paddock.acl.Identity;
import io.paddock.server.metrics.Flood;
import io.paddock.server.metrics.Floods;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.Tenant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The limits that this server enforces until they next change. Thread-safe; compared by identity. */
public final class ActiveLimits {
    /** No limits. */
    public static final ActiveLimits NONE = new ActiveLimits(List.of(), identities -> false, 0);

    /** The strictest first. */
    private final List<Pace> paces;

    private final Predicate<List<Identity>> isExempt;

    /** Has only sessions with ephemerals, of which blocked clients get no new ones. */
    private final Map<Long, Optional<ClientName>> blockedSessions = new ConcurrentHashMap<>();

    /** There may be thousands, and none blocks. */
    private final Map<ClientName, Pace> ofTenants = new HashMap<>();

    /** @param isExempt whether the configuration names a client as an operator */
    public ActiveLimits(List<ClientLimit> limits, Predicate<List<Identity>> isExempt, long nowNanos) {
        this(limits, List.of(), new Floods(), isExempt, nowNanos);
    }

    /** Adds the rates of tenants, and tells {@code floods} of each tenant that uses up its rate. */
    public ActiveLimits(
            List<ClientLimit> limits,
            List<Tenant> tenants,
            Floods floods,
            Predicate<List<Identity>> isExempt,
            long nowNanos) {
        for (Tenant tenant : tenants) {
            if (tenant.limits().rate() > 0) {
                Pace pace = new Pace(
                        new ClientLimit(
                                ClientName.of(tenant.login()), tenant.limits().rate(), 0),
                        nowNanos,
                        fullNanos -> floods.note(new Flood(Flood.Cause.RATE, tenant.name()), fullNanos));
                AccessRules.spellingsOf(tenant.login()).forEach(login -> ofTenants.put(ClientName.of(login), pace));
            }
        }
        this.paces = limits.stream()
                .sorted(Comparator.comparingInt(ClientLimit::rate))
                .map(limit -> new Pace(limit, nowNanos))
                .toList();
        this.isExempt = isExempt;
    }

    /** Returns whether there is no limit. */
    public boolean isEmpty() {
        return paces.isEmpty() && ofTenants.isEmpty();
    }

    /** Returns the number of limits, without those of tenants. */
    public int size() {
        return paces.size();
    }

    /** Returns whether a limit for this name would apply to a client. */
    public boolean covers(ClientName name, List<Identity> identities) {
        return name.matches(identities) && !isExempt.test(identities);
    }

    /** Returns the pace of the strictest limit that applies to a client. */
    public Optional<Pace> paceOf(List<Identity> identities) {
        return Stream.concat(
                        paces.stream().filter(pace -> pace.limit().client().matches(identities)),
                        identities.stream()
                                .map(ClientName::of)
                                .map(ofTenants::get)
                                .filter(Objects::nonNull))
                .min(Comparator.comparingInt(pace -> pace.limit().rate()))
                .filter(pace -> !isExempt.test(identities));
    }

    /** Records the session of a blocked client, because a handshake shows no user. */
    public void disconnected(long session, List<Identity> identities, BooleanSupplier hasEphemerals) {
        Optional<ClientName> block = paces.stream()
                .map(Pace::limit)
                .filter(limit -> limit.isBlock() && limit.client().matches(identities))
                .map(ClientLimit::client)
                .findFirst();
        if (block.isPresent() && hasEphemerals.getAsBoolean()) {
            // An operator stays exempt if its next connection ends before it has authenticated.
            blockedSessions.putIfAbsent(session, block.filter(name -> !isExempt.test(identities)));
        }
    }

    /** Returns the name under which a session was blocked. */
    public Optional<ClientName> blockOf(long session) {
        return blockedSessions.getOrDefault(session, Optional.empty());
    }
}
