package org.alphadelta.swap;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.genesis.UpgradeCertificate;

/** The result of a {@link SwapCommand}. */
public sealed interface SwapDecision {
  /** The events to persist. The list is empty if nothing changes. */
  record Decided(List<ChainSwapEvent> events) implements SwapDecision {
    public Decided {
      events = List.copyOf(events);
    }
  }

  /** The activation is refused. */
  record Refused(Rejection rejection) implements SwapDecision {}

  /** One chain has two contradicting valid certificates. The node must keep both and stop. */
  record Contradicted(UpgradeCertificate first, UpgradeCertificate second)
      implements SwapDecision, Rejection {
    @Override
    public String code() {
      return "certificates-contradict";
    }

    @Override
    public String found() {
      return second.proposal() + " in block " + second.activation().hash();
    }

    @Override
    public String expected() {
      return first.proposal()
          + " in block "
          + first.activation().hash()
          + ", which was accepted earlier";
    }
  }

  /**
   * Refuses an activation whose certificate lacks this validator's Yes. Only Yes voters leave the
   * source.
   */
  static SwapDecision noOwnYes(String self, Hash proposal) {
    return new Refused(
        Rejection.of(
            "no-own-yes",
            "the certificate of proposal "
                + proposal
                + " has no YES from "
                + self
                + ", so this node stays on the source chain"));
  }

  static SwapDecision of(ChainSwapEvent event) {
    return new Decided(List.of(event));
  }

  static SwapDecision nothing() {
    return new Decided(List.of());
  }
}
