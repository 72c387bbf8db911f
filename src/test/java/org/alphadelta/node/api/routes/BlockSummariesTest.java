package org.alphadelta.node.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.junit.jupiter.api.Test;

class BlockSummariesTest {
  private final TestChains chains = new TestChains(Actors.committee(4, 0), 0);
  private final List<Long> read = new ArrayList<>();

  private LedgerView view() {
    return view(() -> {});
  }

  private LedgerView view(Runnable whileReading) {
    return (LedgerView)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {LedgerView.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "chain" -> chains.alpha.chain();
                  case "height" -> chains.alpha.height();
                  case "block" -> {
                    whileReading.run();
                    yield block((Long) arguments[0]);
                  }
                  default -> throw new AssertionError(method);
                });
  }

  private Optional<CommittedBlock> block(long height) {
    read.add(height);
    return Optional.of(CommittedBlock.of(chains.alphaBlocks.get((int) height - 1)));
  }

  @Test
  void readsEachBlockOnceHoweverOftenClientsAsk() {
    BlockSummaries signers = new BlockSummaries();
    for (long height = 1; height <= 2; height++) {
      chains.alphaBlock();
      for (int request = 0; request < 3; request++) {
        assertThat(signers.readLastSignedHeights(view()).values()).containsOnly(height);
      }
    }
    assertThat(read).containsExactly(1L, 2L);
  }

  @Test
  void noThreadWaitsForTheBlockThatAnotherReads() {
    BlockSummaries summaries = new BlockSummaries();
    chains.alphaBlock();
    Runnable otherRequest =
        () ->
            assertThat(CompletableFuture.supplyAsync(() -> summaries.readLastSignedHeights(view())))
                .succeedsWithin(Duration.ofSeconds(30));

    assertThat(summaries.reader(view(otherRequest)).readSummary(1)).isPresent();
  }
}
