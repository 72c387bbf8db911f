package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.Observed;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.consensus.message.SignedProposal;

/**
 * Verifies and journals evidence of misbehaviour on Alpha or on Delta. Each offence is stored once,
 * up to a limit per offender and a total limit. There is no slashing.
 */
public final class EvidenceKeeper
    extends JournaledBehavior<EvidenceKeeper.Command, Offence, EvidenceKeeper.State> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Submits evidence that has not been verified yet.
   *
   * @param retired whether the chain is older than the pinned generation; its keys may then use
   *     only half of each limit, so that they cannot crowd out evidence about the current chains
   * @param foundMillis the Unix time for its record, because a command may wait for a hung disk
   */
  public record Keep(ChainId chain, Evidence evidence, boolean retired, long foundMillis)
      implements Command {}

  /**
   * Reports all stored evidence of misbehaviour on one chain to the node. Sent after the journal is
   * replayed and whenever new evidence is stored.
   */
  public record Notification(ChainKind kind, List<Evidence> evidence) implements LocalMessage {}

  /**
   * The stored evidence of misbehaviour.
   *
   * @param evidence the evidence, oldest first
   * @param essences each piece of evidence without its signatures, for detecting duplicates
   * @param offenders the number of stored offences per validator
   */
  public record State(
      List<Evidence> evidence, SortedSet<Bytes> essences, Map<PublicKey, Integer> offenders) {
    static final State EMPTY = new State(List.of(), new TreeSet<>(), Map.of());

    static final int MAX_TOTAL = 4_000;

    boolean shouldStore(Evidence found, boolean retired) {
      int share = retired ? 2 : 1;
      return evidence.size() < MAX_TOTAL / share
          && offenders.getOrDefault(found.offender(), 0) < Evidence.MAX_PER_OFFENDER / share
          && !essences.contains(found.deduplicationKey());
    }

    State withEvent(Offence offence) {
      Evidence found = offence.evidence();
      List<Evidence> all = new ArrayList<>(evidence);
      all.add(found);
      SortedSet<Bytes> known = new TreeSet<>(essences);
      known.add(found.deduplicationKey());
      Map<PublicKey, Integer> counted = new TreeMap<>(offenders);
      counted.merge(found.offender(), 1, Integer::sum);
      return new State(List.copyOf(all), known, counted);
    }
  }

  private final ChainKind kind;
  private final ActorRef<Notification> node;
  private final SignatureVerifier verifier;

  /**
   * Returns this actor's initial state, with no evidence, to which the events of its journal stream
   * are applied.
   */
  public static Journaled<Offence, State> initialState(ChainKind kind) {
    return Journaled.initialState(Streams.evidence(kind), State.EMPTY, State::withEvent);
  }

  public static Behavior<Command> create(
      ChainKind kind,
      ActorRef<Notification> node,
      SignatureVerifier verifier,
      Journaling journaling) {
    return Behaviors.setup(context -> new EvidenceKeeper(kind, node, verifier, journaling));
  }

  private EvidenceKeeper(
      ChainKind kind,
      ActorRef<Notification> node,
      SignatureVerifier verifier,
      Journaling journaling) {
    super(initialState(kind), journaling);

    this.kind = kind;
    this.node = node;
    this.verifier = verifier;
  }

  @Override
  protected Effect<HashLinked<Offence>, Journaled<Offence, State>> onCommand(
      Journaled<Offence, State> journal, Command command) {
    return switch (command) {
      case Keep(ChainId chain, Evidence found, boolean retired, long foundMillis) ->
          journal.state().shouldStore(found, retired)
                  && chain.kind() == kind
                  && found.verify(chain, verifier)
              ? persistObserved(
                  journal,
                  List.of(new Observed<>(new Offence(chain, withoutPolka(found)), foundMillis)),
                  this::publishEvidence)
              : Effect().none();
    };
  }

  /** Evidence is kept for ever. An attached polka proves nothing about it, and is far larger. */
  private static Evidence withoutPolka(Evidence found) {
    return found instanceof Evidence.DoubleProposal(SignedProposal first, SignedProposal second)
        ? new Evidence.DoubleProposal(withoutPolka(first), withoutPolka(second))
        : found;
  }

  private static SignedProposal withoutPolka(SignedProposal signed) {
    return new SignedProposal(signed.proposal(), signed.signature(), Optional.empty());
  }

  @Override
  protected void onRecovered(State state) {
    publishEvidence(state);
  }

  private void publishEvidence(State state) {
    node.tell(new Notification(kind, state.evidence()));
  }
}
