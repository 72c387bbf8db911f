package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.SkippedEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Observed;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of a process's own events in its journal. */
class NodeJournalTest {
  private static final Observed<NodeEvent> STOP =
      new Observed<>(new NodeEvent.NodeStopped(0, "told to stop"), 9);

  @TempDir private Path home;

  private NodeSetup setup() {
    return SteeredNode.setup(
        home,
        Pairs.first(NetworkId.TESTNET, Actors.committee(1, 0)),
        new FileDisk(),
        (notifications, environment) -> Optional.empty(),
        network -> {},
        stop -> {});
  }

  @Test
  void theStartIsJournaledFirstThoughAnotherCommandWaitedForTheRecovery() {
    endsInOrder(1);
  }

  /** A signing state that changes during shutdown must not be journaled after the stop event. */
  @Test
  void nothingOfAProcessIsJournaledAfterItsEnd() {
    endsInOrder(2);
  }

  @Test
  void theNextRunEndsAConditionThatTheLastRunLeftOpen() {
    NodeEvent stalled = started("chain-stalled");
    NodeEvent over = new NodeEvent.ConditionEnded("disk-low", "s", Optional.of(5L));
    run(List.of(started("disk-low"), stalled, over));
    List<?> journal = run(List.of(stalled));

    assertThat(journal.stream().filter(NodeEvent.OfCondition.class::isInstance).toList())
        .isEqualTo(
            List.of(
                started("disk-low"),
                stalled,
                over,
                new NodeEvent.ConditionEnded("chain-stalled", "s", Optional.empty()),
                stalled));
  }

  @Test
  void continuesAfterAnInformationalEventOfALaterVersion() throws IOException {
    List<JournalRecord> records =
        Histories.withUnknown(
            Histories.stream(Streams.NODE, List.of(new NodeEvent.JournalBegan(List.of()))),
            "node.info.weather.1");
    Forgery.write(home.resolve("journal"), records);

    assertThat(run(List.of()))
        .hasExactlyElementsOfTypes(
            NodeEvent.JournalBegan.class,
            SkippedEvent.class,
            NodeEvent.NodeStarted.class,
            NodeEvent.NodeStopped.class);
    assertThat(
            new JournalVerifier(Histories.CODECS, Ed25519.verifier(), List.of())
                .verify(RecordSource.of(records))
                .verdict())
        .isEqualTo(VerificationReport.Verdict.OK);
  }

  @Test
  void aRestoreIsJournaledOnceEvenIfItsFileSurvives() {
    var restored = new HomeEvent.Restored(9, "monday", 5, List.of(), List.of());
    var pending = new PendingEvents(new FileDisk(), setup().environment().home());
    pending.add(restored, last -> true);
    assertThat(((NodeEvent.NodeStarted) run(List.of()).get(2)).lastEnd())
        .contains("unknown", "restored");
    pending.add(restored, last -> true);
    assertThat(run(List.of()).stream().filter(restored::equals).count()).isEqualTo(1);
  }

  private static NodeEvent started(String code) {
    return new NodeEvent.ConditionStarted(code, "s", 1, "why", List.of(), Optional.empty(), 0);
  }

  private List<?> run(List<NodeEvent> conditions) {
    try (ActorSystemRun actors = new ActorSystemRun(home)) {
      TestProbe<Done> ended = actors.probe();
      NodeSetup setup = setup();
      ActorRef<NodeJournal.Command> journal = actors.kit.spawn(NodeJournal.create(setup));
      journal.tell(new NodeJournal.Happened(Observed.allAt(conditions, 5)));
      journal.tell(new NodeJournal.Ending(STOP, ended.getRef()));
      ended.receiveMessage();
      return actors.journal(Streams.NODE);
    }
  }

  private void endsInOrder(int endings) {
    try (ActorSystemRun actors = new ActorSystemRun(home)) {
      TestProbe<Done> ended = actors.probe();
      NodeSetup setup = setup();
      ActorRef<NodeJournal.Command> journal = actors.kit.spawn(NodeJournal.create(setup));
      for (int i = 0; i < endings; i++) {
        journal.tell(new NodeJournal.Ending(STOP, ended.getRef()));
        ended.receiveMessage();
      }

      assertThat(actors.journal(Streams.NODE))
          .satisfiesExactly(
              event -> assertThat(event).isInstanceOf(NodeEvent.JournalBegan.class),
              event -> assertThat(event).isInstanceOf(NodeEvent.NodeStarted.class),
              event -> assertThat(event).isInstanceOf(NodeEvent.NodeStopped.class));
    }
  }
}
