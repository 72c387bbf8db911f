package org.alphadelta.chaos.engine;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.Effect;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineConfig;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.engine.PeerIdentity;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.signer.ChainChannel;

/**
 * Runs one chain's consensus engine in a simulated node and carries out its effects, as the actor
 * {@code Consensus} does in a real node.
 */
final class SimVoter {
  private static final int MAX_BUILD_MILLIS = 20;
  private static final int MAX_VALIDATION_MILLIS = 10;
  private static final int SIGNER_POLL_MILLIS = 25;

  private record OpenStore(BlockStore store) implements ChainChannel.Blocks {
    @Override
    public <T> Optional<T> read(ChainId chain, Function<BlockStore, Optional<T>> reading) {
      return reading.apply(store);
    }
  }

  private record Stub(SignRecord state) implements SignState {
    @Override
    public Optional<SignRecord> load() {
      return Optional.of(state.toRemoteSignerStub());
    }

    @Override
    public void store(SignRecord stub) {
      throw new IllegalStateException("no validator leaves a chain here");
    }
  }

  private final World world;
  private final SimNode node;
  private final SimChain chain;
  private final Engine engine;
  private final ChainChannel signer;

  /** The running timers, each with the time at which it is due. */
  private final Map<Timeout, Long> timers = new LinkedHashMap<>();

  private Optional<Effect.BuildBlock> gathering = Optional.empty();
  private boolean pollsSigner;

  SimVoter(World world, SimNode node, SimChain chain, ConsensusLog log, SignRecord state) {
    this.world = world;
    this.node = node;
    this.chain = chain;
    this.signer =
        node.guard()
            .createChannels(chain.name())
            .open(chain.head().origin(), new OpenStore(chain.ledger().store()));
    signer.setReplyListener(node.process().toCallback(() -> handle(new EngineInput.AskSigner())));
    this.engine =
        world.engines.create(
            new EngineConfig(
                chain.head().chain(),
                any -> world.timeouts(chain.name()),
                Proposers.ROTATING,
                0,
                Timeouts.STANDARD,
                false,
                Set.of()),
            new Engine.Storage(log, new Stub(state), Optional.of(signer)),
            world.cache,
            world.cache::isBodyOf,
            Optional.of(ValidatorKeys.of(node.signer())));
  }

  PeerIdentity identity(Links.End end) {
    return new PeerIdentity(end.peer.name(), Optional.of(end.peer.key()));
  }

  /**
   * Shows the engine this validator's precommit in a certificate, so that it notices a signature
   * that it has forgotten. A Byzantine node must not see what its behaviours have signed.
   */
  void passOwnVotesToEngine(List<SignedVote> votes) {
    if (!node.isByzantine()) {
      votes.forEach(vote -> handle(new EngineInput.SeeOwn(vote)));
    }
  }

  /** Passes an input to the engine, and carries out its effects when its writes have returned. */
  void handle(EngineInput input) {
    List<Effect> effects = runEngine(input);
    scheduleSignerPollIfWaiting();
    if (node.process().isStalled()) {
      node.process().runAfterStall(() -> perform(effects));
    } else {
      perform(effects);
    }
  }

  private void scheduleSignerPollIfWaiting() {
    if (engine.awaitsSigner() && !pollsSigner) {
      pollsSigner = true;
      node.process()
          .schedule(
              SIGNER_POLL_MILLIS,
              () -> {
                pollsSigner = false;
                handle(new EngineInput.AskSigner());
              });
    }
  }

  private List<Effect> runEngine(EngineInput input) {
    try {
      return engine.handle(input);
    } catch (RuntimeException bug) {
      throw new SimProcess.Exit(bug.toString());
    }
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      perform(effect);
      node.process().exitIfKillPending();
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Broadcast e -> broadcast(e.message());
      case Effect.Send e -> node.send(e.to().name(), toFrame(e.message()));
      case Effect.RequestBody e -> sendTo(e.holder(), toFrame(e.message()));
      case Effect.Schedule e -> schedule(e.timeout(), e.millis());
      case Effect.BuildBlock e -> {
        gathering = Optional.of(e);
        node.process()
            .schedule(
                Math.max(0, chain.emptyBlockDueMillis() - world.time.now()), this::buildBlockIfDue);
        buildBlockIfDue();
      }
      case Effect.ValidateBlock e ->
          node.process()
              .schedule(
                  chain.jitterMillis("validate", MAX_VALIDATION_MILLIS),
                  () ->
                      validateAndNotifyEngine(
                          new BlockExecutor.Candidate(e.height(), e.value(), e.body(), e.fresh())));
      case Effect.Decided e -> {
        timers.clear();
        signer.cacheCommitCertificate(e.certificate());
        chain.onDecided(e);
      }
      case Effect.Marked e -> throw new IllegalStateException("no validator leaves a chain here");
      case Effect.EvidenceFound e ->
          world.record(new Event.EvidenceRecorded(node.name(), chain.name(), e.evidence()));
      case Effect.PeerRefused e ->
          node.connection(e.peer().name())
              .ifPresent(end -> world.links.disconnectAndRedial(end, e.reason().sentence()));
      case Effect.Withheld e -> {}
      case Effect.SafetyStop e ->
          throw new SimProcess.Exit(chain.name().label() + ": " + e.reason());
    }
  }

  private PeerMessage toFrame(ConsensusMessage message) {
    return PeerMessage.ConsensusFrame.truncatedToFrame(chain.name().kind(), message);
  }

  /**
   * Sends a message to all members. The history shows it also where the connection is down, so that
   * the checker sees every signature. Outsiders overhear it, but get no block.
   */
  private void broadcast(ConsensusMessage message) {
    PeerMessage frame = toFrame(message);
    for (SimNode peer : world.nodes()) {
      if (peer.key().equals(node.key())) {
        continue;
      }
      if (!peer.isMember()) {
        if (peer.isByzantine()) {
          node.send(peer.name(), toFrame(withoutBlock(message)));
        }
      } else if (node.isByzantine() || node.connection(peer.name()).isPresent()) {
        node.send(peer.name(), frame);
      } else {
        world.links.recordLost(new Transmission(node.name(), peer.name(), PairName.SOURCE, frame));
      }
    }
  }

  private static ConsensusMessage withoutBlock(ConsensusMessage message) {
    return message instanceof ConsensusMessage.ProposalMessage whole
        ? whole.withoutBody()
        : message;
  }

  private void sendTo(PublicKey member, PeerMessage frame) {
    for (SimNode peer : world.nodes()) {
      if (peer.hasKey(member)) {
        node.send(peer.name(), frame);
      }
    }
  }

  /** Starts a timer, which replaces an earlier one for the same timeout. */
  private void schedule(Timeout timeout, long millis) {
    long due = world.time.now() + millis;
    timers.put(timeout, due);
    node.process()
        .schedule(
            millis,
            () -> {
              if (timers.remove(timeout, due)) {
                handle(new EngineInput.Elapse(timeout));
              }
            });
  }

  /** Builds the requested block once the wait for a transaction is over. */
  void buildBlockIfDue() {
    gathering = gathering.filter(wanted -> wanted.height() == chain.head().nextHeight());
    if (gathering.isEmpty()) {
      return;
    }
    Effect.BuildBlock wanted = gathering.get();
    if (!wanted.mayWait() || world.time.now() >= chain.emptyBlockDueMillis()) {
      gathering = Optional.empty();
      node.process()
          .schedule(
              chain.jitterMillis("build", MAX_BUILD_MILLIS),
              () -> buildBlockAndNotifyEngine(wanted));
    }
  }

  private void buildBlockAndNotifyEngine(Effect.BuildBlock wanted) {
    long height = wanted.height();
    if (height == chain.head().nextHeight()) {

      chain
          .ledger()
          .buildEmptyBlock(node.key(), node.clock().millis())
          .map(b -> new EngineInput.ValueBuilt(height, wanted.round(), b.hash(), b.canonical()))
          .ifPresent(this::handle);
    }
  }

  void validatePostponed() {
    chain.ledger().takePostponed().forEach(held -> validateAndNotifyEngine(held.candidate()));
  }

  private void validateAndNotifyEngine(BlockExecutor.Candidate candidate) {
    long height = candidate.height();
    if (height != chain.head().nextHeight()) {
      return;
    }
    switch (chain.ledger().validate(candidate, node.clock().millis())) {
      case BlockExecutor.Verdict.Valid valid ->
          handle(new EngineInput.ValueValidated(height, candidate.id(), Optional.empty()));
      case BlockExecutor.Verdict.Invalid invalid ->
          handle(
              new EngineInput.ValueValidated(
                  height, candidate.id(), Optional.of(invalid.reason())));
      case BlockExecutor.Verdict.Later later -> {}
    }
  }
}
