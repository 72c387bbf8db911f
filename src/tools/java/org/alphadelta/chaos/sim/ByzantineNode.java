package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.engine.Effect;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineInput;
import org.alphadelta.consensus.engine.PeerIdentity;
import org.alphadelta.core.Digits;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockExecutor;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.sync.BlockSync;
import org.alphadelta.wire.PeerMessage;

/**
 * A simulated Byzantine validator. It runs an honest consensus engine and ledger, and {@link
 * ByzantineBehavior} tampers with the engine's outgoing messages.
 *
 * <p>The engine never receives messages signed with its own key, because it would stop on seeing a
 * message that it did not sign itself. The validator proposes empty blocks. Its Delta blocks refer
 * to an extreme Alpha block: either the oldest permitted, or a block above an upgrade's activation
 * height. It also keeps signing after an upgrade has removed it from the committee.
 */
final class ByzantineNode implements SimPeer {
  private static final int TICK_MILLIS = 250;

  private final SimWorld world;
  private final int index;
  private final Misbehavior misbehavior;
  private final ByzantineBehavior behavior;
  private final OldSimLedger ledger;
  private final BlockSync<Integer> sync = new BlockSync<>(Optional.empty(), peer -> false, 0);
  private Optional<Engine> engine = Optional.empty();
  private int incarnation;

  /**
   * Creates the part of a Byzantine validator that runs one chain.
   *
   * @param alpha the same validator's Alpha part if this part runs Delta; otherwise empty
   */
  ByzantineNode(SimWorld world, int index, Misbehavior misbehavior, Optional<ByzantineNode> alpha) {
    this.world = world;
    this.index = index;
    this.misbehavior = misbehavior;
    this.behavior = new ByzantineBehavior(world, index, misbehavior);
    this.ledger = new OldSimLedger(world, index, alpha.map(a -> () -> a.ledger));
  }

  void boot() {
    startEngine();
    world.link(index);
    tick();
  }

  private void startEngine() {
    incarnation++;
    MemoryPorts ports = new MemoryPorts(world.chain, world.key(index));
    engine =
        Optional.of(
            new Engine(
                world.config(index),
                new Engine.Storage(ports, ports),
                world.cache,
                world.cache::names,
                Optional.of(world.signer(index))));
    startNextHeight();
  }

  private void tick() {
    behavior.sendUnprompted(head().nextHeight());
    takeOffered();
    ledger.executor().held().forEach(held -> judge(held.candidate()));
    ask();
    world.time.after(TICK_MILLIS, this::tick);
  }

  private ChainHead head() {
    return ledger.head();
  }

  @Override
  public void linked(int peer) {
    if (engine.isPresent()) {
      sync.left(peer);
      sync.joined(peer);
      send(peer, status());
    }
  }

  @Override
  public boolean runs() {
    return engine.isPresent();
  }

  @Override
  public Optional<Engine.View> view() {
    return engine.flatMap(Engine::view);
  }

  private PeerMessage status() {
    return new PeerMessage.ChainStatus(world.kind, head().height(), head().hash(), 0);
  }

  private void send(int peer, PeerMessage message) {
    if (!misbehavior.isSilent()) {
      world.send(index, peer, message);
    }
  }

  @Override
  public void deliver(int from, Packet packet) {
    if (engine.isEmpty()) {
      return;
    }
    switch (packet) {
      case Packet.Consensus p -> {
        behavior.receive(p.message());
        SelfFilter.without(p.message(), world.key(index))
            .ifPresent(m -> input(new EngineInput.Receive(peer(from), m)));
      }
      case Packet.Sync p -> receive(from, p.message());
    }
  }

  private void receive(int from, PeerMessage message) {
    if (message instanceof PeerMessage.ChainStatus status) {
      sync.claimed(from, status.height());
    } else if (message instanceof PeerMessage.BlocksRequest request) {
      answer(from, request);
    } else if (message instanceof PeerMessage.BlocksResponse response) {
      sync.answered(from, response.decode().orThrow(), head(), world.time.now());
      takeOffered();
      ask();
    }
  }

  private void answer(int to, PeerMessage.BlocksRequest request) {
    PeerMessage.BlocksResponse honest = ledger.respond(request);
    if (misbehavior == Misbehavior.BAD_SYNC) {
      respondDishonestly(to, honest.decode().orThrow());
    } else {
      send(to, honest);
    }
  }

  /**
   * Responds to a block request dishonestly. It sends nothing, an empty list, a list with a gap, or
   * a list in which one block is forged.
   */
  private void respondDishonestly(int to, List<CertifiedBlock> truth) {
    List<CertifiedBlock> blocks = new ArrayList<>(truth);
    int kind = world.random.nextInt(6);
    int at = truth.isEmpty() ? 0 : world.random.nextInt(truth.size());
    if (kind == 0) {
      return;
    } else if (kind == 1 || truth.isEmpty()) {
      blocks.clear();
    } else if (kind == 2) {
      blocks.remove(at);
    } else if (kind == 3) {
      blocks.set(at, Forgery.truncated(truth.get(at)));
    } else if (kind == 4) {
      blocks.set(at, Forgery.foreign(truth.get(at)));
    } else {
      blocks.set(at, new CertifiedBlock(truth.get(at).block(), truth.getFirst().certificate()));
    }
    world.send(
        index,
        to,
        new PeerMessage.BlocksResponse(
            world.kind, blocks.stream().map(CertifiedBlock::canonical).toList()));
  }

  private void ask() {
    sync.due(head(), world.time.now()).ifPresent(ask -> world.ask(index, ask));
  }

  private void takeOffered() {
    Optional<CertifiedBlock> next = sync.next(head());
    while (next.isPresent() && ledger.step(next.get()) instanceof LedgerStep.Applied applied) {
      advance(applied);
      input(new EngineInput.HeightSynced(head().height()));
      startNextHeight();
      next = sync.next(head());
    }
    if (next.isPresent() && ledger.step(next.get()) instanceof LedgerStep.Refused) {
      sync.refused(world.time.now());
    }
  }

  private void advance(LedgerStep.Applied applied) {
    ledger.advance(applied);
    sync.advanced(head(), world.time.now());
    if (!misbehavior.isSilent()) {
      world.broadcast(index, status());
    }
  }

  private PeerIdentity peer(int from) {
    return new PeerIdentity("n" + from, Optional.of(world.key(from)));
  }

  private void input(EngineInput input) {
    perform(engine.orElseThrow().handle(input));
  }

  private void perform(List<Effect> effects) {
    int mine = incarnation;
    for (Effect effect : effects) {
      if (mine == incarnation) {
        perform(effect);
      }
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Broadcast e -> behavior.send(e.message());
      case Effect.Send e -> behavior.answer(Digits.toInt(e.to().name().substring(1)), e.message());
      case Effect.SendToMembers e -> {
        if (!misbehavior.isSilent()) {
          world.sendToMembers(index, e.members(), e.message());
        }
      }
      case Effect.Schedule e -> later(e.millis(), () -> input(new EngineInput.Elapse(e.timeout())));
      case Effect.BuildBlock e -> later(world.random.nextInt(20), () -> build(e));
      case Effect.ValidateBlock e ->
          later(
              world.random.nextInt(10),
              () -> judge(new BlockExecutor.Candidate(e.height(), e.value(), e.body(), e.fresh())));
      case Effect.Decided e -> decided(e);
      case Effect.SafetyStop e -> world.time.after(500, this::startEngine);
      case Effect.Marked e -> {}
      case Effect.EvidenceFound e -> {}
      case Effect.PeerRefused e -> {}
      case Effect.SigningRefused e -> {}
    }
  }

  private void decided(Effect.Decided e) {
    if (e.height() == head().nextHeight()) {
      Block block = world.cache.block(e.body()).orElseThrow();
      if (ledger.decided(block, e.certificate()) instanceof LedgerStep.Applied applied) {
        advance(applied);
        later(1 + world.random.nextInt(10), this::startNextHeight);
      } else {
        sync.keep(new CertifiedBlock(block, e.certificate()));
      }
    }
  }

  private void judge(BlockExecutor.Candidate c) {
    if (c.height() != head().nextHeight()) {
      return;
    }
    switch (ledger.judge(c)) {
      case BlockExecutor.Verdict.Valid valid ->
          input(new EngineInput.ValueValidated(c.height(), c.id(), Optional.empty()));
      case BlockExecutor.Verdict.Invalid invalid ->
          input(new EngineInput.ValueValidated(c.height(), c.id(), Optional.of(invalid.reason())));
      case BlockExecutor.Verdict.Later later -> {}
    }
  }

  private void build(Effect.BuildBlock e) {
    if (e.height() != head().nextHeight()) {
      return;
    }
    Committee founders = head().origin().founders();
    boolean over = head().departed(world.key(index)) || head().concluded();
    Optional<Block> block =
        over ? Optional.of(ledger.pretend(world.key(index), founders)) : buildOnExtremeAnchor();
    block
        .map(b -> misbehavior == Misbehavior.INVALID_BLOCK ? Forgery.wrongState(b) : b)
        .ifPresent(
            b -> input(new EngineInput.ValueBuilt(e.height(), e.round(), b.hash(), b.canonical())));
  }

  /**
   * Builds a block that tests the limits on which Alpha block a Delta block may refer to. The block
   * refers either to the oldest permitted Alpha block or to the newest Alpha block. The newest may
   * lie above an upgrade's activation height.
   */
  private Optional<Block> buildOnExtremeAnchor() {
    boolean passing = world.kind == ChainKind.DELTA && world.random.nextBoolean();
    return passing ? ledger.buildPassing(world.key(index)) : ledger.buildOld(world.key(index));
  }

  /** Starts the next height, even if an upgrade has removed this validator from the committee. */
  private void startNextHeight() {
    boolean member = head().committee().contains(world.key(index));
    if (!world.enough.test(head()) || !member) {
      Committee committee = member ? head().committee() : head().origin().founders();
      input(new EngineInput.StartHeight(head().nextHeight(), committee));
    }
  }

  private void later(long millis, Runnable action) {
    int mine = incarnation;
    world.time.after(
        millis,
        () -> {
          if (incarnation == mine) {
            action.run();
          }
        });
  }
}
