package org.alphadelta.trust;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Actors;

/**
 * The adversary's keys: its own, every key that has left, and the tolerated number of current keys.
 * A key that moved in an upgrade signs only for the chains that it has left.
 */
final class Keyring {
  /** Keys that no true committee names. */
  static final List<PublicKey> OWN =
      IntStream.rangeClosed(1, 3).mapToObj(i -> Actors.v(TruthGenerator.LAST_KEY + i)).toList();

  /** The owner of the forged balances. */
  static final PublicKey BENEFICIARY = OWN.getFirst();

  private final NetworkStory truth;

  /** The honest current keys, with the index of the generation in which each still signs. */
  private final Map<PublicKey, Integer> honest = new TreeMap<>();

  /** Corrupts as many current keys as both bounds allow, but none of {@code spared}. */
  Keyring(NetworkStory truth, NamedRandom dice, Set<PublicKey> spared) {
    this.truth = truth;
    for (int index = 0; index <= truth.lastIndex(); index++) {
      Committee current = truth.get(index).alpha().committee();
      Set<PublicKey> governors = current.keys(Role.GOVERNOR);
      int members = current.toleratedFaults();
      long voters = Quorum.governanceThreshold(governors.size()) - 1;
      for (PublicKey key : dice.shuffled(current.keys())) {
        if (members == 0 || spared.contains(key) || (governors.contains(key) && voters == 0)) {
          honest.put(key, index);
        } else {
          members--;
          voters -= governors.contains(key) ? 1 : 0;
        }
      }
    }
  }

  /** Returns those of the keys with which the adversary can sign for a generation. */
  List<PublicKey> held(Collection<PublicKey> keys, int index) {
    return keys.stream().filter(key -> holds(key, index)).toList();
  }

  private boolean holds(PublicKey key, int index) {
    Integer current = honest.get(key);
    return current == null
        || (current > index
            && truth.get(index + 1).pair().committee().contains(key)
            && truth.get(index).certificate().orElseThrow().committee().contains(key));
  }

  boolean hasQuorum(Committee committee, int index) {
    return 3 * held(committee.keys(), index).size() > 2 * committee.size();
  }

  /**
   * Returns whether the adversary has no quorum in any committee from the pin to generation {@code
   * last}.
   */
  boolean isRecent(Pin pin, int last) {
    Set<PublicKey> governors = pin.pins().governors();
    boolean attests =
        pin.pins().genesis().isEmpty()
            && 100 * held(governors, pin.index()).size() >= 67 * governors.size();
    return !attests
        && IntStream.rangeClosed(pin.index(), last)
            .noneMatch(
                index ->
                    truth.get(index).alpha().committees().stream()
                        .skip(index == pin.index() ? pin.epoch() : 0)
                        .anyMatch(committee -> hasQuorum(committee, index)));
  }
}
