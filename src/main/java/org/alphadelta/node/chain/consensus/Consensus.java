package org.alphadelta.node.chain.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.metrics.ChainMetrics;
import org.alphadelta.node.metrics.RoundTimer;
import org.alphadelta.node.metrics.SignatureTally;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.signer.ChainChannel;

/**
 * Runs the consensus {@link Engine} of one chain. The actor keeps the connections, and {@link
 * ChainEngine} does the rest.
 *
 * <pre>
 * idle          -> deciding  {@link Start} names a higher height
 * deciding      -> idle      the engine decides a block, or sync delivers it ({@link Settled})
 * any           -> left      the height of {@link StopAfter} is passed; nothing more is signed
 * any           -> halted    the engine demands a {@link SafetyStop}
 * </pre>
 *
 * <p>The Tendermint steps within a height are in the package {@code consensus.round}.
 */
public final class Consensus extends AbstractOnMessageBehavior<Consensus.Command> {

  public sealed interface Command extends LocalMessage {}

  /** A command for the {@link ChainEngine}. */
  sealed interface Input extends Command {}

  /** Starts consensus on a height. The previous block has been executed and stored. */
  public record Start(long height, Committee committee) implements Input {}

  /** This validator leaves the chain and must never sign above this height. */
  public record StopAfter(long height) implements Input {}

  /**
   * The block at this height has been executed, whether it was decided by consensus or fetched from
   * peers by block sync.
   */
  public record Settled(long height) implements Input {}

  /**
   * Reports a verified vote in a commit certificate that was signed with this validator's own key.
   * Before consensus signs again, it checks that its record of signed messages is not behind this
   * vote.
   */
  public record OwnSeen(SignedVote vote) implements Input {}

  /** Reports the keys that have left the committee, and those that are about to join it. */
  public record Membership(EngineInput.Membership keys) implements Input {}

  public record Event(PeerConnection.Event event) implements Command {}

  /** Asks for the progress of consensus, for the node's status. Sent once a second. */
  public record AskProgress(ActorRef<Progress> replyTo) implements Command {}

  /**
   * The progress of consensus, in reply to {@link AskProgress}.
   *
   * @param round the current round; 0 if no round is in progress, and -1 while a validator that has
   *     just started waits for the other validators' votes
   * @param heard the validators that have sent a consensus message since the previous {@link
   *     AskProgress}
   * @param unvoted the validators whose votes the current round is waiting for
   * @param votedHeight the newest height at which this process has sent a vote, or 0
   * @param voters the members whose votes have come in time, since the previous request
   */
  public record Progress(
      int round,
      Set<PublicKey> heard,
      List<PublicKey> unvoted,
      long votedHeight,
      Set<PublicKey> voters) {
    public static final Progress UNKNOWN = new Progress(0, Set.of(), List.of(), 0, Set.of());
  }

  record SignerDue() implements Input {}

  record ProposalDue() implements Input {}

  /** A member has answered the ping that precedes a proposal. */
  record PingAnswered(ProposalHold hold, PublicKey member, long sentMillis) implements Input {}

  record Elapsed(Timeout timeout) implements Input {}

  record Gathered(Mempool.Gathered gathered) implements Input {}

  record Matched(Mempool.Matched matched) implements Input {}

  record Answered(ChainLedger.Answer answer) implements Input {}

  /** Notifications from consensus to its {@code ChainPair}. */
  public sealed interface Notification extends LocalMessage {}

  public record EvidenceFound(ChainKind kind, Evidence evidence) implements Notification {}

  /**
   * Confirms {@link StopAfter}: the last height at which this validator may sign on the chain is
   * now stored on disk.
   */
  public record LastHeightStored(ChainKind kind) implements Notification {}

  public record Unvoted(ChainKind kind, VoteGaps.Gap gap) implements Notification {}

  /** Signing is no longer safe. The engine ignores all further input. */
  public record SafetyStop(ChainKind kind, String reason, Optional<IOException> storageFailure)
      implements Notification {}

  /**
   * The actors that consensus needs for blocks. The ledger builds, validates and stores blocks, and
   * the mempool supplies their transactions.
   *
   * @param heights knows how long this node has had the newest block
   */
  public record Blocks(
      ActorRef<ChainLedger.Command> ledger,
      ActorRef<Mempool.Command> mempool,
      MemberHeights heights) {}

  /** The state for compact proposals. The engine must check bodies with {@code held}. */
  public record Bodies(HeldBlocks held, CompactSender sender, ChainMetrics metrics) {}

  /** The collaborators of an engine. {@code signatures} and {@code rounds} record metrics. */
  public record Setup(
      Engine engine,
      Optional<ChainChannel> signer,
      Blocks blocks,
      Bodies bodies,
      SignatureTally signatures,
      RoundTimer rounds,
      Runnable closeFiles) {}

  private final ProcessorDemand demand;
  private final ConsensusPeers peers;
  private final ChainEngine engine;

  /** Creates the actor. {@code opening} opens the signing files, inside this actor. */
  public static Behavior<Command> create(
      ProcessorDemand demand, Supplier<Setup> opening, ActorRef<Notification> pair) {
    return WithTimers.setup(
        (context, timers) -> new Consensus(context, timers, demand, opening.get(), pair));
  }

  private Consensus(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ProcessorDemand demand,
      Setup setup,
      ActorRef<Notification> pair) {
    super(context);
    this.demand = demand;
    this.peers = new ConsensusPeers(setup.engine().chain().kind());
    this.engine = new ChainEngine(context, timers, setup, peers, pair);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    demand.runConsensusWork(() -> handle(command));
    return this;
  }

  private void handle(Command command) {
    switch (command) {
      case Input input -> engine.handle(input);
      case Event(PeerConnection.Event event) -> onEvent(event);
      case AskProgress ask -> ask.replyTo().tell(engine.sampleProgress(peers.drainSenders()));
    }
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      engine.close();
    }
    return Behaviors.unhandled();
  }

  private void onEvent(PeerConnection.Event event) {
    switch (event) {
      case PeerConnection.Opened opened -> peers.onPeerConnected(event.connection());
      case PeerConnection.Closed closed -> peers.onPeerDisconnected(event.connection());
      case PeerConnection.Received received -> {
        if (received.message() instanceof PeerMessage.ConsensusFrame) {
          peers.recordSender(event.connection());
        }
      }
    }
    engine.onEvent(event);
    if (event instanceof PeerConnection.Received received) {
      received.acknowledge();
    }
  }
}
