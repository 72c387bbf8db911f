package org.alphadelta.chaos.check.consensus;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * The observable history of one honest validator: its signatures, polkas, stored blocks and
 * restarts.
 *
 * <p>This class checks that the validator's signatures come in the right order. {@link
 * SignatureClaim} checks that the other validators' votes justify each signature.
 */
public final class ValidatorHistory {
  private final SortedMap<Position, Optional<Hash>> signed = new TreeMap<>();
  private final Set<Round> shown = new HashSet<>();
  private final Set<Answer> answers = new HashSet<>();
  private Optional<Round> toShow = Optional.empty();
  private long stored;
  private boolean ran;
  private long startedAt;
  private Position signState = Position.NONE;
  private Position newestBefore = Position.NONE;
  private boolean exchanged;
  private boolean remote;

  /** A lock, which a validator takes by precommitting a value. */
  record Lock(int round, Hash value) {
    @Override
    public String toString() {
      return value.brief() + " of round " + round;
    }
  }

  private record Round(long height, int round) {}

  private record Answer(long height, PublicKey from) {}

  /**
   * Records that the validator's process has started.
   *
   * @param blocks the number of blocks found on its disk
   * @param last the last signed message that is recorded on its disk
   */
  void recordStart(long blocks, Optional<OwnMessage> last) {
    newestBefore = signed.isEmpty() ? Position.NONE : signed.lastKey();
    signState = last.map(OwnMessage::position).orElse(Position.NONE);
    startedAt = ran ? blocks + 1 : 0;
    ran = true;
    stored = blocks;
    exchanged = false;
    answers.clear();
    toShow = Optional.empty();
  }

  /**
   * Records that the signing state may be damaged, so that the write-ahead log may hold later
   * signatures than it does.
   */
  void markSigningStateDamaged() {
    signState = signState.compareTo(newestBefore) < 0 ? newestBefore : signState;
  }

  /**
   * Records that a remote signer signs. The history then has every signature in order, so a restart
   * excuses nothing. But the node may have moved on by the time of a signature.
   */
  void markRemoteSigner() {
    remote = true;
  }

  boolean hasSigned(Position at) {
    return signed.containsKey(at);
  }

  public void recordPeerHeightAnswer(PublicKey from, long height) {
    answers.add(new Answer(height, from));
  }

  /** Records that the validator has decided a height as the only member, with nobody to ask. */
  void markDecidedAlone() {
    exchanged = true;
  }

  public void recordStoredHeight(long height) {
    stored = height;
  }

  /**
   * Records that the validator has sent a polka certificate for this height and round to its peers.
   */
  void recordSentPolka(long height, int round) {
    shown.add(new Round(height, round));
  }

  void recordSignature(OwnMessage message) {
    Position at = message.position();
    Optional<Hash> value = Signatures.signedBlockHash(message);
    signed.put(at, value);
    exchanged = exchanged || at.compareTo(signState) > 0;
    toShow =
        at.step() == SigningStep.PRECOMMIT && at.round() > 0 && value.isPresent()
            ? Optional.of(new Round(at.height(), at.round()))
            : Optional.empty();
  }

  /** Returns the validator's latest precommit for a value in a round below {@code before}. */
  Optional<Lock> findLock(long height, int before) {
    return signed
        .subMap(
            new Position(height, 0, SigningStep.NONE),
            new Position(height, before, SigningStep.NONE))
        .entrySet()
        .stream()
        .filter(e -> e.getKey().step() == SigningStep.PRECOMMIT)
        .flatMap(e -> e.getValue().map(v -> new Lock(e.getKey().round(), v)).stream())
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns whether the validator prevoted in this round. Always true at the height where the
   * validator restarted, because it may have signed a prevote and crashed before sending it.
   */
  boolean mayHavePrevoted(Position at) {
    return at.height() == startedAt
        || signed.containsKey(new Position(at.height(), at.round(), SigningStep.PREVOTE));
  }

  /**
   * Checks a validator that restarted from a disk which lacks its latest signatures. The validator
   * must not sign again at a height, round and step that it had reached before the restart.
   */
  void checkNotSignedBeforeRestart(Position at, Consumer<String> wrong) {
    if (at.compareTo(signState) > 0 && at.compareTo(newestBefore) <= 0) {
      wrong.accept("it had already signed " + newestBefore + " before its restart");
    }
  }

  /**
   * Checks that the validator was allowed to sign a new message, given what it did before. For
   * example, it must not sign at a height whose block it has already stored. Each violation is
   * passed to {@code wrong}.
   */
  void checkOrder(SignatureClaim claim, Consumer<String> wrong) {
    Position at = claim.position();
    if (at.compareTo(signState) <= 0) {
      return;
    }
    SortedSet<PublicKey> observed = new TreeSet<>();
    answers.stream().filter(a -> a.height() == at.height()).forEach(a -> observed.add(a.from()));
    if (!remote
        && !exchanged
        && claim.committee().size() > 1
        && !claim.exceedsThirdWithoutAuthor(observed)) {
      wrong.accept(
          "it has responses from only " + observed.size() + " members since its start"); // rule 25
    }
    if (at.height() == startedAt) {
      return;
    }
    if (!remote && at.height() <= stored) {
      wrong.accept("it has already stored height " + stored); // rule 12
    }
    if (!signed.isEmpty() && signed.lastKey().compareTo(at) > 0) {
      wrong.accept("it had already signed " + signed.lastKey()); // rule 21
    }
    toShow
        .filter(r -> r.height() == at.height() && !shown.contains(r))
        .ifPresent(
            r -> wrong.accept("it has not sent the polka of round " + r.round())); // addition (b)
  }
}
