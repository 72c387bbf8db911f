package org.alphadelta.protocol.consensus.engine;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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
 *
 * <p>A remote signer may serve other machines, and signs the first prevote that it is asked for.
 * This machine's own deafness must not become the validator's nil vote. So it also needs to have
 * seen a quorum prevote nil in the member's last turn, and the machines show each other the votes
 * with which such a member returns (consensus rule 37).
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

    /** The height of the member's last turn to propose, if a quorum has prevoted nil there. */
    private Optional<Long> missedTurn = Optional.empty();

    private Signs(Period seen) {
      this.seen = seen;
    }
  }

  private final MessageProofs proofs;
  private final SortedMap<PublicKey, Signs> members = new TreeMap<>();
  private final boolean sharesSigner;

  /** The connections to the other machines of this validator. */
  private final SortedSet<PeerIdentity> siblings = new TreeSet<>();

  private Optional<PublicKey> self = Optional.empty();
  private Period current = new Period(0);
  private long startMillis;

  /** When this validator last gave a sign of life itself. */
  private Period spoke = current;

  SilentMembers(MessageProofs proofs, boolean sharesSigner) {
    this.sharesSigner = sharesSigner;
    this.proofs = proofs;
  }

  /** Begins a height. The silence of a new key, and of all keys after a gap, counts from now. */
  void startHeight(Optional<HeightState> previous, EngineInput.StartHeight next) {
    previous
        .filter(height -> height.number + 1 == next.height())
        .filter(height -> height.decision.isPresent() || !height.own.isEmpty())
        .ifPresentOrElse(this::recordVoters, members::clear);
    previous.ifPresent(this::recordTurns);
    self = previous.flatMap(height -> height.driver.setup.self());
    startMillis = next.nowMillis();
    current.endMillis = startMillis;
    members.keySet().removeIf(key -> !next.committee().contains(key));
    next.committee()
        .keys()
        .forEach(key -> members.computeIfAbsent(key, k -> initialSignsOfLife(next)));
    current = new Period(next.height());
  }

  private static Signs initialSignsOfLife(EngineInput.StartHeight first) {
    Period before = new Period(first.height() - 1);
    before.endMillis = first.nowMillis();
    return new Signs(before);
  }

  private void recordTurns(HeightState height) {
    int last = Math.min(height.currentRound(), height.committee.size() - 1);
    for (int round = 0; round <= last; round++) {
      Signs signs = members.get(height.driver.proposer(round));
      if (signs != null) {
        signs.missedTurn =
            isMissedTurn(height, round) ? Optional.of(height.number) : Optional.empty();
      }
    }
  }

  private static boolean isMissedTurn(HeightState height, int round) {
    return height.driver.votes.hasQuorumFor(VoteType.PREVOTE, round, Optional.empty());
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

  /** Notes an unverified message of any height, and returns what to pass on to siblings. */
  List<Effect.Send> onMessage(EngineInput.Receive in) {
    Optional<PublicKey> sender = in.peer().validator();
    boolean isSibling = sharesSigner && self.isPresent() && sender.equals(self);
    if (isSibling) {
      siblings.add(in.peer());
    }
    long named = in.message().height();
    if (in.message() instanceof ConsensusMessage.HeightQuery) {
      sender.flatMap(key -> raiseNamedHeight(key, named)).ifPresent(signs -> signs.seen = current);
    } else if (in.message() instanceof ConsensusMessage.VoteMessage(SignedVote signed)
        && (isSibling || sender.equals(Optional.of(signed.vote().validator())))) {
      Optional<Signs> voter = raiseNamedHeight(signed.vote().validator(), named);
      voter.ifPresent(signs -> signs.unverified = Optional.of(new LateVote(signed, current)));
      if (!isSibling
          && !siblings.isEmpty()
          && voter.filter(signs -> provesReturn(signs, signed)).isPresent()) {
        return siblings.stream().map(to -> new Effect.Send(to, in.message())).toList();
      }
    }
    return List.of();
  }

  /** Returns a member's signs, if a message for this height is a new one. */
  private Optional<Signs> raiseNamedHeight(PublicKey member, long named) {
    Optional<Signs> found =
        Optional.ofNullable(members.get(member))
            .filter(signs -> named > signs.named && Math.abs(named - current.height) <= MAX_BEHIND);
    found.ifPresent(signs -> signs.named = named);
    return found;
  }

  /** A sibling would disconnect this node for a forged vote, or one from outside the committee. */
  private boolean provesReturn(Signs signs, SignedVote signed) {
    long height = signed.vote().height();
    return signs
            .missedTurn
            .filter(missed -> missed <= height && height <= current.height)
            .isPresent()
        && proofs.hasValidSignature(signed);
  }

  void forgetPeer(String name) {
    siblings.removeIf(peer -> peer.name().equals(name));
  }

  /** Returns whether this validator should not wait for the proposer of a round. */
  boolean shouldSkipProposer(HeightState height, int round) {
    PublicKey proposer = height.driver.proposer(round);
    return round < height.committee.toleratedFaults()
        && height.driver.setup.self().filter(own -> !own.equals(proposer)).isPresent()
        && height.driver.proposals.inRound(round).isEmpty()
        && !hasVoted(height.driver.votes, proposer)
        && (isRoundGivenUp(height, round)
            || Optional.ofNullable(members.get(proposer))
                .filter(signs -> !sharesSigner || signs.missedTurn.isPresent())
                .filter(this::isSilent)
                .isPresent());
  }

  /**
   * Returns whether a machine that shares its signer may follow those who have prevoted nil. They
   * are so many that no block can get a polka.
   */
  boolean isRoundGivenUp(HeightState height, int round) {
    return sharesSigner
        && Quorum.exceedsOneThird(
            height.driver.votes.tally(VoteType.PREVOTE, round).nil(), height.committee.size());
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

  private boolean isSilent(Signs signs) {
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
