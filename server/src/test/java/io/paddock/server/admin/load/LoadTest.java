package io.paddock.server.admin.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.paddock.server.ensemble.protocol.DescribeLoad;
import io.paddock.server.metrics.RequestSamples;
import io.paddock.server.request.pipeline.RequestLoad;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadTest {
    private final RequestSamples samples = new RequestSamples();
    private long nanos;
    private final RecentRequests requests = new RecentRequests(samples, () -> nanos);
    private int drawn;

    private void request(long session, String path, int bytes) {
        double weight = samples.draw(bytes);
        if (weight > 0) {
            drawn++;
            samples.add(new RequestSamples.Sample(session, RequestLoad.subtreeOf(path), weight, bytes));
        }
    }

    private void endSecond() {
        nanos += TimeUnit.SECONDS.toNanos(1);
        requests.collect();
    }

    /** The samples are random. The tolerances are more than eight standard deviations. */
    @Test
    void aFewSamplesFindTheHeavyClientsAmongAMillionRequestsToDifferentPaths() {
        for (int second = 0; second < 20; second++) {
            for (int i = 0; i < 50_000; i++) {
                request(i % 2 == 0 ? 1 : 100 + i, i % 2 == 0 ? "/hot/" + i : "/" + second + "-" + i + "/x", 100);
            }
            request(2, "/large", 1_000_000);
            endSecond();
        }

        LoadSums rates = requests.rates();

        assertThat(drawn).isLessThan(20 * 600);
        assertThat(rates.total().requests()).isCloseTo(50_000, withinPercentage(20));
        assertThat(rates.clients().get(1L).requests()).isCloseTo(25_000, withinPercentage(25));
        assertThat(rates.subtrees().get("/hot").requests()).isCloseTo(25_000, withinPercentage(25));
        assertThat(rates.subtrees().get("/large").bytes()).isCloseTo(1_000_000, withinPercentage(1));
        assertThat(rates.subtrees()).hasSizeLessThanOrEqualTo(LoadTable.KEYS_MAX);
        assertThat(rates.clients()).hasSizeLessThanOrEqualTo(LoadTable.KEYS_MAX);
    }

    @Test
    void aBurstIsForgottenAndLightLoadIsCountedExactly() {
        for (int i = 0; i < 100_000; i++) {
            request(1, "/burst", 100);
        }
        for (int second = 0; second < 40; second++) {
            request(2, "/calm", 100);
            endSecond();
        }

        assertThat(requests.rates().subtrees()).containsOnlyKeys("/calm");
        assertThat(requests.rates().total().requests()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/a/b, /a/b",
        "/queue/, /queue",
        "/1/2/3/4/5/6/7, /1/2/3/4/5",
        "no path, ''",
        "/a//b, ''",
        "'', ''"
    })
    void aPathCountsForItsFirstFiveLevels(String path, String subtree) {
        assertThat(RequestLoad.subtreeOf(path)).isEqualTo(subtree);
        assertThat(RequestLoad.subtreeOf("/a/" + "b".repeat(1_000_000))).isEqualTo("/a");
    }

    @Test
    void aReportMergesServersAndShowsTheDeepestVisibleCause() {
        DescribeLoad.Reply one =
                answer("c 10 0 0 7 ", "s 6 0 0 /app", "s 6 0 0 /app/a b", "s 4 0 0 /closed", "s 4 0 0 /closed/name");
        DescribeLoad.Reply two =
                answer("c 1 0 0 7 10.0.0.7", "s 1 0 0 /app", "s 1 0 0 /app/a b", "x a line of a later release");

        LoadReport report = LoadReports.merge(
                new TreeMap<>(Map.of(1, Optional.of(one), 2, Optional.of(two), 3, Optional.empty())),
                path -> !path.equals("/closed"));

        assertThat(report.lines().lines())
                .containsExactly(
                        "total=20.00 0 0",
                        "client=11.00 0 0 0x7 2 10.0.0.7",
                        "subtree=7.00 0 0 /app/a b",
                        "subtree=4.00 0 0 /closed",
                        "silent=3");
    }

    private static DescribeLoad.Reply answer(String... lines) {
        String text = "total 10 0 0\n- " + String.join("\n- ", lines);
        return new DescribeLoad().decodeReply(text.getBytes(StandardCharsets.UTF_8));
    }
}
