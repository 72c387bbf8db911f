package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.SignedAttestation;

/**
 * Compares a journal's genesis events with the files of its home. The genesis that the journal says
 * was accepted must be stored in the home. This node's own attestation of that genesis must be
 * recorded in the journal.
 */
final class GenesisEvents {

  private final List<RecordedEvent<GenesisPairId>> accepted = new ArrayList<>();
  private final List<SignedAttestation> attested = new ArrayList<>();

  void onEvent(JournalRecord record, Canonical event) {
    if (event instanceof GenesisEvent seen) {
      onEvent(record.id(), seen);
    }
  }

  private void onEvent(EventId at, GenesisEvent event) {
    switch (event) {
      case GenesisEvent.GenesisImported e -> accepted.add(new RecordedEvent<>(at, e.pair()));
      case GenesisEvent.GenesisAccepted e -> accepted.add(new RecordedEvent<>(at, e.pair()));
      case GenesisEvent.GenesisAttested e -> attested.add(e.attestation());
      case GenesisEvent.AttestedTwice e -> {}
      case GenesisEvent.CacheQuarantined e -> {}
    }
  }

  /**
   * Reports differences between the journal's genesis events and the home's files.
   *
   * @param pairs the id of each Alpha and Delta genesis stored in the home
   * @param joinable the pairs on which this home may have begun without an event
   * @param slots the genesis attestations that this node signed as a governor, as stored in {@code
   *     signing/}
   */
  void compareWithHome(
      Collection<GenesisPairId> pairs,
      List<GenesisPairId> joinable,
      List<SignedAttestation> slots,
      Findings findings) {
    for (RecordedEvent<GenesisPairId> entry : accepted) {
      // A joining node may follow an upgrade certificate before it has stored the accepted pair.
      boolean passed =
          accepted.stream().anyMatch(later -> later.event().isLaterThan(entry.event()))
              || joinable.stream()
                  .filter(pairs::contains)
                  .anyMatch(later -> later.isLaterThan(entry.event()));
      if (!passed && !pairs.contains(entry.event())) {
        findings.addWrong(
            entry.at(),
            "the journal accepts the genesis of "
                + entry.event()
                + ", which this home does not have");
      }
    }
    // Only the first pair needs an acceptance event. Later pairs result from upgrades.
    pairs.stream()
        .min(GenesisPairId.BY_SUCCESSION)
        .filter(first -> !isAccepted(first) && !joinable.contains(first))
        .ifPresent(
            first ->
                findings.addWrong(
                    new EventId(Streams.GENESIS, 1),
                    "this home has chains of " + first + ", but no event accepts their genesis"));
    for (SignedAttestation slot : slots) {
      if (isAccepted(slot.attestation().pair()) && !attested.contains(slot)) {
        findings.addWrong(
            new EventId(Streams.GENESIS, 1),
            "no event records the attestation in signing/ of " + slot.attestation().pair());
      }
    }
  }

  private boolean isAccepted(GenesisPairId pair) {
    return accepted.stream().anyMatch(entry -> entry.event().equals(pair));
  }
}
