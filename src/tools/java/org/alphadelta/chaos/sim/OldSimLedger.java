package org.alphadelta.chaos.sim;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.AlphaBlock;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockExecutor;
import org.alphadelta.ledger.BuiltBlock;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.StoredAlphaView;
import org.alphadelta.wire.PeerMessage;

/**
 * One simulated node's ledger for one chain. It applies the real block rules to the blocks that the
 * node has stored.
 */
final class OldSimLedger {
  private final SimWorld world;
  private final int index;
  private final AlphaView alpha;
  private final SimStore store = new SimStore();
  private final BlockExecutor executor;
  private ChainHead head;

  /**
   * Creates a node's ledger.
   *
   * @param index the node's index, which selects the clock for block timestamps
   * @param alpha supplies the same node's current Alpha ledger; empty for Alpha itself
   */
  OldSimLedger(SimWorld world, int index, Optional<Supplier<OldSimLedger>> alpha) {
    this.world = world;
    this.index = index;
    ChainOrigin origin = world.genesis.origin(world.kind);
    store.initialize(origin);
    head = ChainHead.genesis(origin);
    this.alpha = alpha.<AlphaView>map(Following::new).orElseGet(this::view);
    executor = new BlockExecutor(this.alpha, world.cache);
  }

  private AlphaView view() {
    return new StoredAlphaView(world.genesis.origin(ChainKind.ALPHA), store);
  }

  ChainHead head() {
    return head;
  }

  SimStore store() {
    return store;
  }

  PeerMessage.BlocksResponse respond(PeerMessage.BlocksRequest request) {
    return new PeerMessage.BlocksResponse(
        world.kind, store.answer(request.from(), request.count()));
  }

  BlockExecutor.Verdict judge(BlockExecutor.Candidate candidate) {
    return executor.judge(candidate, head, now());
  }

  BlockExecutor executor() {
    return executor;
  }

  private long now() {
    return world.clocks.millis(index);
  }

  /** Builds the block that an honest proposer would, or returns empty if none can be built yet. */
  Optional<Block> build(PublicKey self) {
    return built(
        executor.build(head, self, world.genesis.candidates(world.kind, head.nextHeight()), now()));
  }

  /**
   * Builds an empty block. A Delta block refers to the oldest Alpha block that the rules permit.
   */
  Optional<Block> buildOld(PublicKey self) {
    return buildOn(world.kind == ChainKind.ALPHA ? alpha : new Old(alpha, head), self);
  }

  /**
   * Builds an empty block for a Byzantine proposer. On Delta, the block refers to the newest Alpha
   * block, even when the rules forbid that because the Alpha block is above an upgrade's activation
   * height.
   */
  Optional<Block> buildPassing(PublicKey self) {
    return buildOn(world.kind == ChainKind.ALPHA ? alpha : new Uncapped(alpha), self);
  }

  private Optional<Block> buildOn(AlphaView view, PublicKey self) {
    return built(new BlockExecutor(view, world.cache).build(head, self, List.of(), now()));
  }

  private static Optional<Block> built(BuiltBlock result) {
    return result instanceof BuiltBlock.Built built ? Optional.of(built.block()) : Optional.empty();
  }

  /**
   * Builds an invalid block which claims that the old committee is still in charge after an upgrade
   * has changed the committee.
   */
  Block pretend(PublicKey self, Committee old) {
    return new Block(
        new Header(
            head.chain(),
            head.nextHeight(),
            head.timeMillis() + 1,
            head.hash(),
            Block.transactionRoot(List.of()),
            head.state().root(),
            old.hash(),
            old.hash(),
            self,
            Optional.empty(),
            head.anchor()),
        List.of());
  }

  LedgerStep step(CertifiedBlock block) {
    return Ledger.apply(head, block, alpha, world.cache);
  }

  /**
   * Executes a block that this node decided, reusing the result of its validation if there is one.
   */
  LedgerStep decided(Block block, CommitCertificate certificate) {
    return executor
        .known(head, certificate)
        .<LedgerStep>map(applied -> applied)
        .orElseGet(() -> step(new CertifiedBlock(block, certificate)));
  }

  void advance(LedgerStep.Applied applied) {
    head = applied.storeIn(store);
    executor.advanced(head);
    world.cache.remember(head);
  }

  /** Applies a block that was read from disk at startup. */
  void restore(CertifiedBlock block) {
    Optional<ChainHead> known = world.cache.head(block.block().hash());
    if (known.isPresent()) {
      store.append(block, known.get().committee(), known.get().state());
      head = known.get();
      return;
    }
    switch (step(block)) {
      case LedgerStep.Applied applied -> advance(applied);
      case LedgerStep.Refused refused ->
          throw new IllegalStateException(
              "cannot replay a stored block: " + refused.rejection().sentence());
      case LedgerStep.Contradicted wrong ->
          throw new IllegalStateException(
              "cannot replay a stored block: " + wrong.rejection().sentence());
      case LedgerStep.Waits waits ->
          throw new IllegalStateException(
              "a stored delta block is anchored at the missing alpha height "
                  + waits.alphaHeight());
    }
  }

  /**
   * The view through which a node's Delta ledger reads the same node's Alpha ledger. Each call
   * fetches the Alpha ledger anew, because a restart replaces the ledger object.
   */
  private record Following(Supplier<OldSimLedger> ledger) implements AlphaView {
    @Override
    public Optional<AlphaBlock> at(long height) {
      return ledger.get().view().at(height);
    }

    @Override
    public AlphaBlock newest() {
      return ledger.get().view().newest();
    }

    @Override
    public AlphaView snapshot() {
      return ledger.get().view().snapshot();
    }

    @Override
    public OptionalLong activation() {
      return ledger.get().view().activation();
    }
  }

  /**
   * A view of Alpha that hides an upgrade's activation height. A Byzantine proposer uses it to
   * build Delta blocks that refer to Alpha blocks above that height.
   */
  private record Uncapped(AlphaView alpha) implements AlphaView {
    @Override
    public Optional<AlphaBlock> at(long height) {
      return alpha.at(height);
    }

    @Override
    public AlphaBlock newest() {
      return alpha.newest();
    }

    @Override
    public AlphaView snapshot() {
      return new Uncapped(alpha.snapshot());
    }

    @Override
    public OptionalLong activation() {
      return OptionalLong.empty();
    }
  }

  /**
   * A view of Alpha that hides recent blocks. A Byzantine proposer uses it to build Delta blocks
   * that refer to the oldest permitted Alpha block.
   */
  private record Old(AlphaView alpha, ChainHead head) implements AlphaView {
    @Override
    public Optional<AlphaBlock> at(long height) {
      return alpha.at(height);
    }

    @Override
    public AlphaBlock newest() {
      long least =
          Math.max(
              head.anchor().orElseThrow().height(),
              head.height() == 0 ? head.origin().genesis().deltaMinAlphaBlocks() : 0);
      return alpha.at(least).orElseGet(alpha::newest);
    }

    @Override
    public AlphaView snapshot() {
      return new Old(alpha.snapshot(), head);
    }

    @Override
    public OptionalLong activation() {
      return alpha.activation();
    }
  }
}
