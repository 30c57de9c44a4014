package io.paddock.machine;

import static io.paddock.machine.MachineFixture.OPEN;
import static io.paddock.machine.MachineFixture.creating;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.ExpectedStat;
import io.paddock.command.FormatFeature;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of the conditional writes. {@link RandomOperationsTest} compares their outcomes with the model. */
final class ConditionalWritesTest {

    private final MachineFixture fixture = MachineFixture.withSession();

    ConditionalWritesTest() {
        for (int next = 2; next <= FormatFeature.CONDITIONAL_WRITES.since(); next++) {
            fixture.apply(new Entry(1_000, List.of(ControlCodec.toBatch(new ControlRecord.SetFormat(next)))));
        }
    }

    private static Command creatingIfAbsent(String path) {
        return new Command.Create(Command.CreateForm.IF_ABSENT, path, Bytes.EMPTY, OPEN, 0, 0);
    }

    /** Outcomes depend on these numbers, so changing one requires a new format. */
    @Test
    void theCostsOfTheConditionalWritesAreFixed() {
        List<Command> commands = List.of(
                creatingIfAbsent("/a"),
                creatingIfAbsent("/a"),
                creatingIfAbsent("/a/b"),
                new Command.CheckAbsent("/c", -1),
                new Command.CheckStat("/a", -1, new ExpectedStat(-1, -1, -1, -1, -1, -1, -1, -1, -1, 1, -1)),
                new Command.DeleteIfPossible("/a", -1),
                new Command.DeleteTreeIfPresent("/a", 2));

        List<Long> costs = commands.stream()
                .map(command -> fixture.decided(command).cost())
                .toList();

        assertThat(costs).containsExactly(1222L, 1222L, 1228L, 708L, 708L, 1222L, 1742L);
        assertThat(fixture.exists("/a")).isFalse();
    }

    @Test
    void aMultiCannotListTheSameStoredChildrenWithoutEnd() {
        fixture.submit(creating("/a"));
        fixture.submit(new Command.Multi(IntStream.range(0, 1_000)
                .<Command>mapToObj(i -> creating("/a/" + i))
                .toList()));
        List<Command> parts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            parts.addAll(List.of(new Command.DeleteTreeIfPresent("/a", 10_000), creating("/a"), creating("/a/0")));
        }

        Outcome outcome = fixture.submit(new Command.Multi(parts));

        assertThat(outcome.error()).isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(fixture.stat("/a").numChildren()).isEqualTo(1_000);
        StateChecker.check(fixture.machine, fixture.store);
    }
}
