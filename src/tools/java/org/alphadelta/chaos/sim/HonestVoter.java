package org.alphadelta.chaos.sim;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.consensus.engine.Effect;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineInput;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.round.Timeout;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.BlockExecutor;

/**
 * Runs one chain's consensus engine in an honest process and carries out its effects: sending
 * messages, setting timers, and building and validating blocks. {@link HonestChain} stores blocks
 * and starts heights.
 */
final class HonestVoter {
  private final SimWorld world;
  private final HonestNode node;
  private final HonestChain chain;
  private final HonestSync sync;
  private final Engine engine;
  private final Set<Timeout> armed = new LinkedHashSet<>();

  HonestVoter(HonestNode node, HonestChain chain, HonestSync sync, Engine engine) {
    this.world = chain.world();
    this.node = node;
    this.chain = chain;
    this.sync = sync;
    this.engine = engine;
  }

  /** Returns the round at this height, or -1 if the node is at another height. */
  int round(long height) {
    return engine.view().filter(v -> v.height() == height).flatMap(Engine.View::round).orElse(-1);
  }

  Optional<Engine.View> view() {
    return engine.view();
  }

  /**
   * Passes this validator's own precommit to the consensus engine, if the commit certificate
   * contains it. The engine can thus detect a signature of its key that it does not remember, as
   * after a restore from an old backup.
   */
  void seeOwn(CommitCertificate certificate) {
    chain.own().in(certificate).forEach(vote -> handle(new EngineInput.SeeOwn(vote)));
  }

  /**
   * Passes an input to the consensus engine and carries out the effects that the engine returns. An
   * injected fault may crash the simulated process during this call.
   */
  void handle(EngineInput input) {
    perform(engine.handle(input));
  }

  /** Handles an external input, unless the process has crashed. */
  void input(EngineInput input) {
    if (chain.runs()) {
      node.guarded(() -> handle(input));
    }
  }

  void judgeWaiting() {
    sync.ledger().executor().held().forEach(held -> judge(held.candidate()));
  }

  private void perform(List<Effect> effects) {
    boolean storm = world.network.storming() && world.plan.crashPercent() > 0;
    int sent =
        storm && world.random.nextInt(400) == 0 ? world.random.nextInt(effects.size() + 1) : -1;
    for (int i = 0; i < effects.size(); i++) {
      if (i == sent) {
        throw new FaultyDisk.Crash("crash before effect " + i);
      }
      perform(effects.get(i));
    }
  }

  private void perform(Effect effect) {
    int index = node.index();
    switch (effect) {
      case Effect.Broadcast e -> world.broadcast(index, e.message());
      case Effect.Send e ->
          world.send(index, Digits.toInt(e.to().name().substring(1)), e.message());
      case Effect.SendToMembers e -> world.sendToMembers(index, e.members(), e.message());
      case Effect.Schedule e -> {
        armed.add(e.timeout());
        node.later(e.millis(), () -> elapse(e.timeout()));
      }
      case Effect.BuildBlock e -> node.later(world.random.nextInt(20), () -> build(e));
      case Effect.ValidateBlock e ->
          node.later(
              world.random.nextInt(10),
              () -> judge(new BlockExecutor.Candidate(e.height(), e.value(), e.body(), e.fresh())));
      case Effect.Decided e -> {
        world.note(index, () -> "decides height " + e.height() + ": " + e.value().brief());
        chain.decided(e);
      }
      case Effect.Marked e -> {}
      case Effect.EvidenceFound e -> {
        world.note(index, () -> "has evidence against n" + world.index(e.evidence().offender()));
        world.observer.onEvidence(index, e.evidence());
      }
      case Effect.PeerRefused e ->
          world.note(
              index,
              () -> "rejects a message from " + e.peer().name() + ": " + e.reason().sentence());

      case Effect.SigningRefused e ->
          world.note(index, () -> "refuses to sign: " + e.reason().sentence());
      case Effect.SafetyStop e -> chain.stop(e.reason());
    }
  }

  private void elapse(Timeout timeout) {
    armed.remove(timeout);
    boolean current =
        round(timeout.height()) == timeout.round() && view().filter(v -> !v.decided()).isPresent();
    if (current && chain.runs()) {
      world.note(node.index(), () -> EventText.timeout(timeout));
    }
    input(new EngineInput.Elapse(timeout));
  }

  private void build(Effect.BuildBlock e) {
    if (e.height() != sync.head().nextHeight()) {
      return;
    }
    sync.ledger()
        .build(world.key(node.index()))
        .ifPresent(
            block ->
                input(
                    new EngineInput.ValueBuilt(
                        e.height(), e.round(), block.hash(), block.canonical())));
  }

  private void judge(BlockExecutor.Candidate candidate) {
    long height = candidate.height();
    Hash value = candidate.id();
    if (height != sync.head().nextHeight()) {
      return;
    }
    switch (sync.ledger().judge(candidate)) {
      case BlockExecutor.Verdict.Valid valid -> {
        world.note(node.index(), () -> "finds " + value.brief() + " valid");
        input(new EngineInput.ValueValidated(height, value, Optional.empty()));
      }
      case BlockExecutor.Verdict.Invalid invalid -> {
        world.note(
            node.index(),
            () -> "finds " + value.brief() + " invalid: " + invalid.reason().sentence());
        input(new EngineInput.ValueValidated(height, value, Optional.of(invalid.reason())));
      }
      case BlockExecutor.Verdict.Later later ->
          world.note(node.index(), () -> "cannot validate " + value.brief() + " yet");
    }
  }

  /**
   * Simulates a process that resumes after a long pause. All pending consensus timeouts fire, and
   * the resulting messages are broadcast.
   */
  void wakeUp() {
    for (Timeout timeout : armed) {
      engine.handle(new EngineInput.Elapse(timeout)).stream()
          .filter(Effect.Broadcast.class::isInstance)
          .forEach(this::perform);
    }
  }
}
