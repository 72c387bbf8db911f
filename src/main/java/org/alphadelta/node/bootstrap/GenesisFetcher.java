package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.bootstrap.GenesisBootstrap.Step;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.signer.MissedUpgrade;
import org.alphadelta.storage.chain.records.Retention;

/**
 * Obtains and verifies the node's genesis. It uses the local cache if that is valid. Otherwise it
 * collects attestations from peers, and fetches the genesis that enough trusted governors attest.
 * Any peer may supply the data. The trusted governors come from the operator's pin file and from
 * upgrade certificates.
 *
 * <p>This actor journals the decisions. {@link GenesisBootstrap} makes them, and lists its phases.
 */
public final class GenesisFetcher
    extends JournaledBehavior<GenesisFetcher.Command, GenesisEvent, GenesisState> {

  public sealed interface Command extends LocalMessage {}

  public record Event(PeerConnection.Event event) implements Command {}

  /**
   * Submits evidence that a governor signed two conflicting genesis pairs. The fetcher verifies the
   * evidence before it journals it.
   */
  public record Accuse(DoubleAttestation evidence) implements Command {}

  /**
   * The upgrade certificates in use, this validator's chains or its keys have changed. Another
   * generation may now be the one to join.
   */
  public record Reconsider() implements Command {}

  /**
   * Asks the fetcher to find a state snapshot of the chains that an upgrade created, because this
   * node has none of their blocks. The reply is {@link Searched}. If another upgrade is discovered
   * during the search, the reply is its {@link Verified} instead.
   */
  public record FindState(GenesisPair upgraded) implements Command {}

  /**
   * Asks the fetcher to find the accounts that one chain of {@code pair} inherits, because this
   * node's own source chain cannot supply them. The fetcher dials peers and asks them until one has
   * the accounts. Asking again is harmless.
   */
  public record FindInheritance(
      GenesisPair pair, ChainKind kind, ActorRef<InheritanceFound> replyTo) implements Command {}

  /** The proof is verified, and its tree is in the home's {@code StateFiles}. */
  public record InheritanceFound(GenesisPairId pair, Inheritance proof) implements LocalMessage {}

  /** A search that {@link FindInheritance} requested has ended. */
  record Inherited(InheritanceFound found) implements Command {}

  /** Names what an imported genesis lacks to prove its upgrade; empty once that is proven. */
  record Upgraded(Optional<String> lacks) implements Command {}

  /** The validator has followed this upgrade without this machine. Repeated while that is so. */
  public record FollowSigner(MissedUpgrade upgrade) implements Command {}

  record Begin() implements Command {}

  record TickDue() implements Command {}

  /** A download of the accepted genesis's initial state has finished. */
  record StateFetched(StateFetcher.Fetched fetched) implements Command {}

  /** The signatures of a peer's attestations have been verified. */
  record Checked(CheckedAttestations attestations) implements Command {}

  /** Notifications from this actor to the node. */
  public sealed interface Notification extends LocalMessage {}

  /** The genesis or its initial state must be fetched from peers. */
  public record NeedsPeers(String why, Pins sought) implements Notification {}

  /**
   * The count of attestations, for the node's status. {@code agreed} is true once enough governors
   * attest the same genesis pair.
   *
   * @param unpinned governors outside the pin file whose attestations peers have offered. Their
   *     signatures are not verified, because they only serve to explain a wrong pin file.
   * @param unattested while too few agree, the trusted governors that do not attest the most
   *     attested genesis
   */
  public record Progress(
      long have,
      long needed,
      String sentence,
      boolean agreed,
      List<PublicKey> unpinned,
      List<PublicKey> unattested)
      implements Notification {
    Progress withNote(String more) {
      return new Progress(have, needed, sentence + "; " + more, agreed, unpinned, unattested);
    }
  }

  /** The genesis from which the node starts, or a later one to which upgrades have led since. */
  public record Verified(
      GenesisPair pair, List<SignedAttestation> attestations, GenesisSource source)
      implements Notification {}

  /** The search that {@link FindState} requested has ended, with or without a snapshot. */
  public record Searched() implements Notification {}

  /**
   * Lists every journaled case in which a governor attested two different genesis pairs. Sent after
   * the journal is replayed, and again after each new case.
   */
  public record AttestedTwice(DoubleAttestations evidence) implements Notification {}

  /**
   * The genesis is invalid, or conflicts with the upgrade certificates or with what this node
   * accepted or signed earlier. The node must exit with code 10 (safety stop).
   */
  public record Contradicted(String reason) implements Notification {}

  /** This home had no chains, and now has those of mainnet, which another build must start. */
  public record HandedOver(Hash proposal) implements Notification {}

  /** The actors that the fetcher talks to. */
  public record Links(
      ActorRef<Notification> node,
      ActorRef<Peers.Command> peers,
      ActorRef<GenesisStore.Command> genesisStore) {}

  private final ActorRef<Command> self;
  private final GenesisBootstrap bootstrap;

  /** Returns this actor's initial state, to which the events of its journal stream are applied. */
  public static Journaled<GenesisEvent, GenesisState> initialState() {
    return Journaled.initialState(Streams.GENESIS, GenesisState.EMPTY, GenesisState::withEvent);
  }

  /** Where a node prefers to start chains of which it has no block. */
  public enum Start {
    /** At any snapshot, because the node prunes. */
    SNAPSHOT,
    /** At a snapshot that saves time, or at any if the peers have pruned the first blocks. */
    QUICKEST,
    /** Never at a snapshot, because the operator wants all history. */
    GENESIS;

    public static Start of(Retention retention) {
      if (retention.allHistory()) {
        return GENESIS;
      }
      return retention.blocks() > 0 ? SNAPSHOT : QUICKEST;
    }
  }

  /**
   * The settings of a node that needs a genesis.
   *
   * @param rule decides which of the network's successive genesis pairs to join (each upgrade
   *     creates a new one)
   * @param configured the number of peers that the operator has configured
   */
  public record Joiner(NodeEnvironment environment, FollowRule rule, Start start, int configured) {
    /**
     * Returns the poll for a pair's history. If {@code patient}, it waits until a peer has
     * connected, unless none is configured or this validator is the only founder.
     */
    HistorySearch.Subject historyPollFor(GenesisPair pair, boolean patient) {
      boolean alone =
          configured == 0 || (pair.committee().size() == 1 && rule.isValidatorIn(pair.committee()));
      return new HistorySearch.Subject(pair, configured, patient && !alone);
    }
  }

  public static Behavior<Command> create(Joiner joiner, Journaling journaling, Links links) {
    return WithTimers.setup(
        (context, timers) -> new GenesisFetcher(context, timers, joiner, journaling, links));
  }

  private GenesisFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Joiner joiner,
      Journaling journaling,
      Links links) {
    super(initialState(), journaling);
    this.self = context.getSelf();
    this.bootstrap = new GenesisBootstrap(context, timers, joiner, links);
  }

  @Override
  protected void onRecovered(GenesisState state) {
    self.tell(new Begin());
  }

  @Override
  protected Effect<HashLinked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> onCommand(
      Journaled<GenesisEvent, GenesisState> journal, Command command) {
    Step step = bootstrap.handle(journal.state(), command);
    // The lambda keeps this actor's name in stack traces, by which fault injection finds it.
    return persist(journal, step.events(), after -> step.then().accept(after));
  }
}
