package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.Effect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.governance.governor.RatifierState;

/**
 * Journals whether each proposal was approved or rejected at its activation height, together with
 * the evidence. Each proposal is journaled once.
 */
public final class Ratifier
    extends JournaledBehavior<Ratifier.Command, RatifierEvent, RatifierState> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Reports the newest governance state of an Alpha chain that this node runs, so that the outcomes
   * of its upgrade proposals can be journaled.
   */
  public record Observe(GovernanceSnapshot snapshot) implements Command {}

  /** Notifications from this actor to the node. */
  public sealed interface Notification extends LocalMessage {}

  /** The journal has been replayed. */
  public record Recovered() implements Notification {}

  /**
   * Announces a chain's approved upgrade. Sent once the approval is journaled, and repeated on
   * every later chain update.
   */
  public record Approved(GenesisPairId pair, RatifierEvent.ProposalApproved decision)
      implements CertificateAssembler.Command {}

  private final ActorRef<Notification> node;
  private final ActorRef<CertificateAssembler.Command> assembler;

  /** For each Alpha chain, the last state whose outcomes were journaled. An upgrade adds one. */
  private final Map<Hash, GovernanceState> handled = new HashMap<>();

  /**
   * Returns the ratifier's initial state, to which the events of its journal stream are applied.
   */
  public static Journaled<RatifierEvent, RatifierState> initialState() {
    return Journaled.initialState(Streams.RATIFIER, RatifierState.EMPTY, RatifierState::withEvent);
  }

  public static Behavior<Command> create(
      ActorRef<Notification> node,
      Journaling journaling,
      ActorRef<CertificateAssembler.Command> assembler) {
    return Behaviors.setup(context -> new Ratifier(node, journaling, assembler));
  }

  private Ratifier(
      ActorRef<Notification> node,
      Journaling journaling,
      ActorRef<CertificateAssembler.Command> assembler) {
    super(initialState(), journaling);
    this.node = node;
    this.assembler = assembler;
  }

  @Override
  protected void onRecovered(RatifierState state) {
    node.tell(new Recovered());
  }

  @Override
  protected Effect<HashLinked<RatifierEvent>, Journaled<RatifierEvent, RatifierState>> onCommand(
      Journaled<RatifierEvent, RatifierState> journal, Command command) {
    return switch (command) {
      case Observe observe -> journalOutcomes(journal, observe.snapshot());
    };
  }

  private Effect<HashLinked<RatifierEvent>, Journaled<RatifierEvent, RatifierState>>
      journalOutcomes(
          Journaled<RatifierEvent, RatifierState> journal, GovernanceSnapshot snapshot) {
    List<RatifierEvent> events =
        journal
            .state()
            .newOutcomeEvents(
                snapshot.alphaGenesisHash(),
                snapshot.state(),
                handled.getOrDefault(snapshot.alphaGenesisHash(), GovernanceState.EMPTY),
                snapshot.committees(),
                height -> Optional.ofNullable(snapshot.closingBlocks().get(height)));
    return persist(
        journal,
        events,
        after -> {
          handled.put(snapshot.alphaGenesisHash(), snapshot.state());
          announceApproval(after, snapshot);
        });
  }

  private void announceApproval(RatifierState state, GovernanceSnapshot snapshot) {
    state
        .findApproval(snapshot.alphaGenesisHash())
        .ifPresent(decision -> assembler.tell(new Approved(snapshot.pair(), decision)));
  }
}
