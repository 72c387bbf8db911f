package org.alphadelta.protocol.consensus.engine;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.VoteKeeper;

/**
 * Finds the proposers that are not worth waiting for (consensus rule 32). A member is silent if it
 * has given no sign of life for two whole heights and one second. These are the signs of life:
 *
 * <ul>
 *   <li>a vote that consensus has counted, or the proposal of the current round;
 *   <li>any other vote from the member's own connection, such as one for a decided height. It is
 *       verified only if the member would otherwise be skipped;
 *   <li>a height query from the member's own connection. A member that has returned cannot vote
 *       until the chain waits for it once.
 * </ul>
 *
 * <p>The last two count only for a recent height, and once per height, so replays have no effect.
 */
final class SilentMembers {
  private static final int SILENT_HEIGHTS = 2;
  private static final long SILENT_MILLIS = 1_000;

  /** A member that is more heights behind could not catch up within a propose timeout. */
  static final int MAX_BEHIND = 500;

  /** The time that this node spends at one height. */
  private static final class Period {
    private final long height;
    private long endMillis;

    private Period(long height) {
      this.height = height;
    }
  }

  private record LateVote(SignedVote vote, Period arrival) {}

  private static final class Signs {
    /** When the newest sign of life arrived, apart from {@link #unverified}. */
    private Period seen;

    /** The highest height that the member's messages have named. */
    private long named;

    private Optional<LateVote> unverified = Optional.empty();

    private Signs(Period seen) {
      this.seen = seen;
    }
  }

  private final MessageProofs proofs;
  private final boolean hasSiblings;
  private final Set<PublicKey> absent;
  private final SortedMap<PublicKey, Signs> members = new TreeMap<>();
  private Period current = new Period(0);
  private long startMillis;

  /** When this validator last gave a sign of life itself. */
  private Period spoke = current;

  SilentMembers(MessageProofs proofs, EngineConfig config) {
    this.hasSiblings = config.hasSiblings();
    this.absent = config.absent();
    this.proofs = proofs;
  }

  /** Begins a height. The silence of a new key, and of all keys after a gap, counts from now. */
  void startHeight(Optional<HeightState> previous, EngineInput.StartHeight next) {
    previous
        .filter(height -> height.number + 1 == next.height())
        .filter(height -> height.decision.isPresent() || !height.own.isEmpty())
        .ifPresentOrElse(this::recordVoters, members::clear);
    startMillis = next.nowMillis();
    current.endMillis = startMillis;
    members.keySet().removeIf(key -> !next.committee().contains(key));
    next.committee()
        .keys()
        .forEach(key -> members.computeIfAbsent(key, k -> initialSignsOfLife(k, next)));
    current = new Period(next.height());
  }

  /** A member that has stayed on the chains before an upgrade is silent from the beginning. */
  private Signs initialSignsOfLife(PublicKey member, EngineInput.StartHeight first) {
    boolean isAbsent = first.height() == 1 && absent.contains(member);
    Period before = new Period(first.height() - 1 - (isAbsent ? SILENT_HEIGHTS : 0));
    before.endMillis = first.nowMillis() - (isAbsent ? SILENT_MILLIS : 0);
    return new Signs(before);
  }

  private void recordVoters(HeightState height) {
    if (!height.own.isEmpty()) {
      spoke = current;
    }
    members.forEach(
        (key, signs) -> {
          if (hasVoted(height.driver.votes, key)) {
            signs.seen = current;
            signs.named = Math.max(signs.named, height.number);
          }
        });
  }

  /** Notes an unverified message of any height. */
  void onMessage(EngineInput.Receive in) {
    Optional<PublicKey> sender = in.peer().validator();
    Signs signs = sender.map(members::get).orElse(null);
    long named = in.message().height();
    if (signs == null || named <= signs.named || Math.abs(named - current.height) > MAX_BEHIND) {
      return;
    }
    if (in.message() instanceof ConsensusMessage.HeightQuery) {
      signs.named = named;
      signs.seen = current;
    } else if (in.message() instanceof ConsensusMessage.VoteMessage(SignedVote signed)
        && sender.equals(Optional.of(signed.vote().validator()))) {
      signs.named = named;
      signs.unverified = Optional.of(new LateVote(signed, current));
    }
  }

  /** Returns whether this validator should not wait for the proposer of a round. */
  boolean shouldSkipProposer(HeightState height, int round) {
    PublicKey proposer = height.driver.proposer(round);
    return round < height.committee.toleratedFaults()
        && height.driver.setup.self().filter(self -> !self.equals(proposer)).isPresent()
        && height.driver.proposals.inRound(round).isEmpty()
        && !hasVoted(height.driver.votes, proposer)
        && (hasSiblings ? haveOthersGivenUp(height, round) : isSilent(proposer));
  }

  /**
   * One machine's deafness must not become its validator's nil vote, so it is never the first to
   * give up (consensus rule 37). After nil prevotes from over a third, no block can get a polka.
   */
  private boolean haveOthersGivenUp(HeightState height, int round) {
    long nil = height.driver.votes.tally(VoteType.PREVOTE, round).nil();
    return Quorum.exceedsOneThird(nil, height.committee.size())
        || (nil > 0 && isSilent(height.driver.proposer(round)));
  }

  /** Returns whether no round before this one has waited for its proposer. */
  boolean areAllEarlierProposersSkipped(HeightState height, int round) {
    return IntStream.range(0, round).allMatch(earlier -> shouldSkipProposer(height, earlier));
  }

  /**
   * Returns whether this validator must send a height query now, so that the others keep waiting
   * for it. That is due after half of the silence that they allow, and then counts as done.
   */
  boolean markKeepAliveSentIfDue() {
    boolean due =
        current.height - spoke.height > SILENT_HEIGHTS / 2
            && startMillis - spoke.endMillis >= SILENT_MILLIS / 2;
    if (due) {
      spoke = current;
    }
    return due;
  }

  private boolean isSilent(PublicKey member) {
    Signs signs = members.get(member);
    if (signs == null) {
      return false;
    }
    if (isLongAgo(signs.seen)) {
      signs
          .unverified
          .filter(late -> !isLongAgo(late.arrival()) && proofs.hasValidSignature(late.vote()))
          .ifPresent(late -> signs.seen = late.arrival());
      signs.unverified = Optional.empty();
    }
    return isLongAgo(signs.seen);
  }

  private boolean isLongAgo(Period period) {
    return current.height - period.height > SILENT_HEIGHTS
        && startMillis - period.endMillis >= SILENT_MILLIS;
  }

  private static boolean hasVoted(VoteKeeper votes, PublicKey member) {
    for (int round : votes.rounds()) {
      if (votes.findVote(VoteType.PREVOTE, round, member).isPresent()
          || votes.findVote(VoteType.PRECOMMIT, round, member).isPresent()) {
        return true;
      }
    }
    return false;
  }
}
