package io.paddock.server.admin.tenants;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.clients.TenantRequest;
import io.paddock.clients.TenantRow;
import io.paddock.command.ClusterMetadata;
import io.paddock.outcome.ErrorCode;
import io.paddock.quota.QuotaText;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.protocol.OperatorQuestion;
import io.paddock.server.process.Printable;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.OwnWrites;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.Rule;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.Tenant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the requests of operators about tenants, and the periodic work for the stored rules. Thread-safe. */
public final class Tenants {
    private static final Logger LOG = LoggerFactory.getLogger(Tenants.class);

    /** An attempt fails only if another change has succeeded. */
    private static final int ATTEMPTS_MAX = 20;

    private static final int REFUSALS_MAX = 100;
    private static final int ID_CHARS_MAX = 64;

    private final ServerConfig config;
    private final PublishedState state;
    private final AccessControl control;
    private final RuleStore store;
    private final TenantTrees trees;
    private final FileAgreement agreement;
    private final Function<String, ErrorCode> limits;

    @GuardedBy("this")
    private final SequencedMap<String, String> refusals = new LinkedHashMap<>();

    /** The last restore whose quotas this server has checked. */
    private volatile Optional<ClusterMetadata.RestoreOutcome> repaired = Optional.empty();

    /**
     * Loads the stored rules. Call it before the client ports open and Raft starts.
     *
     * @param limits removes the client limit with a name
     */
    public Tenants(
            ServerConfig config,
            PublishedState state,
            AccessControl control,
            OwnWrites writes,
            Function<String, ErrorCode> limits,
            AuditLog audit) {
        this.config = config;
        this.state = state;
        this.control = control;
        this.limits = limits;
        this.store = new RuleStore(state, control, writes);
        this.trees = new TenantTrees(state, writes);
        this.agreement = new FileAgreement(
                store, control, state::zxid, audit, config.limits().frameBytesMax());
        store.start();
    }

    /** Makes a change that a {@link TenantRequest} describes. */
    public Answer change(String argument, List<Identity> author, Inquiries inquiries) {
        Optional<TenantRequest> request =
                TenantRequest.parse(argument).filter(read -> read.id().length() <= ID_CHARS_MAX);
        if (request.isEmpty()) {
            return Answer.of(ErrorCode.BAD_ARGUMENTS);
        }
        TenantChange.Parts parts = new TenantChange.Parts(store, trees, control, inquiries, limits, state::zxid);
        TenantOptions options = new TenantOptions(
                request.get(),
                config.auth().digestAlgorithm(),
                config.auth().trustsAnyCa(config.clientPort().tls()));
        if (agreement.isDue() && control.stored().equals(RuleBook.EMPTY)) {
            agreement.run(inquiries);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                new TenantChange(parts, store.loaded(), options, author).run();
                return Answer.of(ErrorCode.OK);
            } catch (RefusedChangeException refused) {
                if (refused.error() != ErrorCode.BAD_VERSION || attempt == ATTEMPTS_MAX) {
                    remember(request.get().id(), String.valueOf(refused.getMessage()));
                    return Answer.of(refused.error());
                }
            }
        }
    }

    private synchronized void remember(String id, String reason) {
        refusals.putLast(id, reason);
        if (refusals.size() > REFUSALS_MAX) {
            refusals.pollFirstEntry();
        }
    }

    private synchronized String refusalOf(String id) {
        return refusals.getOrDefault(id, "");
    }

    /** Answers a read. {@code docs/internals/formats.md#reserved-paths} has the arguments and the lines. */
    public Answer read(String argument, Inquiries inquiries) {
        String[] words = argument.split("=", 2);
        String value = words.length == 2 ? words[1] : "";
        return switch (words[0]) {
            case "", "after" ->
                Answer.of("mode=" + control.current().rules().mode().word() + "\n" + page(value));
            case "name" ->
                Optional.ofNullable(control.stored().tenants().get(value))
                        .filter(tenant -> !tenant.isRemoved())
                        .map(tenant -> Answer.of(details(tenant, inquiries)))
                        .orElse(Answer.of(""));
            case "refusal" -> Answer.of(Printable.of(refusalOf(value)));
            default -> Answer.of(ErrorCode.BAD_ARGUMENTS);
        };
    }

    private String page(String after) {
        return control.stored().tenants().tailMap(after + "\0").values().stream()
                .filter(tenant -> !tenant.isRemoved())
                .limit(TenantRow.PAGE)
                .map(this::lineOf)
                .collect(Collectors.joining());
    }

    private String lineOf(Tenant tenant) {
        QuotaText used = trees.usageOf(tenant.root());
        TenantRow row = new TenantRow(
                tenant.name(),
                Printable.of(Rule.nameOf(tenant.login())),
                tenant.root(),
                Math.max(0, used.count()),
                tenant.limits().nodes(),
                Math.max(0, used.bytes()),
                tenant.limits().bytes(),
                tenant.limits().rate(),
                !tenant.passwords().old().isEmpty());
        return "tenant=" + row.line() + "\n";
    }

    private String details(Tenant tenant, Inquiries inquiries) {
        AccessRules rules = control.current().rules();
        StringBuilder text = new StringBuilder("mode=" + rules.mode().word() + "\n" + lineOf(tenant));
        rules.all().stream()
                .filter(rule -> rules.tenantOf(rule.identity()).equals(Optional.of(tenant)))
                .limit(OperatorQuestion.ITEMS_MAX)
                .forEach(rule -> text.append("rule=" + rule.line() + "\t" + Permission.letters(rule.permissions())
                        + "\t" + rule.path() + "\n"));
        Logins logins = Logins.of(tenant.login(), tenant.passwords().current(), inquiries);
        text.append("connections=" + logins.count() + "\nold.connections=" + logins.otherCount() + "\n");
        logins.others()
                .forEach((server, clients) ->
                        clients.forEach(client -> text.append("old=" + server + " " + client.line() + "\n")));
        logins.silentServers().forEach(server -> text.append("silent=" + server + "\n"));
        return text.toString();
    }

    /** Returns whether {@link #maintain} has work. Does not block. */
    public boolean hasWork(boolean leads) {
        return agreement.isDue() || (leads && needsRepair());
    }

    private boolean needsRepair() {
        return control.current().isShared()
                && !control.stored().tenants().isEmpty()
                && !repaired.equals(Optional.of(state.machine().metadata().lastRestore()));
    }

    /** Stores the rules of the file if they are new. The leader also repairs the quotas. For one thread at a time. */
    public void maintain(boolean leads, Inquiries inquiries) {
        if (agreement.isDue()) {
            agreement.run(inquiries);
        }
        if (leads && needsRepair()) {
            ClusterMetadata.RestoreOutcome last = state.machine().metadata().lastRestore();
            try {
                trees.repair(store);
                repaired = Optional.of(last);
            } catch (RefusedChangeException refused) {
                LOG.debug("the quotas of the tenants are not repaired yet: {}", refused.getMessage());
            }
        }
    }
}
