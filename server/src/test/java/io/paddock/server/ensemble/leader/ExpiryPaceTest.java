package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExpiryPaceTest {

    private final ExpiryPace pace = new ExpiryPace(100);

    /** The expired sessions. The id of each is its number of ephemerals. */
    private final List<Session> over = new ArrayList<>();

    private final List<Session> ending = new ArrayList<>();

    private void areOver(int... ephemerals) {
        IntStream.of(ephemerals)
                .mapToObj(id -> new Session(id, Bytes.of(new byte[16]), 4000, new Owner(1, 1)))
                .forEach(over::add);
    }

    /** How many ephemerals the sessions have that end at {@code nowMs}. */
    private List<Integer> ended(long nowMs) {
        List<Session> next = pace.next(over, session -> (int) session.id(), nowMs);
        over.removeAll(next);
        ending.addAll(next);
        return next.stream().map(session -> (int) session.id()).toList();
    }

    private void allHaveEnded(long nowMs) {
        ending.forEach(session -> pace.ended(session, nowMs));
        ending.clear();
    }

    @Test
    void sessionsWithFewEphemeralsAllEndAtOnce() {
        areOver(30, 0, 10, 20, 0, 40);

        assertThat(ended(0)).containsExactly(0, 0, 10, 20, 30, 40);
    }

    @Test
    void sessionsWithManyEphemeralsEndOneAfterTheOther() {
        areOver(70, 60, 50, 40);

        assertThat(ended(0)).containsExactly(40, 50, 60);
        assertThat(ended(5000)).isEmpty();
        allHaveEnded(5000);
        assertThat(ended(49_999)).isEmpty();
        assertThat(ended(50_000)).containsExactly(70);
    }

    @Test
    void aQuickBatchMakesTheNextOneLarger() {
        areOver(50, 51, 52, 53, 54);

        assertThat(ended(0)).containsExactly(50, 51);
        allHaveEnded(10);
        assertThat(ended(100)).containsExactly(52, 53, 54);
    }

    @Test
    void aSessionThatExceedsABatchStillEnds() {
        areOver(1000, 999);

        assertThat(ended(0)).containsExactly(999);
        allHaveEnded(100);
        assertThat(ended(1000)).containsExactly(1000);
    }

    @Test
    void aSessionWithFewEphemeralsEndsBeforeThoseWithMany() {
        areOver(1000, 999);
        ended(0);
        areOver(0, 5);

        assertThat(ended(50)).containsExactly(0);
        pace.ended(ending.get(1), 60);
        assertThat(ended(70)).isEmpty();
        allHaveEnded(100);
        assertThat(ended(1000)).startsWith(5);
    }

    @Test
    void sessionsWithFewEphemeralsDoNotStarveOneWithMany() {
        areOver(1000, 5);

        assertThat(ended(0)).containsExactly(5, 1000);
    }
}
