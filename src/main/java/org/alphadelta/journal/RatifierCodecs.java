package org.alphadelta.journal;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.governance.RatifierEvent.ProposalApproved;
import org.alphadelta.governance.RatifierEvent.ProposalClosed;

/**
 * The codecs for the journal stream {@code ratifier}, which records whether each upgrade proposal
 * was approved or closed without approval. They also read version 1 of these events, which did not
 * record which approval rules were met.
 */
final class RatifierCodecs {
  private static final EventCodec<ProposalApproved> APPROVED =
      new EventCodec<>(
          "ratifier.proposal-approved.2",
          ProposalApproved.class,
          e ->
              sentence(e, "approved proposal ", "")
                  + ". Validators remaining on the source chain: "
                  + e.stayers().size()
                  + ".");

  private static final EventCodec<ProposalClosed> CLOSED =
      new EventCodec<>(
          "ratifier.proposal-closed.2",
          ProposalClosed.class,
          e -> sentence(e, "closed proposal ", " as " + e.status()) + ".");

  static final List<EventCodec<?>> ALL =
      EventCodec.family(
          (RatifierEvent event) -> Correlation.proposal(event.proposal()),
          List.of(
              APPROVED,
              CLOSED,
              APPROVED.earlier("ratifier.proposal-approved.1", withoutDecision(APPROVED)),
              CLOSED.earlier("ratifier.proposal-closed.1", withoutDecision(CLOSED))));

  private RatifierCodecs() {}

  private static String sentence(RatifierEvent event, String action, String as) {
    return "Block "
        + event.block().brief()
        + " at height "
        + event.height()
        + " "
        + action
        + event.proposal().brief()
        + as
        + " with these votes: governors "
        + GovernorCodecs.count(event.governors())
        + "; public validators "
        + GovernorCodecs.count(event.publics());
  }

  private static <E extends Record & RatifierEvent> Codec<E> withoutDecision(
      EventCodec<E> current) {
    return Codec.of(current.type()).without(8, Optional.empty());
  }
}
