package io.paddock.cluster.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.check.RegisterOperation.Kind;
import io.paddock.cluster.history.Fate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests each rule with a history that breaks it. Times are in the order of the requests. */
final class RegisterCheckerTest {
    private static final Seen FIRST = new Seen("/r", "first", 0, 10);
    private static final Seen OTHER = new Seen("/s", "first", 0, 11);

    private int time;

    @Test
    void aHistoryWithoutViolationsIsAccepted() {
        assertThat(check(
                        write(1, seen("a", 1, 20)),
                        read(Kind.READ, 2, FIRST),
                        read(Kind.SYNCED_READ, 2, seen("a", 1, 20)),
                        lost(3, "b"),
                        read(Kind.READ, 1, seen("b", 2, 21))))
                .isEmpty();
    }

    @Test
    void aLostWriteIsFound() {
        assertThat(check(write(1, seen("a", 1, 20)), write(2, seen("b", 1, 21))))
                .anyMatch(text -> text.startsWith("one version has two states"));
    }

    @Test
    void aLaterTransactionWithAnEarlierVersionIsFound() {
        assertThat(check(write(1, seen("a", 2, 20)), write(2, seen("b", 1, 21))))
                .anyMatch(text -> text.startsWith("a later transaction has a lower version"));
    }

    @Test
    void aWriteThatIgnoredItsExpectedVersionIsFound() {
        assertThat(check(write(1, 0, Fate.ACKNOWLEDGED, seen("a", 2, 20))))
                .anyMatch(text -> text.startsWith("a write took effect on another version"));
    }

    @Test
    void aWriteThatTookEffectTwiceIsFound() {
        assertThat(check(lost(1, "a"), read(Kind.READ, 2, seen("a", 1, 20)), read(Kind.READ, 2, seen("a", 2, 21))))
                .anyMatch(text -> text.startsWith("one write took effect twice"));
    }

    @Test
    void aChangeWithoutAWriteIsFound() {
        assertThat(check(write(1, seen("a", 1, 20)), write(1, seen("b", 3, 22))))
                .singleElement()
                .asString()
                .startsWith("a register changed more often than clients wrote it");
    }

    @Test
    void aValueThatNobodyWroteIsFound() {
        assertThat(check(write(1, 5, Fate.REFUSED, Seen.wanted("/r", "a")), read(Kind.READ, 2, seen("a", 1, 20))))
                .anyMatch(text -> text.startsWith("a register has a value that no client wrote"));
    }

    @Test
    void aStaleReadAfterASyncIsFound() {
        assertThat(check(write(1, seen("a", 1, 20)), read(Kind.SYNCED_READ, 2, FIRST)))
                .anyMatch(text -> text.startsWith("a read after a sync did not return"));
    }

    @Test
    void aClientThatSeesAnOlderStateThanBeforeIsFound() {
        Seen late = new Seen("/s", "b", 1, 21);

        assertThat(check(
                        write(1, seen("a", 1, 20)),
                        write(1, late),
                        read(Kind.READ, 2, late),
                        read(Kind.READ, 2, FIRST)))
                .anyMatch(text -> text.startsWith("a client saw an older state than before"));
    }

    @Test
    void aWriteThatTookEffectBeforeAnEarlierOneIsFound() {
        assertThat(check(write(1, seen("a", 1, 20)), write(2, new Seen("/s", "b", 1, 19))))
                .anyMatch(text -> text.startsWith("a write took effect before transaction 0x14"));
    }

    @Test
    void aPartOfATransactionIsFound() {
        Seen one = seen("a", 1, 20);
        Seen two = new Seen("/s", "a", 1, 20);

        assertThat(check(write(1, one, two), read(Kind.READ, 2, one, OTHER)))
                .anyMatch(text -> text.startsWith("a client saw a part of a transaction"));
    }

    @Test
    void aWriteThatWasRefusedInSpiteOfItsVersionIsFound() {
        assertThat(check(
                        read(Kind.READ, 2, FIRST),
                        write(1, 0, Fate.REFUSED, Seen.wanted("/r", "a")),
                        read(Kind.SYNCED_READ, 2, FIRST)))
                .anyMatch(text -> text.startsWith("a write was refused"));
    }

    @Test
    void accountsWithAnotherSumAreFound() {
        RegisterOperation right = read(Kind.READ, 1, new Seen("/a", "3 x", 1, 1), new Seen("/b", "7 x", 1, 1));
        RegisterOperation wrong = read(Kind.READ, 1, new Seen("/a", "3 x", 1, 1), new Seen("/b", "8 y", 2, 2));

        assertThat(SumChecker.check(List.of(right, wrong), List.of("/a", "/b"), 10))
                .containsExactly("the accounts do not have the sum 10: " + wrong);
    }

    private static List<String> check(RegisterOperation... operations) {
        return RegisterChecker.check(List.of(FIRST, OTHER), List.of(operations)).violations();
    }

    private static Seen seen(String value, int version, long zxid) {
        return new Seen("/r", value, version, zxid);
    }

    private RegisterOperation write(int client, Seen... seen) {
        return write(client, -1, Fate.ACKNOWLEDGED, seen);
    }

    private RegisterOperation write(int client, int expectedVersion, Fate fate, Seen... seen) {
        return new RegisterOperation(client, Kind.WRITE, expectedVersion, time++, time++, fate, List.of(seen));
    }

    private RegisterOperation lost(int client, String value) {
        return new RegisterOperation(
                client, Kind.WRITE, -1, time++, Long.MAX_VALUE, Fate.UNKNOWN, List.of(Seen.wanted("/r", value)));
    }

    private RegisterOperation read(Kind kind, int client, Seen... seen) {
        return new RegisterOperation(client, kind, -1, time++, time++, Fate.ACKNOWLEDGED, List.of(seen));
    }
}
