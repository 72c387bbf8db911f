package org.alphadelta.actor.genesis;

import static org.alphadelta.actor.genesis.Generations.FIRST;
import static org.alphadelta.actor.genesis.Generations.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.genesis.FollowRule;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The search matters because a chain that starts from its genesis cannot sync if peers prune old
 * blocks.
 */
class SnapshotSearchTest {
  @TempDir private Path home;

  private GenesisFetcher.Joiner joiner(GenesisPair pair, boolean dials) {
    return new GenesisFetcher.Joiner(
        Pairs.observer(home, pair),
        new FollowRule(
            true,
            Optional.of(new ValidatorId(Actors.v(1))),
            network -> true,
            other -> false,
            false),
        true,
        dials ? 1 : 0);
  }

  private boolean endsWithoutPeers(GenesisPair pair, boolean dials) {
    GenesisFetcher.Joiner joiner = joiner(pair, dials);
    HistorySearch search = new HistorySearch(joiner.environment());
    search.begin(joiner.poll(pair), List.of());
    return IntStream.range(0, 1_000).anyMatch(tick -> search.tick(List.of()));
  }

  @Test
  void waitsForConfiguredPeersUnlessItIsTheWholeCommittee() {
    assertThat(endsWithoutPeers(FIRST, true)).isFalse();
    assertThat(endsWithoutPeers(FIRST, false)).isTrue();
    assertThat(endsWithoutPeers(Pairs.testnet(1), true)).isTrue();
  }

  @Test
  void eachGenerationIsSearchedForOnce() {
    AwaitedState state =
        new AwaitedState(joiner(FIRST, true), TestInbox.<StateFetcher.Fetched>create().getRef());

    for (GenesisPair pair : List.of(FIRST, SECOND)) {
      GenesisFetcher.Verified accepted =
          new GenesisFetcher.Verified(pair, List.of(), GenesisSource.PEERS);
      assertThat(state.missing(accepted)).singleElement().isInstanceOf(StateFetcher.Search.class);
      assertThat(state.missing(accepted)).isEmpty();
    }
  }
}
