package io.paddock.cluster.compare.report;

import java.util.List;
import java.util.Locale;

/** Draws the timelines of one section side by side, as SVG on the same scale. Owned by one thread. */
final class TimelineChart {
    private static final int LEFT = 62;
    private static final int WIDTH = 460;
    private static final int MARGIN = 16;
    private static final int LANE_HEIGHT = 20;
    private static final int STEP_WIDTH = 17;
    private static final int TICKS_MAX = 8;

    private final Markup page;
    private final long lengthMs;
    private final List<String> lanes;

    private TimelineChart(Markup page, List<Mark> marks) {
        this.page = page;
        this.lengthMs = marks.stream().mapToLong(Mark::toMs).reduce(1, Math::max);
        this.lanes = marks.stream()
                .filter(mark -> mark.kind() != Mark.Kind.STEP)
                .map(Mark::lane)
                .distinct()
                .toList();
    }

    static void draw(List<Side> sides, Markup page) {
        List<Mark> marks =
                sides.stream().flatMap(side -> side.timeline().stream()).toList();
        if (marks.isEmpty()) {
            return;
        }
        TimelineChart chart = new TimelineChart(page, marks);
        page.add("<div class=\"sides\">");
        sides.forEach(chart::addSide);
        page.add("</div><p class=\"legend\">");
        marks.stream()
                .map(Mark::kind)
                .filter(kind -> kind != Mark.Kind.STEP)
                .distinct()
                .sorted()
                .forEach(kind -> page.add("<span><i class=\"{}\"></i>{}</span>", kind.key(), kind.title()));
        page.add("</p>");
    }

    private void addSide(Side side) {
        List<Mark> steps = side.timeline().stream()
                .filter(mark -> mark.kind() == Mark.Kind.STEP)
                .toList();
        List<Mark> bars = side.timeline().stream()
                .filter(mark -> mark.kind() != Mark.Kind.STEP)
                .toList();
        int bottom = top(lanes.size());
        page.add("<div><h3>{}</h3>", side.system());
        page.add(
                "<svg viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"Timeline of {}\">",
                LEFT + WIDTH + MARGIN,
                bottom + MARGIN,
                side.system());
        addAxis(bottom);
        lanes.forEach(lane -> page.add("<text y=\"{}\">{}</text>", top(lanes.indexOf(lane)) + 11, lane));
        bars.forEach(bar -> addBar(bar, top(lanes.indexOf(bar.lane()))));
        addSteps(steps, bottom);
        page.add("</svg><ol>");
        steps.forEach(step -> page.add("<li><small>{}</small> {}", seconds(step.fromMs()), step.text()));
        page.add("</ol></div>");
    }

    private void addAxis(int bottom) {
        long tickMs = 1000 * (1 + lengthMs / 1000 / TICKS_MAX);
        for (long ms = 0; ms <= lengthMs; ms += tickMs) {
            page.add("<path class=\"grid\" d=\"M{} {}V{}\"/>", x(ms), top(0), bottom);
            page.add("<text class=\"middle\" x=\"{}\" y=\"{}\">{} s</text>", x(ms), bottom + 12, ms / 1000);
        }
    }

    private void addBar(Mark bar, int top) {
        page.add(
                "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"14\"><title>{}: {}</title></rect>",
                bar.kind().key(),
                x(bar.fromMs()),
                top,
                Math.max(2, x(bar.toMs()) - x(bar.fromMs())),
                seconds(bar.fromMs()),
                bar.text());
    }

    /** The numbers of steps that are close in time move aside, so that all stay readable. */
    private void addSteps(List<Mark> steps, int bottom) {
        long label = 0;
        for (int i = 0; i < steps.size(); i++) {
            long x = x(steps.get(i).fromMs());
            long rightmost = LEFT + WIDTH - (steps.size() - 1L - i) * STEP_WIDTH;
            label = Math.min(Math.max(x, label + STEP_WIDTH), rightmost);
            page.add("<path class=\"step\" d=\"M{} 17L{} {}V{}\"/>", label, x, top(0) - 2, bottom);
            page.add("<circle cx=\"{}\" cy=\"9\" r=\"8\"/>", label);
            page.add("<text class=\"middle\" x=\"{}\" y=\"13\">{}</text>", label, i + 1);
        }
    }

    private static int top(int lane) {
        return 28 + lane * LANE_HEIGHT;
    }

    private long x(long ms) {
        return LEFT + ms * WIDTH / lengthMs;
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
    }
}
