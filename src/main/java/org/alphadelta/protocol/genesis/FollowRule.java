package org.alphadelta.protocol.genesis;

import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;

/**
 * The operator's settings that decide which upgrades a node follows. {@link FollowPolicy} applies
 * them.
 *
 * @param follows whether the operator allows following upgrades ({@code adn.genesis.follow})
 * @param validator this node's validator, if any
 * @param runs tests whether this build can run a network
 * @param isArchive whether this process only serves chains that its home has left
 */
public record FollowRule(
    boolean follows,
    Optional<ValidatorId> validator,
    Predicate<NetworkId> runs,
    boolean isArchive) {

  /** Returns whether the committee has this node's validator, with whichever key. */
  public boolean isValidatorIn(Committee committee) {
    return findValidatorKeyIn(committee).isPresent();
  }

  /** Returns the key with which this node's validator is in the committee, if it is. */
  public Optional<PublicKey> findValidatorKeyIn(Committee committee) {
    // The first key of a home that replaces a lost one is not the identity that the chain knows.
    return validator.flatMap(
        id -> committee.key(id).or(() -> committee.member(id.firstKey()).map(Member::key)));
  }
}
