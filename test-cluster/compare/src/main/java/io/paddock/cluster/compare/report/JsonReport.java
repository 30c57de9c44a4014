package io.paddock.cluster.compare.report;

import io.paddock.json.JsonLayout;
import io.paddock.json.JsonWriter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Formats a report as JSON. */
final class JsonReport {
    private static final int FORMAT = 1;

    private JsonReport() {}

    static String of(Report report) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("format", FORMAT);
        fields.put("title", report.title());
        fields.put("exit_status", report.exitStatus());
        fields.put("facts", report.facts());
        fields.put("sections", report.sections().stream().map(JsonReport::section));
        report.load().ifPresent(load -> {
            fields.put("overloaded", load.isOverloaded());
            fields.put("advantages", report.advantages().stream().map(JsonReport::advantage));
        });
        JsonWriter writer =
                new JsonWriter(Character::isISOControl, c -> String.format(Locale.ROOT, "\\u%04x", (int) c));
        return writer.text(fields, JsonLayout.INDENTED) + "\n";
    }

    private static Map<String, Object> advantage(Advantage advantage) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("section", advantage.scenario());
        fields.put("system", advantage.system());
        fields.put("measurement", advantage.metric().column().replace(' ', '_'));
        return fields;
    }

    private static Map<String, Object> section(Section section) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", section.name());
        fields.put("description", section.description());
        fields.put("verdict", section.verdict().key());
        fields.put("effects", section.effects().stream().map(Effect::text));
        fields.put("notes", section.notesAndWarnings());
        fields.put("sides", section.sides().stream().map(JsonReport::side));
        return fields;
    }

    private static Map<String, Object> side(Side side) {
        Map<String, Long> measurements = new LinkedHashMap<>();
        side.measurements().forEach((name, value) -> measurements.put(name.replace(' ', '_'), value));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("system", side.system());
        fields.put("measurements", measurements);
        fields.put("timeline", side.timeline().stream().map(JsonReport::mark));
        fields.put("margins", side.margins().stream().map(JsonReport::margin));
        return fields;
    }

    private static Map<String, Object> margin(Margin margin) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session_timeout_ms", margin.timeoutMs());
        fields.put("kept", margin.ms().isEmpty());
        margin.ms().ifPresent(ms -> fields.put("margin_ms", ms));
        return fields;
    }

    private static Map<String, Object> mark(Mark mark) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("lane", mark.lane());
        fields.put("kind", mark.kind().key());
        fields.put("from_ms", mark.fromMs());
        fields.put("to_ms", mark.toMs());
        fields.put("text", mark.text());
        return fields;
    }
}
