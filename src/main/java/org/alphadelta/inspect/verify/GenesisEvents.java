package org.alphadelta.inspect.verify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;

/** The pairs that a journal accepted and attested, compared with those of its home. */
final class GenesisEvents {
  private record Told(EventId at, GenesisPairId pair) {}

  private final List<Told> accepted = new ArrayList<>();
  private final List<SignedAttestation> attested = new ArrayList<>();

  void see(JournalRecord record, Canonical event) {
    if (event instanceof GenesisEvent seen) {
      see(record.id(), seen);
    }
  }

  private void see(EventId at, GenesisEvent event) {
    switch (event) {
      case GenesisEvent.GenesisImported e -> accepted.add(new Told(at, e.pair()));
      case GenesisEvent.GenesisAccepted e -> accepted.add(new Told(at, e.pair()));
      case GenesisEvent.GenesisAttested e -> attested.add(e.attestation());
      case GenesisEvent.AttestedTwice e -> {}
      case GenesisEvent.CacheQuarantined e -> {}
    }
  }

  /** {@code slots}: the attestations in {@code signing/}. */
  void compare(
      Collection<GenesisPairId> pairs,
      List<SignedAttestation> slots,
      SemanticCheck.Objections objections) {
    for (Told told : accepted) {
      // A joiner may be led on before it has opened what it accepted.
      boolean passed = accepted.stream().anyMatch(later -> later.pair().isLaterThan(told.pair()));
      if (!passed && !pairs.contains(told.pair())) {
        objections.wrong(
            told.at(), "it accepts " + told.pair() + ", which this home does not have");
      }
    }
    // The pairs after the first one come by upgrades.
    pairs.stream()
        .min(GenesisPairId.BY_SUCCESSION)
        .filter(first -> !isAccepted(first))
        .ifPresent(
            first ->
                objections.wrong(
                    new EventId(Streams.GENESIS, 1), "no event accepts " + first + ", which runs"));
    for (SignedAttestation slot : slots) {
      if (isAccepted(slot.attestation().pair()) && !attested.contains(slot)) {
        objections.wrong(
            new EventId(Streams.GENESIS, 1),
            "no event tells of the attestation in signing/ of " + slot.attestation().pair());
      }
    }
  }

  private boolean isAccepted(GenesisPairId pair) {
    return accepted.stream().anyMatch(told -> told.pair().equals(pair));
  }
}
