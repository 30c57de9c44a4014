package io.paddock.server.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the -XX options that the Java of this process has skipped, because it does not know them. */
public final class SkippedOptions {
    /** With this option, Java skips unknown options without a message. */
    public static final String FLAG = "-XX:+IgnoreUnrecognizedVMOptions";

    /** Java has no flags for the two options that name files of options. */
    private static final Pattern OPTION = Pattern.compile("(?s)-XX:(?!Flags=|VMOptionsFile=)[+-]?(\\w+).*");

    private SkippedOptions() {}

    static List<String> ofThisProcess() {
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        if (!options.contains(FLAG)) {
            return List.of();
        }
        HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return options.stream()
                .map(OPTION::matcher)
                .filter(option -> option.matches() && !knows(java, option.group(1)))
                .map(Matcher::group)
                .toList();
    }

    private static boolean knows(HotSpotDiagnosticMXBean java, String name) {
        try {
            java.getVMOption(name);
            return true;
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }
}
