package org.alphadelta.node.root;

import static com.google.common.base.Preconditions.checkState;

import akka.Done;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;

/**
 * Begins and ends the node's terms, so that two never overlap. This class runs inside the root
 * actor.
 *
 * <pre>
 * Between -> Running  by begin()
 * Running -> Ending   by end()
 * Ending  -> Between  the term's actors have stopped, and every pair has closed its signing files
 * </pre>
 *
 * <p>Whatever a term has sent arrives before its end, so no message needs to name its term.
 */
final class TermSwitch {
  private final RunningTerm.Machine machine;
  private final ConditionWatch conditions;
  private final Set<ActorRef<?>> actors = new HashSet<>();

  /** Failed actors of the node itself. A failed pair has closed its files, and cannot say so. */
  private final Set<ActorRef<?>> failed = new HashSet<>();

  private final List<Runnable> waiting = new ArrayList<>();
  private Optional<RunningTerm> running = Optional.empty();
  private int attachedPairs;
  private boolean isFenced;

  TermSwitch(RunningTerm.Machine machine, ConditionWatch conditions) {
    this.machine = machine;
    this.conditions = conditions;
  }

  Optional<RunningTerm> runningTerm() {
    return running;
  }

  void begin(Term term) {
    checkState(isBetweenTerms(), "the last term has not ended");
    machine.children().peers().tell(new Peers.SignFor(Optional.of(term)));
    machine.board().resetForNewTerm(term.keys());
    RunningTerm next = new RunningTerm(machine, term);
    running = Optional.of(next);
    actors.addAll(next.actors().all());
    conditions
        .duties()
        .beginTerm(term, next.actors().journal().orElse(machine.children().journal()));
  }

  void end(Node.EndTerm end) {
    waiting.add(end.then());
    isFenced = end.isFenced();
    running.ifPresent(last -> stopTermActors(last, end));
    running = Optional.empty();
    runEndCallbacksIfStopped();
  }

  private void stopTermActors(RunningTerm last, Node.EndTerm end) {

    machine.board().resetForNewTerm(Optional.empty());
    conditions.duties().endTerm(end.isFenced());
    ActorRef<Done> detached =
        machine.node().messageAdapter(Done.class, done -> new Node.Detached());
    for (ActorRef<ChainPair.Command> pair : machine.pairs().actors()) {
      if (!failed.contains(pair)) {
        pair.tell(new ChainPair.Detach(detached));
        attachedPairs++;
      }
    }
    Optional<ActorRef<NodeJournal.Command>> shared =
        end.isFenced() ? Optional.empty() : last.actors().journal();
    last.term()
        .tenure()
        .map(Term.Tenure::taken)
        .map(
            taken ->
                conditions.stampWithCurrentTime(
                    new NodeEvent.SeatLost(
                        taken.machine(), taken.epoch(), end.reason().toString())))
        .ifPresent(
            lost -> {
              conditions.writeToMachineJournal(lost);
              shared.ifPresent(to -> to.tell(new NodeJournal.Leaving(lost)));
            });
    Optional<ActorRef<AuditWriter.Command>> audit =
        end.isFenced() ? Optional.empty() : last.actors().audit();
    audit.ifPresent(to -> to.tell(new AuditWriter.Close()));
    last.actors().all().stream()
        .filter(
            actor ->
                shared.filter(actor::equals).isEmpty() && audit.filter(actor::equals).isEmpty())
        .forEach(machine.node()::stop);
  }

  void onPairDetached() {
    attachedPairs--;
    runEndCallbacksIfStopped();
  }

  /** Notes the end of an actor. Returns false if that must stop the node. */
  boolean tryHandleActorStop(ActorRef<?> actor, Stop why) {
    if (!actors.remove(actor)) {
      failed.add(actor);
      return false;
    }
    runEndCallbacksIfStopped();
    Optional<Term> held = running.map(RunningTerm::term).filter(term -> term.tenure().isPresent());
    held.ifPresent(term -> term.failed().accept(why));
    return running.isEmpty() || held.isPresent();
  }

  private boolean isBetweenTerms() {
    return running.isEmpty() && actors.isEmpty() && attachedPairs == 0;
  }

  private void runEndCallbacksIfStopped() {
    // After a planned move, the goodbye waits until the seat is gone. Sentries cannot wait, because
    // they route by the key.
    boolean isPrivate = machine.setup().peers().sentries().isBehindSentries();
    if (running.isEmpty() && (isFenced || (isPrivate && attachedPairs == 0))) {
      machine.children().peers().tell(new Peers.SignFor(Optional.empty()));
    }
    if (isBetweenTerms()) {
      waiting.forEach(Runnable::run);
      waiting.clear();
    }
  }
}
