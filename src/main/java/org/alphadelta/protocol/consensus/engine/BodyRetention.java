package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.round.RoundValue;
import org.alphadelta.protocol.consensus.round.VoteKeeper;

/** Chooses the block bodies that a height keeps (consensus rule 33). */
final class BodyRetention {
  /** No valid block has more bytes. The blocks without reserved room share this many. */
  static final int BLOCK_BYTES = ConsensusMessage.MAX_BODY_BYTES;

  /** The blocks with reserved room and the shared room together take this many full blocks. */
  private static final int FULL_BLOCKS = 5;

  /** Limits the small blocks that pile up while none may be dropped. */
  private static final int MAX_BLOCKS = 2 * Committee.MAX_MEMBERS;

  private BodyRetention() {}

  /**
   * Returns the blocks that have reserved room, at most four. Only they are requested and
   * validated.
   */
  static Set<Hash> blocksNeededNow(HeightState height) {
    Driver driver = height.driver;
    Set<Hash> reserved = new TreeSet<>();
    driver.round().locked().ifPresent(locked -> reserved.add(locked.value()));
    driver.round().valid().ifPresent(valid -> reserved.add(valid.value()));
    height
        .recalledCommit
        .map(CommitCertificate::value)
        .or(
            () ->
                driver.votes.quorums(VoteType.PRECOMMIT).stream()
                    .findFirst()
                    .or(driver::lastPolka)
                    .map(RoundValue::value))
        .ifPresent(reserved::add);
    blocksProposedIn(height, height.currentRound()).stream().findFirst().ifPresent(reserved::add);
    return reserved;
  }

  /** Returns whether a body that has just arrived would be kept. */
  static boolean wouldKeep(HeightState height, Hash value, Bytes body) {
    SortedMap<Hash, Bytes> more = new TreeMap<>(height.bodies);
    more.put(value, body);
    return body.length() <= BLOCK_BYTES
        && hasRoom(height)
        && !surplusBlocks(height, more).contains(value);
  }

  /** Returns whether one more block can be added, at the expense of others if those may go. */
  static boolean hasRoom(HeightState height) {
    return !mustKeepAll(height)
        || (height.bodies.size() < MAX_BLOCKS
            && totalBytes(height) <= (FULL_BLOCKS - 1) * BLOCK_BYTES);
  }

  /** Returns the blocks to drop now. */
  static Set<Hash> blocksToDrop(HeightState height) {
    return mustKeepAll(height) && totalBytes(height) <= FULL_BLOCKS * BLOCK_BYTES
        ? Set.of()
        : surplusBlocks(height, height.bodies);
  }

  /**
   * A remote signer that has not answered may be locked on any block. The log cannot tell, because
   * it may have lost its end or come from a backup. Syncing the lock to the log would slow every
   * height, and would not help after a restore. No lock matters once a block has a quorum of
   * precommits.
   */
  private static boolean mustKeepAll(HeightState height) {
    return height.awaitsSigner
        && height.recalledCommit.isEmpty()
        && height.driver.votes.quorums(VoteType.PRECOMMIT).isEmpty();
  }

  private static int totalBytes(HeightState height) {
    return height.bodies.values().stream().mapToInt(Bytes::length).sum();
  }

  /** Returns those of the bodies that are of no use or do not fit. */
  private static Set<Hash> surplusBlocks(HeightState height, SortedMap<Hash, Bytes> bodies) {
    SortedMap<Hash, Bytes> rest = new TreeMap<>(bodies);
    rest.keySet().removeAll(blocksNeededNow(height));
    int room = BLOCK_BYTES;
    for (Hash value : rest.isEmpty() ? List.<Hash>of() : rankBlocksNeededLater(height)) {
      Bytes body = rest.get(value);
      if (body != null && body.length() <= room) {
        room -= body.length();
        rest.remove(value);
      }
    }
    return rest.keySet();
  }

  /**
   * Returns the blocks that may be needed later, the most important first. A member that has
   * precommitted a block is locked on it, and may lose its own copy (consensus rule 23). Anybody
   * can precommit, so the prevotes rank those blocks. Before them comes the lock of this
   * validator's signing state, which is older than the driver's if a precommit was never signed.
   */
  private static List<Hash> rankBlocksNeededLater(HeightState height) {
    VoteKeeper votes = height.driver.votes;
    Map<Hash, Long> prevotes = new LinkedHashMap<>();
    for (int round : votes.rounds().reversed()) {
      for (Hash value : votes.tally(VoteType.PRECOMMIT, round).values().keySet()) {
        boolean refused = height.driver.hasValidationResult(value) && !height.driver.isValid(value);
        if (height.bodies.containsKey(value) && round <= height.currentRound() && !refused) {
          prevotes.merge(
              value,
              votes.tally(VoteType.PREVOTE, round).values().getOrDefault(value, 0L),
              Math::max);
        }
      }
    }
    List<Hash> spare = new ArrayList<>(prevotes.keySet());
    spare.sort(Comparator.comparing(value -> -prevotes.getOrDefault(value, 0L)));
    height.signedLock.ifPresent(lock -> spare.addFirst(lock.value()));
    int next = height.driver.round().round().map(round -> round + 1).orElse(0);
    for (int age = 0; age <= 2 * RecentRounds.KEPT; age++) {
      spare.addAll(blocksProposedIn(height, next - age));
    }
    return spare;
  }

  /** Returns the blocks proposed in a round, including one whose proposal is not signed yet. */
  private static List<Hash> blocksProposedIn(HeightState height, int round) {
    List<Hash> values = new ArrayList<>();
    height.driver.proposals.inRound(round).forEach(signed -> values.add(signed.proposal().value()));
    for (DriverOutput due : height.unsigned) {
      if (due instanceof DriverOutput.Propose own && own.round() == round) {
        values.add(own.value());
      }
    }
    return values;
  }
}
