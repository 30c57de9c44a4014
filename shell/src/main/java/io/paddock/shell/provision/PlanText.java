package io.paddock.shell.provision;

import io.paddock.shell.output.Json;
import io.paddock.shell.tree.AclText;
import io.paddock.shell.tree.Content;
import io.paddock.shell.tree.ZnodeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats a plan for people, with one line per change, or for programs. The same plan always results in the same text.
 */
public final class PlanText {
    private static final int SHOWN_MAX = 160;
    private static final String SECRET = "(secret)";

    private PlanText() {}

    /** Returns lines with + - or ~, the path, the old and the new value, and then the totals. */
    public static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.changes().forEach(change -> lines.add(line(change)));
        lines.add(totals(plan));
        return lines;
    }

    /**
     * Returns the same for a comparison: + for znodes that only the right tree has, - for those that only the left one
     * has.
     */
    public static List<String> differences(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.changes().forEach(change -> lines.add(line(change)));
        lines.add(
                plan.isEmpty()
                        ? "No differences"
                        : plan.count(PlanStep.Kind.CREATE) + " only right, "
                                + plan.countOfUpdates() + " different, "
                                + plan.count(PlanStep.Kind.DELETE) + " only left");
        return lines;
    }

    /** Returns the plan as a JSON object. */
    public static Json json(Plan plan) {
        return Json.object("root", Json.string(plan.root()))
                .and(
                        "changes",
                        Json.array(plan.changes().stream().map(PlanText::json).toList()))
                .and("notInSource", Json.strings(plan.extra()));
    }

    /** Returns the numbers of changes as a line, without paths or data. */
    public static String totals(Plan plan) {
        String extra =
                plan.extra().isEmpty() ? "" : "; " + plan.extra().size() + " not in the source (--prune removes them)";
        return (plan.isEmpty() ? "Nothing to do" : sum(plan)) + extra;
    }

    /** Returns the same as a JSON object. */
    public static Json totalsJson(Plan plan) {
        return Json.object("root", Json.string(plan.root()))
                .and("toCreate", Json.number(plan.count(PlanStep.Kind.CREATE)))
                .and("toChange", Json.number(plan.countOfUpdates()))
                .and("toDelete", Json.number(plan.count(PlanStep.Kind.DELETE)));
    }

    private static String sum(Plan plan) {
        return plan.count(PlanStep.Kind.CREATE) + " to create, "
                + plan.countOfUpdates() + " to change, "
                + plan.count(PlanStep.Kind.DELETE) + " to delete";
    }

    private static String line(PlanStep change) {
        return switch (change.kind()) {
            case CREATE ->
                "+ " + change.path() + " " + shown(change, change.after()) + aclUnlessOpen(change.after())
                        + (change.after().kind().isPersistent()
                                ? ""
                                : " " + change.after().kind().text());
            case SET ->
                "~ " + change.path() + " " + shown(change, change.before()) + " -> " + shown(change, change.after());
            case SET_ACL ->
                "~ " + change.path() + " acl "
                        + AclText.text(change.before().acl()) + " -> "
                        + AclText.text(change.after().acl());
            case SET_SEQUENCE ->
                "~ " + change.path() + " sequence " + change.before().sequence() + " -> "
                        + change.after().sequence();
            case DELETE -> "- " + change.path() + " " + shown(change, change.before());
        };
    }

    private static String aclUnlessOpen(State state) {
        String acl = AclText.text(state.acl());
        return acl.equals(Export.OPEN) ? "" : " acl " + acl;
    }

    private static String shown(PlanStep change, State state) {
        Content content = state.content();
        if (change.isSecret()) {
            return SECRET;
        }
        if (content.isNull()) {
            return "null";
        }
        if (content.printable().isEmpty()) {
            return "(" + content.size() + " bytes, " + Digest.of(content).substring(0, Digest.SHORT) + ")";
        }
        String text = content.printable().get();
        if (text.length() <= SHOWN_MAX) {
            return Json.string(text).toString();
        }
        int end = text.offsetByCodePoints(0, Math.min(SHOWN_MAX, text.codePointCount(0, text.length())));
        return Json.string(text.substring(0, end)) + "... (" + content.size() + " bytes, "
                + Digest.of(content).substring(0, Digest.SHORT) + ")";
    }

    private static Json json(PlanStep change) {
        Json json = Json.object("change", Json.string(change.kind().name().toLowerCase(Locale.ROOT)))
                .and("path", Json.string(change.path()));
        return switch (change.kind()) {
            case CREATE -> {
                Json created = json.and("after", value(change, change.after())).and("acl", acl(change.after()));
                ZnodeKind kind = change.after().kind();
                yield kind.isPersistent() ? created : created.and("kind", Json.string(kind.text()));
            }
            case SET_SEQUENCE ->
                json.and("before", Json.number(change.before().sequence()))
                        .and("after", Json.number(change.after().sequence()));
            case SET -> json.and("before", value(change, change.before())).and("after", value(change, change.after()));
            case SET_ACL -> json.and("before", acl(change.before())).and("after", acl(change.after()));
            case DELETE -> json.and("before", value(change, change.before()));
        };
    }

    private static Json acl(State state) {
        return Json.string(AclText.text(state.acl()));
    }

    private static Json value(PlanStep change, State state) {
        Content content = state.content();
        if (change.isSecret()) {
            return Json.object("secret", Json.bool(true));
        }
        if (content.isNull()) {
            return Json.object("data", Json.NULL);
        }
        return content.text()
                .map(text -> Json.object("data", Json.string(text)))
                .orElseGet(() -> Json.object("base64", Json.string(content.base64())));
    }
}
