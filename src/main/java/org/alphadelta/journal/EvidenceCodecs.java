package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Evidence.DepartedProposal;
import org.alphadelta.protocol.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.protocol.consensus.message.Evidence.DoubleProposal;
import org.alphadelta.protocol.consensus.message.Evidence.DoubleVote;
import org.alphadelta.protocol.consensus.message.Offence;

/**
 * The codecs for journal events that record evidence of a validator's misbehavior, such as double
 * signing. They do not verify signatures.
 */
final class EvidenceCodecs {
  static final List<EventCodec<?>> ALL =
      List.of(new EventCodec<>("evidence.found.1", Offence.class, EvidenceCodecs::describe));

  private EvidenceCodecs() {}

  private static String describe(Offence offence, Names names) {
    Evidence evidence = offence.evidence();
    return lenientFormat(
        "Validator %s %s at height %s, round %s of %s.",
        names.format(evidence.offender()),
        describeAction(evidence),
        evidence.height(),
        evidence.round(),
        offence.chain());
  }

  private static String describeAction(Evidence evidence) {
    return switch (evidence) {
      case DoubleVote e -> "voted twice";
      case DoubleProposal e -> "proposed twice";
      case DepartedSignature e ->
          "voted on " + e.chain().kind() + ", which it left after height " + e.lastHeight() + ",";
      case DepartedProposal e ->
          lenientFormat(
              "proposed on %s, which it left after height %s,", e.chain().kind(), e.lastHeight());
    };
  }
}
