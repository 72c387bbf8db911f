package org.alphadelta.journal.inspect.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisEvent.GenesisAttested;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * Compares a journal's signing state and attestation events with the files in {@code signing/}.
 * After a crash, a file may be newer than the journal's last event.
 */
final class SigningEvents {
  /**
   * What the journal says about one key's signing state on one chain.
   *
   * @param at the latest event about the signing state
   * @param raised the height up to which the operator forbade signing, or 0
   * @param lastHeight the height above which the key may never sign, if it has left the chain
   */
  private record Known(EventId at, long raised, Optional<Long> lastHeight) {}

  private final HomeLayout home;
  private final Map<Path, Known> states = new TreeMap<>();
  private final List<RecordedEvent<SignedAttestation>> attestations = new ArrayList<>();

  /**
   * The journal event for the node's last stop, present only if the node has not started since. In
   * that case the journal must mention every signing state file, because only a crash can keep a
   * file's creation from being journaled.
   */
  private Optional<EventId> stopped = Optional.empty();

  private boolean isFirst;

  SigningEvents(HomeLayout home) {
    this.home = home;
  }

  void onEvent(JournalRecord record, Canonical event) {
    EventId at = record.id();
    if (event instanceof GenesisAttested e) {
      attestations.add(new RecordedEvent<>(at, e.attestation()));
    } else if (event instanceof NodeEvent seen) {
      onEvent(at, seen);
    }
  }

  private void onEvent(EventId at, NodeEvent event) {
    switch (event) {
      case NodeEvent.Informational e -> {}
      case NodeEvent.SignStateCreated e ->
          mergeExpectedSignState(at, e.chain(), e.key(), 0, Optional.empty());
      case NodeEvent.SignStateRaised e ->
          mergeExpectedSignState(at, e.chain(), e.key(), e.height(), Optional.empty());
      case NodeEvent.SignStateEnded e ->
          mergeExpectedSignState(at, e.chain(), e.key(), 0, Optional.of(e.lastHeight()));
      case NodeEvent.NodeStopped e -> stopped = Optional.of(at);
      case NodeEvent.NodeStarted e -> stopped = Optional.empty();
      case NodeEvent.JournalBegan e -> isFirst = e.before().isEmpty();
      case NodeEvent.AccountsInherited e -> {}
      case NodeEvent.SeatTaken e -> {}
      case NodeEvent.SeatLost e -> {}
      case NodeEvent.OfCondition e -> {}
    }
  }

  private void mergeExpectedSignState(
      EventId at, ChainId chain, ValidatorId validator, long raised, Optional<Long> lastHeight) {
    states.merge(
        home.signState(chain, validator),
        new Known(at, raised, lastHeight),
        (before, now) ->
            new Known(
                now.at(),
                Math.max(before.raised(), now.raised()),
                now.lastHeight().or(before::lastHeight)));
  }

  /**
   * Returns whether the journal is the home's original one, and not a replacement for an earlier
   * journal. Only the original is sure to contain all of this validator's votes.
   */
  boolean isOriginalJournal() {
    return isFirst;
  }

  /**
   * Returns whether a signer owns the state. Its node is rebuilt or restored without a watermark.
   */
  boolean isStateAtRemoteSigner(ChainId chain) {
    return new SigningFolder(home)
        .readEntries().stream()
            .anyMatch(
                entry ->
                    entry instanceof SigningFolder.State state
                        && state.record().chain().equals(chain)
                        && state.record().isRemoteSignerStub());
  }

  /** Returns the height up to which an operator has raised a watermark, or 0. */
  long raisedWatermarkHeight(ChainId chain, ValidatorId validator) {
    return Optional.ofNullable(states.get(home.signState(chain, validator)))
        .map(Known::raised)
        .orElse(0L);
  }

  void compareWithFiles(Findings findings) {
    List<SigningFolder.Entry> entries = new SigningFolder(home).readEntries();
    Map<Path, SigningFolder.Entry> found = new TreeMap<>();
    entries.forEach(entry -> found.put(entry.path(), entry));
    states.forEach(
        (path, known) ->
            findMismatch(known, Optional.ofNullable(found.get(path)))
                .ifPresent(what -> findings.addWrong(known.at(), what)));
    stopped.ifPresent(
        at ->
            entries.stream()
                .filter(SigningFolder.State.class::isInstance)
                .filter(entry -> !states.containsKey(entry.path()))
                .forEach(
                    entry ->
                        findings.addWrong(
                            at,
                            "no event records the creation of the signing state "
                                + entry.path().getFileName())));
    for (RecordedEvent<SignedAttestation> attested : attestations) {
      if (entries.stream().noneMatch(entry -> hasAttestation(entry, attested.event()))) {
        findings.addWrong(attested.at(), "the recorded attestation is missing from signing/");
      }
    }
  }

  private static boolean hasAttestation(SigningFolder.Entry entry, SignedAttestation attestation) {
    return entry instanceof SigningFolder.Attested attested
        && attested.attestation().equals(attestation);
  }

  private static Optional<String> findMismatch(Known known, Optional<SigningFolder.Entry> found) {
    if (found.isEmpty()) {
      return Optional.of("the recorded signing state is missing from signing/");
    }
    if (!(found.get() instanceof SigningFolder.State state)) {
      return Optional.empty(); // damaged files are reported separately
    }
    SignRecord record = state.record();
    if (record.watermark().height() < known.raised()) {
      return Optional.of(
          (known.raised() == Position.SIGNING_DISABLED.height()
                  ? "signing was disabled on the chain"
                  : "the signing state was raised to height " + known.raised())
              + ", but its file in signing/ is at "
              + record.watermark());
    }
    return known
        .lastHeight()
        .filter(mark -> record.lastHeight().filter(last -> last <= mark).isEmpty())
        .map(
            mark ->
                "signing was disabled above height "
                    + mark
                    + ", but its file in signing/ does not enforce that");
  }
}
