package org.alphadelta.node.bootstrap;

import static org.alphadelta.node.bootstrap.Generations.FIRST;
import static org.alphadelta.node.bootstrap.Generations.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.node.bootstrap.GenesisFetcher.Start;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The search matters because a chain that starts from its genesis cannot sync if peers prune old
 * blocks.
 */
class SnapshotSearchTest {
  @TempDir private Path home;

  private GenesisFetcher.Joiner joiner(GenesisPair pair, boolean dials) {
    return joiner(pair, Start.SNAPSHOT, dials);
  }

  private GenesisFetcher.Joiner joiner(GenesisPair pair, Start start, boolean dials) {
    return new GenesisFetcher.Joiner(
        Pairs.observer(home, pair),
        new FollowRule(true, Optional.of(new ValidatorId(Actors.v(1))), network -> true, false),
        start,
        dials ? 1 : 0);
  }

  private boolean endsWithoutPeers(GenesisPair pair, boolean dials) {
    GenesisFetcher.Joiner joiner = joiner(pair, dials);
    HistorySearch search = new HistorySearch(joiner.environment(), Set.of());
    search.startJoinPoll(joiner.historyPollFor(pair, true));
    return IntStream.range(0, 1_000).anyMatch(tick -> search.tick());
  }

  @Test
  void waitsForConfiguredPeersUnlessItIsTheWholeCommittee() {
    assertThat(endsWithoutPeers(FIRST, true)).isFalse();
    assertThat(endsWithoutPeers(FIRST, false)).isTrue();
    assertThat(endsWithoutPeers(Pairs.testnet(1), true)).isTrue();
  }

  @Test
  void droppedChainsAreNotSearchedFor() {
    ChainDirectory directory = new ChainDirectory(new FileDisk(), new HomeLayout(home), FIRST.id());
    directory.createIfAbsent(FIRST);
    directory.markDropped();

    assertThat(minBlocks(Start.SNAPSHOT, FIRST)).isEmpty();
  }

  @Test
  void eachGenerationIsSearchedForOnce() {
    AwaitedState state =
        new AwaitedState(joiner(FIRST, true), TestInbox.<StateFetcher.Fetched>create().getRef());

    for (GenesisPair pair : List.of(FIRST, SECOND)) {

      assertThat(state.planDownloads(pair, GenesisSource.PEERS))
          .singleElement()
          .isInstanceOf(StateFetcher.Search.class);
      assertThat(state.planDownloads(pair, GenesisSource.PEERS)).isEmpty();
    }
  }

  /**
   * Returns the blocks that a snapshot must skip for a genesis from peers, if one is looked for.
   */
  private OptionalLong minBlocks(Start start, GenesisPair pair) {
    AwaitedState state =
        new AwaitedState(
            joiner(FIRST, start, true), TestInbox.<StateFetcher.Fetched>create().getRef());
    assertThat(state.prepareHistoryPoll(pair)).isInstanceOf(StateFetcher.Search.class);
    return state.planDownloads(pair, GenesisSource.PEERS).stream()
        .flatMapToLong(search -> ((StateFetcher.Search) search).minBlocks().stream())
        .findFirst();
  }

  @Test
  void onlyANewHomeTakesASnapshotByChoice() {
    assertThat(minBlocks(Start.QUICKEST, SECOND)).hasValue(SnapshotSearch.WORTHWHILE_BLOCKS);
    new ChainDirectory(new FileDisk(), new HomeLayout(home), FIRST.id()).createIfAbsent(FIRST);
    assertThat(minBlocks(Start.QUICKEST, SECOND)).hasValue(SnapshotSearch.NEVER);
  }

  @Test
  void aNodeThatWantsAllHistoryTakesNoSnapshotNotEvenOneThatItHas() {
    TestChains chains = Pairs.chains(FIRST);
    chains.alphaTo(10);
    chains.deltaBlock();
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), new HomeLayout(home));
    files.saveDownloaded(
        FIRST.id(),
        new PairSnapshot(
            StateSnapshot.of(
                chains.alphaBlocks.getLast(),
                chains.alpha.state(),
                Optional.empty(),
                chains.alpha.ancestors()),
            StateSnapshot.of(
                chains.deltaBlocks.getLast(),
                chains.delta.state(),
                Optional.empty(),
                chains.delta.ancestors())));
    assertThat(minBlocks(Start.GENESIS, FIRST)).isEmpty();
    assertThat(files.readDownloaded(FIRST.id())).isEmpty();
  }
}
