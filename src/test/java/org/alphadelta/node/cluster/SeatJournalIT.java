package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.typed.javadsl.Effect;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.StreamStates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real event-sourced actors on the plugin, in one actor system through several terms. */
class SeatJournalIT extends OnPostgres {
  @TempDir private Path directory;
  private Machine machine;
  private ActorSystemRun run;
  private TestProbe<Integer> counts;

  /** Writes as many events as it is told, and reports how many its stream has. */
  private final class Counter extends JournaledBehavior<Integer, NodeEvent, Integer> {
    Counter(Journaling.Place place) {
      super(
          Journaled.initialState(Streams.NODE, 0, (count, event) -> count + 1),
          new Journaling(
                  ActorSystemRun.CODECS,
                  InstantSource.system(),
                  end -> {},
                  new StreamStates(JournalAnchor.EMPTY))
              .withPlace(place));
    }

    @Override
    protected Effect<HashLinked<NodeEvent>, Journaled<NodeEvent, Integer>> onCommand(
        Journaled<NodeEvent, Integer> journal, Integer events) {
      return persist(
          journal,
          Collections.nCopies(events, new NodeEvent.SeatTaken("m1", 1, "test")),
          this::onRecovered);
    }

    @Override
    protected void onRecovered(Integer count) {
      counts.ref().tell(count);
    }
  }

  @BeforeEach
  void start() throws Exception {
    server().recreateSchema();
    machine = new Machine(directory, "m1", server().port());
    machine.fill();
    run = new ActorSystemRun(directory);
    counts = run.probe();
    SeatJournal.startPlugin(run.kit.system());
  }

  @AfterEach
  void stop() {
    run.close();
  }

  private SeatJournal.Binding term() throws SQLException {
    return SeatJournal.bind(run.kit.system(), machine.take());
  }

  private ActorRef<Integer> recovers(Journaling.Place place, int events) {
    ActorRef<Integer> actor = run.kit.spawn(new Counter(place));
    counts.expectMessage(events);
    return actor;
  }

  private void cannotWrite(ActorRef<Integer> actor) {
    actor.tell(1);
    counts.expectTerminated(actor);
  }

  @Test
  void theNextTermReplaysEveryPageAndTheLocalJournalIsApart() throws Exception {
    int events = 2 * SharedJournal.PAGE + 1;
    Journaling.Place first = term().place();
    recovers(first, 0).tell(events);
    counts.expectMessage(events);
    recovers(first, events);
    recovers(term().place(), events).tell(1);
    counts.expectMessage(events + 1);
    recovers(Journaling.Place.LOCAL, 0);
    assertThat(new SharedJournal(machine.take()).streams()).containsExactly(Streams.NODE);
  }

  /** Akka's default circuit breaker would open after ten failures. */
  @Test
  void anOldTermNeitherWritesUnderTheNextSeatOfItsMachineNorHindersIt() throws Exception {
    Journaling.Place old = term().place();
    List<ActorRef<Integer>> late = Stream.generate(() -> recovers(old, 0)).limit(11).toList();
    Journaling.Place next = term().place();
    late.forEach(this::cannotWrite);
    recovers(next, 0).tell(1);
    counts.expectMessage(1);
  }

  @Test
  void onlyTheNewestTermContinuesTheAudit() throws Exception {
    TestProbe<Boolean> replies = run.probe();
    var append = new AuditWriter.Append(List.of(Histories.PAYMENT), replies.ref());
    ActorRef<AuditWriter.Command> old = auditWriter();
    old.tell(append);
    replies.expectMessage(true);
    ActorRef<AuditWriter.Command> next = auditWriter();

    old.tell(append);
    replies.expectTerminated(old);
    next.tell(append);
    replies.expectMessage(true);
    assertThat(new SharedJournal(machine.take()).readLastSequence(Streams.AUDIT)).isEqualTo(2);
  }

  private ActorRef<AuditWriter.Command> auditWriter() throws SQLException {
    return run.kit.spawn(AuditWriter.create(ActorSystemRun.journaling().withPlace(term().place())));
  }

  @Test
  void aRecordThatFailsItsMacIsNotReplayedAndCostsTheSeat() throws Exception {
    recovers(term().place(), 0).tell(1);
    counts.expectMessage(1);
    HeldSeat seat = machine.take();
    server()
        .query(
            "ALTER TABLE adn.event_journal DISABLE TRIGGER seat; UPDATE adn.event_journal SET mac = 'x'");

    counts.expectTerminated(
        run.kit.spawn(new Counter(SeatJournal.bind(run.kit.system(), seat).place())));

    assertThat(seat.whyLost().filter(RowMacs::isForgery)).isPresent();
  }

  @Test
  void aClosedBindingWritesNothingAlthoughItsSeatIsHeld() throws Exception {
    SeatJournal.Binding binding = term();
    ActorRef<Integer> actor = recovers(binding.place(), 0);
    binding.close();
    cannotWrite(actor);
    recovers(term().place(), 0);
  }

  @Test
  void aRefusedEventTakesItsBatchAndTheSeatWithIt() throws Exception {
    server().query("ALTER TABLE adn.event_journal ADD CHECK (sequence_number < 2)");
    HeldSeat seat = machine.take();
    ActorRef<Integer> actor = recovers(SeatJournal.bind(run.kit.system(), seat).place(), 0);
    actor.tell(2);
    counts.expectTerminated(actor);
    assertThatThrownBy(seat::pollMoveRequest).isInstanceOf(SeatLost.class);
    recovers(term().place(), 0);
  }
}
