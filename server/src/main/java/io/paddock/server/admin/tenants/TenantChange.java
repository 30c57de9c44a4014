package io.paddock.server.admin.tenants;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.clients.TenantRequest;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaText;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.FileRules;
import io.paddock.server.security.rules.Rule;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleMode;
import io.paddock.server.security.rules.RuleRecords;
import io.paddock.server.security.rules.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt of an operator's change. It decides on the rules as they were loaded, and fails with BadVersion if another
 * command has changed them meanwhile. Waits for the log and for the other servers.
 */
record TenantChange(Parts parts, RuleStore.Loaded before, TenantOptions options, List<Identity> author) {

    /** Including removed ones. */
    static final int TENANTS_MAX = 10_000;

    /**
     * @param limits removes the client limit with a name
     * @param zxid returns the last transaction
     */
    record Parts(
            RuleStore store,
            TenantTrees trees,
            AccessControl control,
            Inquiries inquiries,
            Function<String, ErrorCode> limits,
            LongSupplier zxid) {}

    private TenantRequest request() {
        return options.request();
    }

    private RuleBook book() {
        return before.book();
    }

    void run() throws RefusedChangeException {
        if (!parts.control().current().isShared()) {
            throw RefusedChangeException.conflict(
                    "The ensemble still writes the format of an earlier release; run 'upgrade finalize' first");
        }
        if (book().equals(RuleBook.EMPTY) && parts.control().own().isPresent()) {
            throw RefusedChangeException.conflict(
                    "This server follows a file with access rules that no majority of the voters has,"
                            + " and the command would end them. Give all servers the same paddock.accessRules, or none");
        }
        switch (request().action()) {
            case "mode" -> setMode();
            case "add" -> add();
            case "set" -> set(existing());
            case "rotate" -> rotate(withPassword());
            case "finish" -> finish(withPassword());
            case "remove" -> remove();
            default ->
                throw RefusedChangeException.invalid(
                        "This server does not know the action " + request().action());
        }
    }

    private void commit(Command first, List<Command> others) throws RefusedChangeException {
        parts.store()
                .commit(before, Stream.concat(Stream.of(first), others.stream()).toList(), author);
    }

    private void setMode() throws RefusedChangeException {
        options.allowOnly();
        boolean isOfFile = request().name().equals("file");
        Optional<FileRules> file = parts.control().current().rules().book().file();
        if (isOfFile && file.isEmpty()) {
            throw RefusedChangeException.conflict(
                    "The ensemble has no rules from a file, so that would turn the rules off");
        }
        RuleMode mode = (isOfFile
                        ? file.map(FileRules::mode)
                        : RuleMode.of(request().name()))
                .orElseThrow(() -> RefusedChangeException.invalid("The mode must be trial, enforce, off or file"));
        if (mode == RuleMode.ENFORCE && !parts.control().mayEnforce()) {
            throw RefusedChangeException.conflict("The rules cannot be enforced, because " + AccessControl.OPEN_PEERS);
        }
        byte[] data = isOfFile ? RuleRecords.encodeModeOfFile() : RuleRecords.encode(mode);
        commit(RuleStore.put(RuleRecords.MODE, data, parts.store().has(RuleRecords.MODE)), List.of());
    }

    private void add() throws RefusedChangeException {
        options.allowOnly("root", "subject", "sasl", "nodes", "bytes", "rate", "grant", "now", "keep-password");
        String name = request().name();
        if (!TenantOptions.NAME.matcher(name).matches()) {
            throw RefusedChangeException.invalid(
                    "A name has up to 64 letters, digits and the signs . _ -, and begins with a letter or a digit");
        }
        String root = options.root();
        Identity login = options.login();
        Tenant.Limits limits = options.limits(TenantOptions.DEFAULTS);
        List<Rule> rules = options.rules(login, root, List.of(), parts.zxid().getAsLong());
        if (!parts.control().isOn()) {
            throw RefusedChangeException.conflict(
                    "The access rules are off, so nothing would confine or protect a tenant."
                            + " Run 'access mode enforce' first, or 'access mode trial' if applications already use this ensemble");
        }
        requireFree(name, root, login);
        List<Command> steps = new ArrayList<>();
        Optional<Tenant> predecessor = Optional.ofNullable(book().tenants().get(name));
        if (predecessor.isEmpty()) {
            steps.addAll(roomFor(name));
        } else if (!predecessor.get().login().equals(login)) {
            Tenant former = predecessor.get().withoutName();
            steps.addAll(roomFor(former.name()));
            steps.add(RuleStore.put(former, book()));
        }
        Tenant tenant = new Tenant(name, login, root, firstPasswords(login, root), limits, rules);
        parts.trees().requireNoOtherQuota(root);
        parts.trees().prepare(root, author);
        try {
            requireFit(tenant, Tenant.Limits.NONE);
        } catch (RefusedChangeException tooLarge) {
            parts.store().commit(before, TenantTrees.unlimiting(root), author);
            throw tooLarge;
        }
        steps.add(TenantTrees.limiting(tenant));
        commit(RuleStore.put(tenant, book()), steps);
    }

    private void requireFree(String name, String root, Identity login) throws RefusedChangeException {
        if (parts.control().namesOperator(login)) {
            throw RefusedChangeException.conflict(
                    Rule.nameOf(login) + " is the name of an operator; choose another one");
        }
        List<Identity> spellings = AccessRules.spellingsOf(login);
        for (Tenant other : book().present()) {
            if (other.name().equals(name)) {
                throw RefusedChangeException.conflict(
                        "The tenant " + name + " exists; 'tenant set' and 'tenant rotate' change it");
            }
            if (spellings.contains(other.login())) {
                throw RefusedChangeException.conflict("The tenant " + other.name() + " has this login");
            }
        }
        requireApart(root);
    }

    private void requireApart(String root) throws RefusedChangeException {
        for (Tenant other : book().present()) {
            if (ZnodePath.isWithin(root, other.root()) || ZnodePath.isWithin(other.root(), root)) {
                throw RefusedChangeException.conflict(
                        root + " overlaps " + other.root() + ", the root of the tenant " + other.name());
            }
        }
    }

    /** Returns the step that forgets a removed tenant, if there are too many. Its login must not return with the file. */
    private List<Command> roomFor(String name) throws RefusedChangeException {
        if (book().tenants().size() < TENANTS_MAX || book().tenants().containsKey(name)) {
            return List.of();
        }
        Set<String> named = fileRules().map(Rule::name).collect(Collectors.toSet());
        return book().tenants().values().stream()
                .filter(other -> other.isRemoved() && !named.contains(Rule.nameOf(other.login())))
                .filter(other -> !other.name().equals(request().name()))
                .findFirst()
                .map(other -> List.of(RuleStore.removal(RuleRecords.nameOf(other))))
                .orElseThrow(() -> RefusedChangeException.conflict(
                        "The ensemble has " + TENANTS_MAX + " tenants; remove one first"));
    }

    private Stream<Rule> fileRules() {
        return parts.control().current().rules().book().file().stream().flatMap(file -> file.all().stream());
    }

    /** From now on, no other password of this user counts. So one that is in use must be kept, or ended on purpose. */
    private Tenant.Passwords firstPasswords(Identity login, String root) throws RefusedChangeException {
        if (!login.scheme().equals(AclScheme.DIGEST)) {
            return Tenant.Passwords.NONE;
        }
        String user = Rule.nameOf(login);
        boolean wasRemoved = parts.control().current().rules().tenantOf(login).isPresent();
        List<String> known = Stream.concat(
                        fileRules().map(Rule::identity), parts.trees().identitiesAt(root))
                .filter(identity -> !wasRemoved && Rule.nameOf(identity).equals(user))
                .map(Identity::id)
                .distinct()
                .toList();
        if (request().has("keep-password")) {
            if (known.isEmpty()) {
                throw RefusedChangeException.conflict("Neither the file nor the ACL of " + root
                        + " has a valid password of " + user + " to keep; pass it with --password");
            }
            return new Tenant.Passwords(known, List.of());
        }
        List<String> current = List.of(options.password());
        if (!request().has("now")) {
            String remedy = ". Keep it with --keep-password or --password, or end it at once with --now";
            if (!known.isEmpty() && !known.containsAll(current)) {
                throw RefusedChangeException.conflict(
                        "The file or the ACL of " + root + " has another password of " + user + remedy);
            }
            Logins logins = Logins.of(login, current, parts.inquiries());
            if (logins.otherCount() > 0) {
                throw RefusedChangeException.conflict(
                        user + " has another password on " + logins.describeOthers() + remedy);
            }
        }
        return new Tenant.Passwords(current, List.of());
    }

    /** A limit that the operator has not chosen must leave room, and none may stop an application at once. */
    private void requireFit(Tenant tenant, Tenant.Limits earlier) throws RefusedChangeException {
        QuotaText used = parts.trees().usageOf(tenant.root());
        requireFit("nodes", used.count(), tenant.limits().nodes(), earlier.nodes(), tenant.root());
        requireFit("bytes", used.bytes(), tenant.limits().bytes(), earlier.bytes(), tenant.root());
    }

    private void requireFit(String key, long used, long limit, long earlier, String root)
            throws RefusedChangeException {
        long needed = request().value(key).isPresent() ? used : 2 * used;
        if (limit != earlier && limit != Tenant.Limits.UNLIMITED && needed > limit) {
            throw RefusedChangeException.conflict(root + " already has " + used + " " + key + ", so a limit of " + limit
                    + " would stop its application; choose a higher one with --" + key);
        }
    }

    private Tenant existing() throws RefusedChangeException {
        return Optional.ofNullable(book().tenants().get(request().name()))
                .filter(tenant -> !tenant.isRemoved())
                .orElseThrow(this::missing);
    }

    private RefusedChangeException missing() {
        String name = request().name();
        boolean isInFile = !book().tenants().containsKey(name)
                && fileRules().anyMatch(rule -> rule.name().equals("digest:" + name));
        return new RefusedChangeException(
                ErrorCode.NO_NODE,
                "There is no tenant " + name
                        + (isInFile
                                ? ". Only the file names this user; 'tenant add' makes it a tenant"
                                : "; 'tenant list' lists them"));
    }

    private void set(Tenant tenant) throws RefusedChangeException {
        options.allowOnly("nodes", "bytes", "rate", "grant");
        Tenant changed = new Tenant(
                tenant.name(),
                tenant.login(),
                tenant.root(),
                tenant.passwords(),
                options.limits(tenant.limits()),
                options.rules(
                        tenant.login(),
                        tenant.root(),
                        tenant.rules(),
                        parts.zxid().getAsLong()));
        parts.trees().prepare(tenant.root(), author);
        requireFit(changed, tenant.limits());
        commit(RuleStore.put(changed, book()), List.of(TenantTrees.limiting(changed)));
    }

    private Tenant withPassword() throws RefusedChangeException {
        options.allowOnly("now");
        Tenant tenant = existing();
        if (!tenant.hasPassword()) {
            throw RefusedChangeException.conflict(
                    "The tenant " + tenant.name() + " has no password, but the login " + Rule.nameOf(tenant.login())
                            + ". To end that login, remove the tenant, and add it with another one");
        }
        return tenant;
    }

    private void rotate(Tenant tenant) throws RefusedChangeException {
        String password = options.password();
        Tenant.Passwords earlier = tenant.passwords();
        if (earlier.current().contains(password)) {
            throw RefusedChangeException.conflict("The tenant " + tenant.name() + " has this password already");
        }
        if (!request().has("now") && !earlier.old().isEmpty()) {
            throw RefusedChangeException.conflict(
                    "The last rotation is not finished, and a third password would end the first; run 'tenant rotate "
                            + tenant.name() + " --finish'");
        }
        List<String> old = request().has("now") ? List.of() : earlier.current();
        commit(RuleStore.put(tenant.with(new Tenant.Passwords(List.of(password), old)), book()), List.of());
    }

    private void finish(Tenant tenant) throws RefusedChangeException {
        List<String> current = tenant.passwords().current();
        if (tenant.passwords().old().isEmpty()) {
            return;
        }
        if (!request().has("now")) {
            Logins logins = Logins.of(tenant.login(), current, parts.inquiries());
            if (logins.otherCount() > 0) {
                throw RefusedChangeException.conflict("The old password is still in use on " + logins.describeOthers()
                        + "; 'tenant show' lists them, and --now ends it anyway");
            }
            if (!logins.silentServers().isEmpty()) {
                throw RefusedChangeException.conflict(
                        "Server " + logins.silentServers().getFirst()
                                + " does not answer, and may have clients with the old password; --now ends it anyway");
            }
        }
        commit(RuleStore.put(tenant.with(new Tenant.Passwords(current, List.of())), book()), List.of());
    }

    /** Can be repeated, which completes an interrupted removal. */
    private void remove() throws RefusedChangeException {
        options.allowOnly("delete-data");
        Tenant tenant =
                Optional.ofNullable(book().tenants().get(request().name())).orElseThrow(this::missing);
        if (!tenant.isRemoved()) {
            commit(RuleStore.put(tenant.removed(), book()), TenantTrees.unlimiting(tenant.root()));
        } else if (request().has("delete-data")) {
            requireApart(tenant.root());
        }
        if (book().present().stream()
                .noneMatch(other -> !other.equals(tenant) && other.login().equals(tenant.login()))) {
            ErrorCode unlimited = parts.limits().apply(Rule.nameOf(tenant.login()));
            RefusedChangeException.requireDone(unlimited == ErrorCode.NO_NODE ? ErrorCode.OK : unlimited);
        }
        if (request().has("delete-data") && !parts.trees().deleteSome(tenant.root(), author)) {
            throw new RefusedChangeException(
                    ErrorCode.NOT_EMPTY,
                    "The tenant is removed, and a part of its data is deleted; repeat the request for the rest");
        }
    }
}
