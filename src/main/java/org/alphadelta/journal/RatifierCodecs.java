package org.alphadelta.journal;

import java.util.List;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.governance.BallotCount;
import org.alphadelta.governance.ProposalStatus;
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
          ProposalApproved.CODEC,
          e ->
              sentence(e, "approved proposal ", "")
                  + ". Validators remaining on the source chain: "
                  + e.stayers().size()
                  + ".");

  private static final EventCodec<ProposalClosed> CLOSED =
      new EventCodec<>(
          "ratifier.proposal-closed.2",
          ProposalClosed.class,
          ProposalClosed.CODEC,
          e -> sentence(e, "closed proposal ", " as " + e.status()) + ".");

  static final List<EventCodec<?>> ALL =
      EventCodec.family(
          (RatifierEvent event) -> Correlation.proposal(event.proposal()),
          List.of(
              APPROVED,
              CLOSED,
              APPROVED.earlier("ratifier.proposal-approved.1", approvedBefore()),
              CLOSED.earlier("ratifier.proposal-closed.1", closedBefore())));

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

  private static Codec<ProposalApproved> approvedBefore() {
    return Codec.of(
        ProposalApproved.CODEC.type(),
        ProposalApproved.CODEC.cap(),
        Field.of(1, "chain", FieldType.HASH, ProposalApproved::chain),
        Field.of(2, "proposal", FieldType.HASH, ProposalApproved::proposal),
        Field.of(3, "height", FieldType.UINT64, ProposalApproved::height),
        Field.of(4, "block", FieldType.HASH, ProposalApproved::block),
        Field.of(5, "governors", BallotCount.CODEC, ProposalApproved::governors),
        Field.of(6, "publics", BallotCount.CODEC, ProposalApproved::publics),
        Field.of(7, "stayers", Committee.CODEC, ProposalApproved::stayers),
        ProposalApproved::new);
  }

  private static Codec<ProposalClosed> closedBefore() {
    return Codec.of(
        ProposalClosed.CODEC.type(),
        ProposalClosed.CODEC.cap(),
        Field.of(1, "chain", FieldType.HASH, ProposalClosed::chain),
        Field.of(2, "proposal", FieldType.HASH, ProposalClosed::proposal),
        Field.of(3, "height", FieldType.UINT64, ProposalClosed::height),
        Field.of(4, "block", FieldType.HASH, ProposalClosed::block),
        Field.of(5, "governors", BallotCount.CODEC, ProposalClosed::governors),
        Field.of(6, "publics", BallotCount.CODEC, ProposalClosed::publics),
        Field.of(7, "status", ProposalStatus.TYPE, ProposalClosed::status),
        ProposalClosed::new);
  }
}
