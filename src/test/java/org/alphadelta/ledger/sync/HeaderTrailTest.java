package org.alphadelta.ledger.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Header;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.TestChains;
import org.junit.jupiter.api.Test;

/** Walks a chain of unsigned headers in simulated time. */
class HeaderTrailTest {
  private static final int PAGES = 8;
  private static final List<Header> HEADERS = headers(PAGES * HeaderRange.MAX_COUNT);
  private static final Anchor TOP = Anchor.of(HEADERS.getLast());

  private final HeaderTrail<String> trail = new HeaderTrail<>(HEADERS.getFirst().chain());

  private static List<Header> headers(int count) {
    List<Header> all = new ArrayList<>();
    all.add(new TestChains(Actors.committee(1, 0), 1).alphaBlock().block().header());
    while (all.size() < count) {
      Header last = all.getLast();
      all.add(
          Records.with(Records.with(last, "height", last.height() + 1), "previous", last.hash()));
    }
    return all;
  }

  private static List<Header> read(HeaderRange range) {
    return range.read(height -> Optional.of(HEADERS.get((int) height - 1)));
  }

  private HeaderRange ask(String peer, long nowMillis) {
    return trail.due(List.of(peer), nowMillis).getFirst().range();
  }

  @Test
  void provesEveryHashAndFetchesEachPageAtMostTwice() {
    int requests = 0;
    for (Header header : HEADERS) {
      while (trail.hashAt(header.height(), TOP).isEmpty()) {
        HeaderRange range = ask("honest", 0);
        assertThat(trail.take("honest", range, read(range))).isEmpty();
        requests++;
      }
      assertThat(trail.hashAt(header.height(), TOP)).hasValue(header.hash());
    }
    assertThat(requests).isEqualTo(2 * PAGES - 1);
  }

  @Test
  void refusesAShortOrUnlinkedPage() {
    trail.hashAt(TOP.height() - 3, TOP);
    HeaderRange range = ask("short", 0);
    assertThat(trail.take("short", range, read(range).subList(0, 2)).map(Rejection::code))
        .hasValue(HeaderRange.UNLINKED);
    List<Header> forged = new ArrayList<>(read(range));
    forged.set(2, Records.with(forged.get(2), "previous", TOP.hash()));
    assertThat(trail.take("forger", ask("forger", 0), forged).map(Rejection::code))
        .hasValue(HeaderRange.UNLINKED);
    assertThat(trail.hashAt(TOP.height() - 3, TOP)).isEmpty();
  }

  @Test
  void aPeerWithAnotherCheckpointIsOnlyAskedLater() {
    trail.hashAt(1, new Anchor(9, TOP.hash()));
    HeaderRange range = ask("honest", 0);
    assertThat(read(range)).isEmpty();
    assertThat(trail.take("honest", range, List.of())).isEmpty();
    assertThat(trail.due(List.of("honest"), HeaderTrail.REST_MILLIS - 1)).isEmpty();
    assertThat(ask("honest", HeaderTrail.REST_MILLIS)).isEqualTo(range);
  }

  @Test
  void aLatePageOfAFormerCheckpointProvesNothing() {
    trail.hashAt(TOP.height() - 1, TOP);
    HeaderRange range = ask("late", 0);
    Anchor other = new Anchor(TOP.height(), HEADERS.getFirst().hash());
    trail.hashAt(TOP.height() - 1, other);
    assertThat(trail.take("late", range, read(range))).isEmpty();
    assertThat(trail.hashAt(TOP.height() - 1, other)).isEmpty();
  }

  @Test
  void silentAndEverNewPeersDelayOnlyTheFirstPage() {
    List<String> peers =
        new ArrayList<>(IntStream.range(0, 60).mapToObj(i -> "silent " + i).toList());
    peers.add("honest");
    for (long now = 0; now < 5 * HeaderTrail.HEDGE_MILLIS + 10 * PAGES; now += 10) {
      trail.hashAt(1, TOP);
      trail.due(peers, now).stream()
          .filter(ask -> ask.peer().equals("honest"))
          .forEach(ask -> trail.take("honest", ask.range(), read(ask.range())));
      peers.addFirst("new " + now);
    }
    assertThat(trail.hashAt(1, TOP)).hasValue(HEADERS.getFirst().hash());
  }
}
