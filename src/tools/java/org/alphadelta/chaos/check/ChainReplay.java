package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.ledger.AlphaBlock;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Executed;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * Executes the final blocks of one chain again, each of them once. Blocks may arrive in any order.
 * After an invalid block, the later ones are still put in order, but they are not executed.
 */
public final class ChainReplay implements AlphaView {
  /** A restart may begin from an older state than the newest, which only lost nodes had. */
  private static final int KEPT_STATES = 200;

  private record Waiting(String node, CommittedBlock block) {}

  private final ChainName name;
  private final Genesis genesis;
  private final SignatureVerifier verifier;
  private final SortedMap<Long, Waiting> waiting = new TreeMap<>();
  private final List<CommittedBlock> blocks = new ArrayList<>();

  /** The element at index h describes the chain after block h. */
  private final List<AlphaBlock> steps = new ArrayList<>();

  private final Map<Long, ChainState> states = new HashMap<>();

  private Optional<ChainHead> head = Optional.empty();
  private OptionalLong split = OptionalLong.empty();
  private Optional<ChainState> atSplit = Optional.empty();

  ChainReplay(ChainName name, Genesis genesis, SignatureVerifier verifier) {
    this.name = name;
    this.genesis = genesis;
    this.verifier = verifier;
    steps.add(
        new AlphaBlock(0, genesis.hash(), genesis.parameters().committee(), Optional.empty()));
    if (genesis.parameters().stored().isEmpty() && !genesis.header().inheritsAccounts()) {
      head = Optional.of(ChainHead.genesis(GenesisGenerator.origin(genesis)));
    }
  }

  /** Returns whether the chain inherits its accounts, and these are not known yet. */
  public boolean awaitsInheritedAccounts() {
    return (genesis.header().inheritsAccounts()
            || genesis.parameters().relaunchSourceBlock().isPresent())
        && head.isEmpty()
        && blocks.isEmpty();
  }

  /**
   * Takes the accounts after the predecessor's activation, closing or last certified block, once it
   * has them.
   */
  void inheritAccountsIfAwaited(ChainReplay predecessor) {
    if (awaitsInheritedAccounts()) {
      head =
          genesis
              .parameters()
              .relaunchSourceBlock()
              .map(last -> predecessor.stateAfter(last.block().height()))
              .orElse(predecessor.atSplit)
              .map(
                  state ->
                      ChainHead.genesis(
                          GenesisGenerator.origin(genesis, state.trees().getFirst())));
    }
  }

  /**
   * Takes a block, unless another one has been offered for its height. A copy with a certificate
   * replaces a copy without one.
   */
  void queueBlockForExecution(String node, CommittedBlock block) {
    long at = block.block().height();
    CommittedBlock bare = CommittedBlock.withoutCertificate(block.block());
    if (at > height()) {
      waiting.merge(
          at,
          new Waiting(node, block),
          (first, later) -> first.block().equals(bare) ? later : first);
    } else if (blocks.get((int) at - 1).equals(bare)) {
      blocks.set((int) at - 1, block);
    }
  }

  /** Executes the blocks that no longer wait for their parent or their anchor. */
  void executeReadyBlocks(ChainReplay alpha, Consumer<FinalBlock> executed) {
    Waiting next = waiting.get(height() + 1);
    while (next != null
        && !awaitsInheritedAccounts()
        && next.block().block().header().anchor().map(BlockId::height).orElse(0L)
            <= alpha.height()) {
      waiting.remove(height() + 1);
      executed.accept(execute(next, alpha));
      next = waiting.get(height() + 1);
    }
  }

  private FinalBlock execute(Waiting next, AlphaView alpha) {
    Block block = next.block().block();
    Committee committee = newest().nextCommittee();
    Optional<ChainHead> before = head;
    Optional<String> defect = Optional.empty();
    head = Optional.empty();
    if (before.isPresent()) {
      switch (BlockRules.validateAndExecute(before.get(), block, alpha, verifier)) {
        case BlockVerdict.Valid valid -> {
          defect = findWrongHeaderField(block, before.get(), valid.executed(), alpha);
          head = Optional.of(before.get().withBlock(block.header(), valid.executed()));
        }
        case BlockVerdict.Invalid invalid -> defect = Optional.of(invalid.rejection().sentence());
        case BlockVerdict.Waits waits -> defect = Optional.of("its anchor is not a final block");
      }
    }
    Committee following = head.map(ChainHead::committee).orElse(committee);
    if (split.isEmpty() && head.filter(after -> after.split().isPresent()).isPresent()) {
      split = OptionalLong.of(block.height());
      atSplit = head.map(ChainHead::state);
    }
    head.ifPresent(after -> states.put(block.height(), after.state()));
    states.remove(block.height() - KEPT_STATES);
    blocks.add(next.block());
    steps.add(new AlphaBlock(block.height(), block.hash(), following, block.header().upgrade()));
    Optional<FinalBlock.Change> change =
        head.map(after -> new FinalBlock.Change(before.orElseThrow().state(), after.state()));
    return new FinalBlock(name, next.node(), next.block(), committee, defect, change);
  }

  /**
   * Compares a header with its parent and its result, in case the node's rules leave a field out.
   */
  private static Optional<String> findWrongHeaderField(
      Block block, ChainHead parent, Executed result, AlphaView alpha) {
    Header h = block.header();
    return Stream.of(
            Map.entry("parent", h.previous().equals(parent.hash())),
            Map.entry("time", h.timeMillis() > parent.timeMillis()),
            Map.entry("ancestor root", h.ancestorRoot().equals(parent.blockTree().root())),
            Map.entry("transaction root", h.transactionRoot().equals(block.transactionRoot())),
            Map.entry("state root", h.stateRoot().equals(result.state().root())),
            Map.entry("committee", h.committee().equals(parent.committee().hash())),
            Map.entry("next committee", h.nextCommittee().equals(result.nextCommittee().hash())),
            Map.entry("proposer", parent.committee().contains(h.proposer())),
            Map.entry("upgrade", h.upgrade().equals(result.upgrade())),
            Map.entry("epoch", h.epoch() == parent.nextEpoch()),
            Map.entry(
                "anchor",
                h.anchor()
                    .map(BlockId::hash)
                    .equals(
                        h.anchor().flatMap(own -> alpha.at(own.height())).map(AlphaBlock::hash))))
        .filter(field -> !field.getValue())
        .findFirst()
        .map(field -> "its " + field.getKey() + " is wrong");
  }

  long height() {
    return blocks.size();
  }

  Optional<CommittedBlock> block(long height) {
    return height < 1 || height > height()
        ? Optional.empty()
        : Optional.of(blocks.get((int) height - 1));
  }

  public Optional<ChainState> stateAfter(long height) {
    return Optional.ofNullable(states.get(height));
  }

  Optional<ChainHead> head() {
    return head;
  }

  /** Returns the lowest block that still waits for its parent or its anchor. */
  public Optional<CommittedBlock> firstUnexecutedBlock() {
    return waiting.values().stream().findFirst().map(Waiting::block);
  }

  @Override
  public Optional<AlphaBlock> at(long height) {
    return height < 0 || height > height()
        ? Optional.empty()
        : Optional.of(steps.get((int) height));
  }

  @Override
  public AlphaBlock newest() {
    return steps.getLast();
  }

  @Override
  public AlphaView snapshot() {
    return this;
  }

  @Override
  public OptionalLong nextCommitteeChangeAfter(long height) {
    return head.map(after -> after.committees().nextChangeAfter(height)).orElse(split);
  }

  OptionalLong splitHeight() {
    return split;
  }
}
