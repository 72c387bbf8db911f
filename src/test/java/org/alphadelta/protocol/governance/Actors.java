package org.alphadelta.protocol.governance;

import static org.alphadelta.core.Hashes.hash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;

/** Deterministic validators for tests: v(1), v(2), and so on, and committees of them. */
public final class Actors {
  private static final List<KeyPair> PAIRS =
      IntStream.rangeClosed(1, 24)
          .mapToObj(i -> KeyPair.ofSeed(hash("test validator " + i).bytes()))
          .toList();

  /**
   * The usual target committee for an upgrade of {@code committee(4, 1)}. It leaves out validator
   * 4.
   */
  public static final Committee TARGET = committee(List.of(1, 2, 3, 5), List.of(6));

  private Actors() {}

  /** Returns the key pair of validator {@code number}, counted from 1. */
  public static KeyPair pair(int number) {
    return PAIRS.get(number - 1);
  }

  public static PublicKey v(int number) {
    return pair(number).publicKey();
  }

  public static KeyPair pair(PublicKey key) {
    return PAIRS.stream().filter(p -> p.publicKey().equals(key)).findFirst().orElseThrow();
  }

  /**
   * Returns a committee of {@code governors} governors followed by {@code publics} public
   * validators.
   */
  public static Committee committee(int governors, int publics) {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= governors + publics; i++) {
      members.add(new Member(v(i), i <= governors ? Role.GOVERNOR : Role.PUBLIC));
    }
    return Committee.of(members);
  }

  /** A committee of the named governors and public validators. */
  public static Committee committee(List<Integer> governors, List<Integer> publics) {
    List<Member> members = new ArrayList<>();
    governors.forEach(i -> members.add(new Member(v(i), Role.GOVERNOR)));
    publics.forEach(i -> members.add(new Member(v(i), Role.PUBLIC)));
    return Committee.of(members);
  }

  /** Returns the committee in which the member with key {@code from} has the key {@code to}. */
  public static Committee rotated(Committee before, int from, int to) {
    return Committee.of(
        before.members().stream().map(m -> m.key().equals(v(from)) ? m.with(v(to)) : m).toList());
  }

  /** Returns the committee with a name for one of its members. */
  public static Committee named(Committee committee, int validator, String name) {
    return Committee.of(
        committee.members().stream()
            .map(
                one ->
                    one.key().equals(v(validator))
                        ? one.withName(Optional.of(new DisplayName(name)))
                        : one)
            .toList());
  }
}
