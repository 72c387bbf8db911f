package org.alphadelta.genesis;

import java.util.List;
import org.alphadelta.core.Rejection;

/** The commands that {@link GenesisState#decide} handles. */
public sealed interface GenesisCommand {
  /** Accepts a genesis pair that the operator imported. */
  record Import(GenesisPair pair, Pins pins) implements GenesisCommand {}

  /**
   * Accepts a downloaded genesis pair. {@code agreed} holds the attestations of the pinned
   * governors.
   */
  record Accept(GenesisPair pair, AttestationTally.Result.Agreed agreed, Pins pins)
      implements GenesisCommand {}

  /** Records this governor's own attestation, which is already signed and stored durably. */
  record Attest(SignedAttestation attestation) implements GenesisCommand {}

  /** Records verified evidence that governors signed two different attestations. */
  record Accuse(List<DoubleAttestation> evidence) implements GenesisCommand {
    public Accuse {
      evidence = List.copyOf(evidence);
    }
  }

  /**
   * The result of a command: a rejection, or the events to persist. The list is empty if nothing
   * changes.
   */
  sealed interface Decision {
    record Decided(List<GenesisEvent> events) implements Decision {
      public Decided {
        events = List.copyOf(events);
      }
    }

    record Refused(Rejection rejection) implements Decision {}
  }
}
