package org.alphadelta.protocol.governance;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;

/**
 * Limits the validator changes of a chain, so that the certificate of an upgrade can always carry
 * the proofs of all of them (docs/design.md#upgrade-certificates). An upgrade starts a new history.
 * Mainnet has no upgrades, and only the far higher limit of every verifier.
 *
 * <p>Rotations and departures need no votes, so they may fill only half of the budget. One
 * validator can therefore not keep the governors from removing it.
 */
public final class HistoryBudget {
  /** The limit for the encoded proofs of all changes of one chain, in bytes. */
  public static final int MAX_BYTES = 7 * 1024 * 1024;

  /** An upper bound for the part of a proof that does not depend on the committee, in bytes. */
  private static final int HEADER_BYTES = 640;

  /** An upper bound for one member's signature and its entry in the next committee, in bytes. */
  private static final int MEMBER_BYTES = 178 + DisplayName.MAX_LENGTH;

  /** No chain that can be upgraded has more changes than this. */
  public static final int MAX_CHANGES = MAX_BYTES / (HEADER_BYTES + MEMBER_BYTES);

  /** No chain has more changes than this: one an hour for more than ten years. */
  public static final int MAX_MAINNET_CHANGES = 100_000;

  private HistoryBudget() {}

  /** Returns about how many changes a chain allows before it refuses rotations and departures. */
  public static long estimateMaxRotationsAndLeaves(NetworkId network, int members) {
    return (Progression.isNeverUpgraded(network)
            ? MAX_MAINNET_CHANGES
            : MAX_BYTES / maxChangeProofBytes(members))
        / 2;
  }

  /** Returns how many bytes of proofs a node with this heap verifies when it joins. */
  public static long maxProofBytesForHeap(long heapBytes) {
    return Math.max(MAX_BYTES, heapBytes / 16);
  }

  /** Returns an upper bound, in bytes, for the proof of one change of a committee of this size. */
  public static long maxChangeProofBytes(int members) {
    return HEADER_BYTES + (long) MEMBER_BYTES * members;
  }

  /** Checks that a change fits, together with all changes that may take effect before it. */
  static Optional<Rejection> checkRoomForChange(
      GovernanceContext context, ValidatorChanges changes, ValidatorChange change) {

    // Voted parameters are in every later proof, and take less room than one more member.
    int members =
        context.committee().size() + (context.committee().parameters().isPresent() ? 1 : 0);
    // Besides the requests, there is this change, and one that is scheduled or wins its vote.
    long waiting =
        2 + changes.openChanges().stream().filter(one -> one.change().needsNoVotes()).count();
    if (Progression.isNeverUpgraded(context.chain().network())) {
      int made = changes.effective().size();
      return made + waiting
              <= (change.needsNoVotes() ? MAX_MAINNET_CHANGES / 2 : MAX_MAINNET_CHANGES)
          ? Optional.empty()
          : Optional.of(
              Rejection.of(
                  "history-full",
                  "This chain has had "
                      + made
                      + " validator changes, and has no room for this kind of change."));
    }
    long bytes = waiting * maxChangeProofBytes(members + 1);
    for (ChangeProposal past : List.copyOf(changes.effective().values()).reversed()) {
      if (past.effectiveHeight().orElseThrow() <= context.height()) {
        members -= committeeGrowth(past.change());
      }
      bytes += maxChangeProofBytes(members);
    }
    return bytes <= (change.needsNoVotes() ? MAX_BYTES / 2 : MAX_BYTES)
        ? Optional.empty()
        : Optional.of(historyFullRejection(changes.effective().size(), change));
  }

  private static int committeeGrowth(ValidatorChange change) {
    return switch (change) {
      case ValidatorChange.Add add -> 1;
      case ValidatorChange.Remove remove -> -1;
      case ValidatorChange.Leave leave -> -1;
      case ValidatorChange.Replace replace -> 0;
      case ValidatorChange.Rotate rotate -> 0;
      case ValidatorChange.SetRole role -> 0;
      case ValidatorChange.SetParameters set -> 0;
    };
  }

  private static Rejection historyFullRejection(int count, ValidatorChange change) {
    return Rejection.of(
        "history-full",
        "This chain has had "
            + count
            + " validator changes, and an upgrade certificate must have room for all of them. "
            + (change.needsNoVotes()
                ? "Ask the governors to propose this change, or to upgrade the network."
                : "Make this change in a network upgrade, which starts a new history."));
  }
}
