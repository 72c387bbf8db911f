package org.alphadelta.genesis;

import java.util.List;
import org.alphadelta.core.Rejection;

/** The commands that {@link GenesisState#decide} handles. */
public sealed interface GenesisCommand {
  /**
   * Asks the node to accept an Alpha and Delta genesis that the operator imported. {@code pins}
   * lists the governors that the genesis must have.
   */
  record Import(GenesisPair pair, Pins pins) implements GenesisCommand {}

  /**
   * Asks the node to accept an Alpha and Delta genesis that it downloaded from peers. {@code
   * agreed} holds the attestations of the governors that the operator trusts.
   */
  record Accept(GenesisPair pair, AttestationTally.Result.Agreed agreed, Pins pins)
      implements GenesisCommand {}

  /**
   * Asks the node to record in its journal that it has attested a genesis as a governor. The
   * attestation is already signed and stored durably.
   */
  record Attest(SignedAttestation attestation) implements GenesisCommand {}

  /**
   * Asks the node to record in its journal verified evidence that governors signed two conflicting
   * genesis attestations.
   */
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
