package org.alphadelta.node.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/** The result of a {@link SwapCommand}. */
public sealed interface SwapDecision {
  /** The events to persist. The list is empty if nothing changes. */
  record Decided(List<ChainSwapEvent> events) implements SwapDecision {
    public Decided {
      events = List.copyOf(events);
    }
  }

  /**
   * The node refuses to begin an upgrade, because the upgrade certificate is invalid or does not
   * contain this validator's Yes vote.
   */
  record Refused(Rejection rejection) implements SwapDecision {}

  /**
   * Two valid upgrade certificates for the same chain contradict each other, which proves a fork.
   * The node must store both and stop.
   */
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
      return lenientFormat(
          "%s in block %s, which was accepted earlier",
          first.proposal(), first.activation().hash());
    }
  }

  /**
   * Returns the refusal to begin an upgrade whose certificate does not contain this validator's Yes
   * vote. Without one, only its operator can move it to the new chains.
   */
  static SwapDecision noOwnYes(String self, Hash proposal) {
    return new Refused(
        Rejection.of(
            "no-own-yes",
            lenientFormat(
                "the certificate of proposal %s has no YES from %s, so this node stays on the"
                    + " source chain",
                proposal, self)));
  }

  static SwapDecision of(ChainSwapEvent event) {
    return new Decided(List.of(event));
  }

  static SwapDecision nothing() {
    return new Decided(List.of());
  }
}
