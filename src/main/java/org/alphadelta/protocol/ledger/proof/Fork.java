package org.alphadelta.protocol.ledger.proof;

import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Header;

/**
 * Two final blocks of which one chain cannot have both, and the keys whose signatures prove
 * misconduct. {@link ForkProof#findFork} has the rules.
 *
 * @param one the lower block of the lowest such pair that was shown
 * @param culprits one offence for each key, sorted by key; possibly none
 * @param namesEnough whether the culprits are more than a third of the committee of {@code one}.
 *     Every fork needs so many. Even then, others may have taken part.
 */
public record Fork(Header one, Header other, List<Culprit> culprits, boolean namesEnough) {

  /** What a key has done. No honest validator does either, whichever history it follows. */
  public enum Misconduct implements Labeled {
    /** It signed two different messages for the same height, round and step. */
    SIGNED_TWICE,
    /** It precommitted a header whose committee, epoch or height does not fit its own parent. */
    FALSE_HEADER;

    @Override
    public String toString() {
      return label();
    }
  }

  /** A key, with the height and round of the signature that proves its misconduct. */
  public record Culprit(PublicKey key, Misconduct misconduct, long height, int round) {}

  public Fork {
    culprits = List.copyOf(culprits);
  }

  /**
   * Lists the culprits before the {@link #describeWhetherCulpritsSuffice}. It shows no names,
   * because a forged committee can give a guilty key the name of an honest validator.
   */
  public String describeCulprits() {
    return culprits.isEmpty()
        ? describeWhetherCulpritsSuffice()
        : culprits.stream()
            .map(culprit -> new Address(one.chain().network(), culprit.key()).toString())
            .collect(
                Collectors.joining(
                    ", ",
                    "Signatures prove misconduct by ",
                    ". " + describeWhetherCulpritsSuffice()));
  }

  /** Says whether the culprits suffice to explain the fork. */
  public String describeWhetherCulpritsSuffice() {
    if (namesEnough) {
      return "These keys are more than a third of the committee, which is enough for a fork.";
    }
    return (culprits.isEmpty() ? "Nobody can be named." : "Too few keys can be named.")
        + " More than a third of a committee has misbehaved, but signatures in different rounds or at different heights do not show who.";
  }
}
