package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.core.Durations;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.journal.NodeEvent.ConditionChanged;
import org.alphadelta.journal.NodeEvent.ConditionEnded;
import org.alphadelta.journal.NodeEvent.ConditionStarted;
import org.alphadelta.journal.NodeEvent.JournalBegan;
import org.alphadelta.journal.NodeEvent.NodeStarted;
import org.alphadelta.journal.NodeEvent.NodeStopped;
import org.alphadelta.journal.NodeEvent.SeatLost;
import org.alphadelta.journal.NodeEvent.SeatTaken;
import org.alphadelta.journal.NodeEvent.SignStateCreated;
import org.alphadelta.journal.NodeEvent.SignStateEnded;
import org.alphadelta.journal.NodeEvent.SignStateRaised;
import org.alphadelta.protocol.consensus.signing.DisabledReason;

/**
 * The codecs for the journal stream {@code node}, which records the node's starts and stops and
 * changes to where its key may sign.
 */
final class NodeCodecs {
  static final List<EventCodec<?>> ALL =
      List.of(
          new EventCodec<>(
              "node.journal-began.1",
              JournalBegan.class,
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
              e ->
                  lenientFormat(
                      "Started version %s (%s) with configuration %s. Previous run: %s%s.",
                      e.version(),
                      e.build(),
                      e.configuration().brief()
                          + (e.changedSettings().isEmpty()
                              ? ""
                              : " (changed: " + String.join(", ", e.changedSettings()) + ")"),
                      e.lastEnd(),
                      String.join("", e.recovered().stream().map(line -> "; " + line).toList()))),
          new EventCodec<>(
              "node.stopped.1",
              NodeStopped.class,
              e -> "Stopped with exit code " + e.exitCode() + ": " + e.reason() + "."),
          new EventCodec<>(
              "node.sign-state-created.1",
              SignStateCreated.class,
              (e, names) ->
                  lenientFormat(
                      "Key %s has a signing state for %s.",
                      names.withNetwork(e.chain().network()).format(e.key().firstKey()),
                      e.chain())),
          new EventCodec<>(
              "node.sign-state-raised.1",
              SignStateRaised.class,
              (e, names) ->
                  e.isForEver()
                      ? describeSigningBan(
                          names, e.key(), e.chain(), DisabledReason.RECOVERED_LATER)
                      : lenientFormat(
                          "The watermark of key %s on %s was raised into height %s.",
                          names.withNetwork(e.chain().network()).format(e.key().firstKey()),
                          e.chain(),
                          e.height())),
          new EventCodec<>(
              "node.sign-state-ended.1",
              SignStateEnded.class,
              (e, names) ->
                  e.lastHeight() == 0
                      ? describeSigningBan(names, e.key(), e.chain(), DisabledReason.STOPPED)
                      : lenientFormat(
                          "Key %s will never sign above height %s of %s.",
                          names.withNetwork(e.chain().network()).format(e.key().firstKey()),
                          e.lastHeight(),
                          e.chain())),
          new EventCodec<>(
              "node.accounts-inherited.1", NodeEvent.AccountsInherited.class, e -> describe(e)),
          new EventCodec<>(
              "node.seat-taken.1",
              SeatTaken.class,
              e ->
                  lenientFormat(
                      "Machine %s took the seat at epoch %s: %s.",
                      e.machine(), e.epoch(), e.reason())),
          new EventCodec<>(
              "node.seat-lost.1",
              SeatLost.class,
              e ->
                  lenientFormat(
                      "Machine %s left the seat of epoch %s: %s.",
                      e.machine(), e.epoch(), e.reason())),
          new EventCodec<>(
              "node.condition-started.1",
              ConditionStarted.class,
              (e, names) ->
                  describe(e, e.sentence(), e.validators(), names)
                      + (e.skipped() == 0
                          ? ""
                          : " Before it, " + e.skipped() + " more were not journaled.")),
          new EventCodec<>(
              "node.condition-changed.1",
              ConditionChanged.class,
              (e, names) -> describe(e, e.sentence(), e.validators(), names)),
          new EventCodec<>(
              "node.condition-ended.1",
              ConditionEnded.class,
              e ->
                  e.key()
                      + e.lastedMillis()
                          .map(millis -> " ended after " + Durations.format(millis) + ".")
                          .orElse(" has no recorded end in the previous run.")));

  private NodeCodecs() {}

  private static String describeSigningBan(
      Names names, ValidatorId key, ChainId chain, DisabledReason disabled) {
    return lenientFormat(
        "Validator %s never signs on %s again, because %s.",
        names.withNetwork(chain.network()).format(key.firstKey()), chain, disabled.reason());
  }

  /** A condition's sentence names only the first validators, so this adds a longer list. */
  private static String describe(
      NodeEvent.OfCondition event, String sentence, List<PublicKey> validators, Names names) {
    String text = event.code() + ": " + sentence + (sentence.endsWith(".") ? "" : ".");
    return validators.size() <= Condition.MAX_NAMED
        ? text
        : text
            + " All validators: "
            + String.join(", ", validators.stream().map(names::format).toList())
            + ".";
  }

  private static String describe(NodeEvent.AccountsInherited event) {
    String proof =
        switch (event.proof()) {
          case FIRST_BLOCK -> "as its own certified block 1 names them";
          case SOURCE_BLOCK ->
              lenientFormat(
                  "as they were after the old %s's certified %s block at height %s",
                  event.kind() == ChainKind.ALPHA ? "Alpha" : "Delta",
                  event.kind() == ChainKind.ALPHA ? "activation" : "closing",
                  event.height());
        };
    return lenientFormat(
        "The new %s of %s inherited the accounts with root %s, %s (%s).",
        event.kind() == ChainKind.ALPHA ? "Alpha" : "Delta",
        event.pair(),
        event.root().brief(),
        proof,
        event.block().brief());
  }

  private static String describe(HashChain position) {
    return position.stream() + " " + position.sequence() + " " + position.link().brief();
  }
}
