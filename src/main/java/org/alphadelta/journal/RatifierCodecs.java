package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalClosed;

/**
 * The codecs for the journal stream {@code ratifier}, which records whether each upgrade proposal
 * was approved or closed without approval.
 */
final class RatifierCodecs {

  static final List<EventCodec<?>> ALL =
      EventCodec.allWithCorrelation(
          (RatifierEvent event) -> Correlation.proposal(event.proposal()),
          List.of(
              new EventCodec<>(
                  "ratifier.proposal-approved.2",
                  ProposalApproved.class,
                  e ->
                      describe(e, "approved proposal ", "")
                          + ". Validators remaining on the source chain: "
                          + e.stayers().size()
                          + "."),
              new EventCodec<>(
                  "ratifier.proposal-closed.2",
                  ProposalClosed.class,
                  e -> describe(e, "closed proposal ", " as " + e.status()) + ".")));

  private RatifierCodecs() {}

  private static String describe(RatifierEvent event, String action, String as) {
    return lenientFormat(
        "Block %s at height %s %s%s%s with these votes: governors %s; public validators %s",
        event.block().brief(),
        event.height(),
        action,
        event.proposal().brief(),
        as,
        GovernorCodecs.formatBallotCount(event.governors()),
        GovernorCodecs.formatBallotCount(event.publics()));
  }
}
