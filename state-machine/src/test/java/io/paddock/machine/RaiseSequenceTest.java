package io.paddock.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.tree.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaiseSequenceTest {

    private final MachineFixture fixture = MachineFixture.withSession();

    private void create(String path, int permissions) {
        fixture.submit(new Command.Create(
                Command.CreateForm.CREATE,
                path,
                Bytes.EMPTY,
                List.of(new AclEntry(permissions, "world", "anyone")),
                0,
                0));
    }

    private Outcome raise(int next) {
        return fixture.submit(new Command.RaiseSequence("/q", next));
    }

    @Test
    void aNumberOnlyRisesTriggersNoWatchAndSurvivesARestart() {
        create("/q", Permission.CREATE);

        assertThat(raise(500).changes()).isEmpty();
        raise(7);
        fixture.submit(
                new Command.Multi(List.of(new Command.RaiseSequence("/q", 900), new Command.Check("/missing", -1))));

        assertThat(fixture.restarted().store.znode("/q").stat().childCreates()).isEqualTo(500);
    }

    @Test
    void anOverflowedNumberDoesNotBeginAgain() {
        create("/q", Permission.ALL);
        raise(Integer.MAX_VALUE);
        create("/q/last", Permission.ALL);

        raise(7);

        assertThat(fixture.store.znode("/q").stat().childCreates()).isEqualTo(Integer.MIN_VALUE);
    }

    @Test
    void aRaiseNeedsAZnodeAndThePermissionToCreateAChild() {
        assertThat(raise(7).error()).isEqualTo(ErrorCode.NO_NODE);
        create("/q", Permission.ALL & ~Permission.CREATE);
        assertThat(raise(7).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(raise(-1).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }
}
