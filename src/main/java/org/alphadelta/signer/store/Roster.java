package org.alphadelta.signer.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.state.ValidatorState;

/**
 * Who takes part in a shared state. It is a value of its own, because release 0.5.0 takes a
 * validator's value with further fields for a forgery.
 *
 * @param etcd the only etcd through which the signers sign; empty until one of 0.5.0 is adopted
 * @param signers the listed signers that run a release after 0.5.0
 * @param dropped the ids of the members that a recovery has left behind. After {@code
 *     force-new-cluster}, their list has the same cluster id, and contains all of {@code etcd}.
 */
@Encoded(name = "signer roster", maxBytes = 2 * MemberList.MAX_BYTES)
record Roster(
    @Field(1) Optional<MemberList> etcd,
    @Field(value = 2, max = SignerMessage.MAX_SIGNERS) List<SharedName> signers,
    @Field(value = 3, max = 256) List<String> dropped)
    implements Canonical {
  static final Codec<Roster> CODEC = Codec.of(Roster.class);
  static final Roster EMPTY = new Roster(Optional.empty(), List.of(), List.of());

  Optional<SharedName> find(String name) {
    return signers.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  Roster with(MemberList list) {
    return new Roster(Optional.of(list), signers, dropped);
  }

  /** Returns whether a member with this list may answer. */
  boolean admits(MemberList list) {
    return etcd.stream().allMatch(own -> own.admits(list))
        && list.members().stream().noneMatch(member -> dropped.contains(member.id()));
  }

  /**
   * Returns the roster after a recovery on this etcd. Of two signers of one name, the later stays.
   */
  static Roster recover(MemberList etcd, List<Roster> earlier) {
    Roster next = EMPTY;
    Set<String> dropped = new LinkedHashSet<>();
    for (Roster one : earlier) {
      for (SharedName signer : one.signers) {
        next = next.with(signer);
      }
      dropped.addAll(one.dropped);
      one.etcd
          .filter(old -> old.cluster().equals(etcd.cluster()) && !old.admits(etcd))
          .ifPresent(old -> old.members().forEach(member -> dropped.add(member.id())));
    }
    etcd.members().forEach(member -> dropped.remove(member.id()));
    return new Roster(Optional.of(etcd), next.signers, List.copyOf(dropped));
  }

  /** Enters a signer, in place of any of its name. */
  Roster with(SharedName signer) {
    return signers.contains(signer)
        ? this
        : new Roster(
            etcd,
            Stream.concat(
                    signers.stream().filter(one -> !one.name().equals(signer.name())),
                    Stream.of(signer))
                .toList(),
            dropped);
  }

  Roster withoutUnlisted(ValidatorState state) {
    return new Roster(
        etcd, signers.stream().filter(one -> state.lists(one.name())).toList(), dropped);
  }

  /** Returns whether no listed signer may still run release 0.5.0. */
  boolean hasAllOf(ValidatorState state) {
    return state.signers().stream().allMatch(listed -> find(listed.name()).isPresent());
  }
}
