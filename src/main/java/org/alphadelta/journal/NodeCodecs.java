package org.alphadelta.journal;

import java.util.List;
import org.alphadelta.journal.NodeEvent.JournalBegan;
import org.alphadelta.journal.NodeEvent.NodeStarted;
import org.alphadelta.journal.NodeEvent.NodeStopped;
import org.alphadelta.journal.NodeEvent.SeatLost;
import org.alphadelta.journal.NodeEvent.SeatTaken;
import org.alphadelta.journal.NodeEvent.SignStateCreated;
import org.alphadelta.journal.NodeEvent.SignStateEnded;
import org.alphadelta.journal.NodeEvent.SignStateRaised;

/** Codecs of stream {@code node}. */
final class NodeCodecs {
  static final List<EventCodec<?>> ALL =
      List.of(
          new EventCodec<>(
              "node.journal-began.1",
              JournalBegan.class,
              JournalBegan.CODEC,
              e ->
                  e.before().isEmpty()
                      ? "This journal was created."
                      : "This journal replaces an earlier one, whose streams ended at: "
                          + String.join(
                              ", ", e.before().stream().map(NodeCodecs::describe).toList())
                          + "."),
          new EventCodec<>(
              "node.started.1",
              NodeStarted.class,
              NodeStarted.CODEC,
              e ->
                  "Started version "
                      + e.version()
                      + " ("
                      + e.build()
                      + ") with configuration "
                      + e.configuration().brief()
                      + ". Previous run: "
                      + e.lastEnd()
                      + String.join("", e.recovered().stream().map(line -> "; " + line).toList())
                      + "."),
          new EventCodec<>(
              "node.stopped.1",
              NodeStopped.class,
              NodeStopped.CODEC,
              e -> "Stopped with exit code " + e.exitCode() + ": " + e.reason() + "."),
          new EventCodec<>(
              "node.sign-state-created.1",
              SignStateCreated.class,
              SignStateCreated.CODEC,
              (e, names) ->
                  "Key "
                      + names.on(e.chain().network()).of(e.key())
                      + " may sign on "
                      + e.chain()
                      + "."),
          new EventCodec<>(
              "node.sign-state-raised.1",
              SignStateRaised.class,
              SignStateRaised.CODEC,
              (e, names) ->
                  "The operator barred key "
                      + names.on(e.chain().network()).of(e.key())
                      + " from signing on "
                      + e.chain()
                      + " up to height "
                      + e.height()
                      + "."),
          new EventCodec<>(
              "node.sign-state-ended.1",
              SignStateEnded.class,
              SignStateEnded.CODEC,
              (e, names) ->
                  "Key "
                      + names.on(e.chain().network()).of(e.key())
                      + " will never sign above height "
                      + e.lastHeight()
                      + " of "
                      + e.chain()
                      + "."),
          new EventCodec<>(
              "node.seat-taken.1",
              SeatTaken.class,
              SeatTaken.CODEC,
              e ->
                  "Machine "
                      + e.machine()
                      + " took the seat at epoch "
                      + e.epoch()
                      + ": "
                      + e.reason()
                      + "."),
          new EventCodec<>(
              "node.seat-lost.1",
              SeatLost.class,
              SeatLost.CODEC,
              e ->
                  "Machine "
                      + e.machine()
                      + " lost the seat of epoch "
                      + e.epoch()
                      + ": "
                      + e.reason()
                      + "."));

  private NodeCodecs() {}

  private static String describe(LinkChain position) {
    return position.stream() + " " + position.sequence() + " " + position.link().brief();
  }
}
