package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.BlockBuilder;
import org.alphadelta.ledger.BuiltBlock;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.StoredAlphaView;
import org.alphadelta.store.chain.LevelBlockStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code adn bench state}: what a block, a proof, a start and the memory cost with so many
 * accounts, on a real disk. Signatures are not checked, because they cost the same with any number.
 */
@Command(
    name = "state",
    description = "Measures blocks, proofs, start and memory by the number of accounts.",
    mixinStandardHelpOptions = true)
final class StateBench extends Benchmark {
  private static final List<Integer> TRANSFERS = List.of(1, 100, 1_000);
  private static final int MOST_ACCOUNTS = 5_000_000;
  private static final int MOST_PROPOSALS = 10_000;
  private static final int WARM_UP = 5;
  private static final int BLOCKS = 20;
  private static final int PROOFS = 1_000;
  private static final double MILLI = 1e6;

  @Option(names = "--accounts", split = ",", description = "Each number (default: 1000,100000).")
  private List<Integer> accounts = List.of(1_000, 100_000);

  @Option(
      names = "--proposals",
      description = "Rejected proposals in the state (default: ${DEFAULT-VALUE}).")
  private int proposals;

  private final MonotonicClock clock = MonotonicClock.system();
  private final Random random = new Random(1);

  @Override
  Optional<String> mistake() {
    return outside("--accounts", accounts, 1, MOST_ACCOUNTS)
        .or(() -> outside("--proposals", List.of(proposals), 0, MOST_PROPOSALS));
  }

  @Override
  ObjectNode measure() throws IOException {
    ObjectNode json = new JsonMapper().createObjectNode();
    ArrayNode states = json.putArray("states");
    for (int count : accounts) {
      try (TemporaryFolder folder = TemporaryFolder.create()) {
        ObjectNode state = states.addObject().put("accounts", count).put("proposals", proposals);
        measure(count, folder.path(), state);
      }
    }
    return json;
  }

  private void measure(int count, Path home, ObjectNode json) {
    ChainOrigin origin = BenchChain.origin(count, proposals);
    try (LevelBlockStore store = LevelBlockStore.open(home)) {
      origin = store.initialize(origin);
      ChainHead head = ChainHead.genesis(origin);
      ObjectNode blocks = json.putObject("block_ms");
      for (int transfers : TRANSFERS) {
        long nanos = 0;
        for (int i = -WARM_UP; i < BLOCKS; i++) {
          List<SignedTransaction> signed = BenchChain.transfers(head, transfers, count, random);
          long begin = clock.nanos();
          head = grow(head, store, signed);
          nanos += i < 0 ? 0 : clock.nanos() - begin;
        }
        blocks.put(String.valueOf(transfers), Rounded.to(2, nanos / MILLI / BLOCKS));
      }
    }
    long begin = clock.nanos();
    try (LevelBlockStore store = LevelBlockStore.open(home)) {
      ChainHead head = ChainHead.restore(origin, store);
      double start = (clock.nanos() - begin) / MILLI;
      json.put("proof_us", Rounded.to(1, proof(head.state(), count)));
      json.put("start_ms", Rounded.to(1, start));
      System.gc();
      long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
      json.put("heap_mb", Rounded.to(1, heap / 1e6));
    }
  }

  /** Microseconds to prove the account of a random key and to verify it. */
  private double proof(ChainState state, int count) {
    long begin = clock.nanos();
    for (int i = 0; i < PROOFS; i++) {
      PublicKey owner = BenchChain.key(random.nextInt(count));
      if (!state
          .prove(Mappings.account(state.network(), state.kind(), owner))
          .orElseThrow()
          .verify(state.root())) {
        throw new IllegalStateException("a proof that does not hold, of " + owner);
      }
    }
    return (clock.nanos() - begin) / 1e3 / PROOFS;
  }

  /** Builds, executes and stores a block of these transfers. */
  private static ChainHead grow(
      ChainHead head, LevelBlockStore store, List<SignedTransaction> signed) {
    StoredAlphaView alpha = new StoredAlphaView(head.origin(), store);
    BuiltBlock built =
        BlockBuilder.build(
            head, alpha, head.committee().keys().get(0), 0, signed, BenchChain.TRUSTING);
    if (!(built instanceof BuiltBlock.Built fresh)) {
      throw new IllegalStateException("no block: " + built);
    }
    Hash hash = fresh.block().hash();
    CommitCertificate none = CommitCertificate.of(head.nextHeight(), 0, hash, List.of());
    return Ledger.applied(
            head, new CertifiedBlock(fresh.block(), none), fresh.selection().executed())
        .storeIn(store);
  }
}
