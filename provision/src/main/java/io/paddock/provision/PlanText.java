package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.text.TerminalText;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.ZnodeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Formats a plan for people, with one line per change, or for programs. The same plan always results in the same text.
 */
public final class PlanText {
    /** Precedes the lines of a value, so that only the line of a znode begins with a sign. */
    public static final String INDENT = "    ";

    private static final int SHOWN_MAX = 160;
    private static final String SECRET = "(secret)";
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private PlanText() {}

    /** Returns lines with + - or ~, the path, the old and the new value, and then the totals. */
    public static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.changes().forEach(change -> addLines(lines, change));
        lines.add(totals(plan));
        return lines;
    }

    /**
     * Returns the same for a comparison: + for znodes that only the right tree has, - for those that only the left one
     * has.
     */
    public static List<String> differences(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.changes().forEach(change -> addLines(lines, change));
        lines.add(
                plan.isEmpty()
                        ? "No differences"
                        : plan.count(PlanStep.Kind.CREATE) + " only right, "
                                + plan.countOfUpdates() + " different, "
                                + plan.count(PlanStep.Kind.DELETE) + " only left");
        return lines;
    }

    /** Returns the plan for a pull request, with all lines of new and deleted values after the warnings and notes. */
    public static List<String> markdown(Plan plan, String source, Collection<String> warnings, List<String> notes) {
        List<String> steps = new ArrayList<>();
        for (PlanStep change : plan.changes()) {
            List<String> changed = changedLines(change);
            steps.add(TerminalText.of(changed.isEmpty() ? line(change) : heading(change)));
            // The sign in the first column decides the colour.
            changed.forEach(line -> steps.add(line.charAt(0) + INDENT + line.substring(1)));
        }
        List<String> lines =
                new ArrayList<>(List.of("### Plan of " + code(source) + " for " + code(plan.root()), "", totals(plan)));
        warnings.forEach(warning -> lines.addAll(List.of("", "**Warning:** " + code(warning))));
        notes.forEach(note -> lines.addAll(List.of("", "**Note:** " + code(note))));
        if (!steps.isEmpty()) {
            String fence = "`".repeat(Math.max(3, backticksMax(steps) + 1));
            lines.addAll(List.of("", fence + "diff"));
            lines.addAll(steps);
            lines.add(fence);
        }

        return lines;
    }

    /** Names come from the pull request, so they must not be read as Markdown. */
    private static String code(String text) {
        String quote = "`".repeat(backticksMax(List.of(text)) + 1);
        String blank = quote.length() > 1 ? " " : "";
        return quote + blank + TerminalText.of(text).replace('\n', ' ') + blank + quote;
    }

    private static int backticksMax(List<String> lines) {
        return lines.stream()
                .flatMap(line -> BACKTICKS.matcher(line).results())
                .mapToInt(run -> run.end() - run.start())
                .max()
                .orElse(0);
    }

    /** Returns the line of one step, and the changed lines of its value if that is long. */
    static List<String> linesOf(PlanStep change) {
        List<String> lines = new ArrayList<>();
        addLines(lines, change);
        return lines;
    }

    private static void addLines(List<String> lines, PlanStep change) {
        List<String> changed = change.kind() == PlanStep.Kind.SET ? changedLines(change) : List.of();
        lines.add(changed.isEmpty() ? line(change) : heading(change));
        changed.forEach(line -> lines.add(INDENT + line));
    }

    /** Returns no lines if the data is hidden or binary, or if one line shows all of it. */
    private static List<String> changedLines(PlanStep change) {
        Content old = change.before().content();
        Content now = change.after().content();
        boolean isData = change.kind() != PlanStep.Kind.SET_ACL && change.kind() != PlanStep.Kind.SET_SEQUENCE;
        if (!isData || change.isSecret() || Math.max(old.size(), now.size()) <= SHOWN_MAX) {
            return List.of();
        }
        Optional<String> before = readable(old);
        Optional<String> after = readable(now);
        if (before.isEmpty() || after.isEmpty()) {
            return List.of();
        }
        boolean isShown = Math.max(before.get().length(), after.get().length()) <= SHOWN_MAX
                && Stream.of(old, now)
                        .allMatch(content ->
                                content.isNull() || content.printable().isPresent());
        return isShown ? List.of() : LineChanges.between(before.get(), after.get());
    }

    /** Accepts more than printable text, such as the carriage returns of a file from Windows. */
    private static Optional<String> readable(Content content) {
        if (content.isNull()) {
            return Optional.of("");
        }
        return content.text().filter(text -> text.indexOf('\0') < 0);
    }

    private static String heading(PlanStep change) {
        return line(change, state -> state.content().isNull() ? "null" : summary(state.content()));
    }

    private static String summary(Content content) {
        return "(" + content.size() + " bytes, " + Digest.of(content).substring(0, Digest.SHORT) + ")";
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
        String remedy = plan.isExtraOwned() ? "--prune removes them" : "the source may not prune all of them";
        String extra = plan.extra().isEmpty() ? "" : "; " + plan.extra().size() + " not in the source (" + remedy + ")";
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

    static String line(PlanStep change) {
        return line(change, state -> shown(change, state));
    }

    private static String line(PlanStep change, Function<State, String> data) {
        return switch (change.kind()) {
            case CREATE ->
                "+ " + change.path() + " " + data.apply(change.after()) + aclUnlessOpen(change.after())
                        + (change.after().kind().isPersistent()
                                ? ""
                                : " " + change.after().kind().text());
            case SET -> "~ " + change.path() + " " + data.apply(change.before()) + " -> " + data.apply(change.after());
            case SET_ACL ->
                "~ " + change.path() + " acl "
                        + AclText.text(change.before().acl()) + " -> "
                        + AclText.text(change.after().acl());
            case SET_SEQUENCE ->
                "~ " + change.path() + " sequence " + change.before().sequence() + " -> "
                        + change.after().sequence();
            case DELETE -> "- " + change.path() + " " + data.apply(change.before());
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
        Optional<String> printable = content.printable();
        if (printable.isEmpty()) {
            return summary(content);
        }
        String text = printable.get();
        if (text.length() <= SHOWN_MAX) {
            return Json.string(text).toString();
        }
        int end = text.offsetByCodePoints(0, Math.min(SHOWN_MAX, text.codePointCount(0, text.length())));
        return Json.string(text.substring(0, end)) + "... " + summary(content);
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
