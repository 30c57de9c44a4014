package io.paddock.cluster.faults.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StallDrawTest {
    private static final int DRAWS = 20_000;

    @Test
    void eachKindIsDrawnInEachRoleAndManner() {
        Stream<List<?>> drawn = draw("any", 1).map(stall -> List.of(stall.kind(), stall.role(), stall.manner()));

        assertThat(drawn.distinct())
                .hasSize(StallKind.values().length * Stall.Role.values().length * Stall.Manner.values().length);
    }

    @Test
    void theTitleOfAStallSelectsItAgain() {
        assertThat(draw("any", 1).map(Stall::title).distinct())
                .allMatch(title -> new StallPattern(title)
                        .draw(new SplittableRandom(0), 1)
                        .title()
                        .equals(title));
    }

    @ParameterizedTest
    @CsvSource({"3,0", "3,1", "5,0", "5,1"})
    void everyStallHasASoundServerToJudge(int voters, int observers) {
        List<Integer> ids = IntStream.rangeClosed(1, voters + observers).boxed().toList();

        draw("any", observers).forEach(stall -> {
            Cast cast = Cast.draw(stall, ids, voters, 2);

            assertThat(cast.sound()).as(stall.title()).doesNotContain(cast.sick());
            assertThat(
                            cast.hasQuorum()
                                    ? !cast.sound().isEmpty()
                                    : cast.absent().isPresent())
                    .as(stall.title())
                    .isTrue();
        });
    }

    @Test
    void aFollowerThatCannotTalkToTheLeaderMustGiveWay() {
        Stall stall = draw("pair:leader:alone", 0).findFirst().orElseThrow();

        Cast cast = Cast.draw(stall, List.of(1, 2, 3), 3, 2);

        assertThat(cast.otherEnd()).contains(2);
        assertThat(cast.sound()).contains(2);
        assertThat(cast.electionsMax()).hasValue(0);
    }

    @Test
    void theThreadsOfOnePoolHaveOneName() {
        assertThat(Stream.of("1@group-9EC980D77859->2-Appender", "3@group-AB0000000001->1-Appender")
                        .map(SuspendedThreads::poolOf))
                .containsOnly("Appender");
    }

    private static Stream<Stall> draw(String pattern, int observers) {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.generate(() -> new StallPattern(pattern).draw(random, observers))
                .limit(DRAWS);
    }
}
