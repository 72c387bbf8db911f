package org.alphadelta.protocol.governance;

import java.util.Comparator;
import org.alphadelta.core.Hash;

/**
 * The place of an upgrade proposal in the order in which the chain decides them: by activation
 * height, then oldest first, then by id. The first that is approved makes all others lapse.
 */
public record DecisionOrder(long activationHeight, long createdAtHeight, Hash id) {
  private static final Comparator<DecisionOrder> ORDER =
      Comparator.comparingLong(DecisionOrder::activationHeight)
          .thenComparingLong(DecisionOrder::createdAtHeight)
          .thenComparing(DecisionOrder::id);

  public static final Comparator<Proposal> OF_PROPOSALS =
      Comparator.comparing(DecisionOrder::of, ORDER);

  public static DecisionOrder of(Proposal proposal) {
    return new DecisionOrder(
        proposal.terms().activationHeight(), proposal.createdAtHeight(), proposal.id());
  }

  /** Returns the place of terms that have not been submitted, and so will be the youngest. */
  public static DecisionOrder ofDraft(ProposalTerms terms) {
    return new DecisionOrder(terms.activationHeight(), Long.MAX_VALUE, terms.alphaExpectedHash());
  }

  public static int compare(DecisionOrder one, DecisionOrder other) {
    return ORDER.compare(one, other);
  }
}
