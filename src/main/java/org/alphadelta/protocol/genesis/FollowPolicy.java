package org.alphadelta.protocol.genesis;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Says which chains are a node's own, from what the node has verified and what its operator has
 * chosen.
 *
 * <p>A node follows every upgrade, with three exceptions. A validator that did not vote Yes stays.
 * So does a node whose operator has set {@code adn.genesis.follow = chain}, and one whose build
 * cannot run the new network. A Yes and {@code adn upgrade follow} each override these, on all
 * machines of a validator. A recovery on later chains overrides the first.
 *
 * @param keys the keys of this node's validator, whether or not it may sign now
 * @param current the verified pair to which the node has moved last, if any
 */
public record FollowPolicy(
    FollowRule rule, Optional<ValidatorKeys> keys, Pins pins, Optional<GenesisPairId> current) {

  /**
   * The state of an upgrade's source chains, while they are open.
   *
   * @param deltaDisabled why the validator never signs on the source Delta again, if that is so
   * @param lastSignableHeight the last height that its signing state allows on the source Alpha, if
   *     there is a limit
   * @param isRetired whether an upgrade has already told these chains to stop
   * @param continuesPastSplit whether Alpha has reached its split, and does not end there
   * @param isStuck whether the peers have supplied no block for a long time
   */
  public record OpenSource(
      Optional<DisabledReason> deltaDisabled,
      Optional<Long> lastSignableHeight,
      boolean isRetired,
      boolean continuesPastSplit,
      boolean isStuck) {}

  public PairStatus statusOf(GenesisPairId pair) {
    return PairStatus.of(pair, current);
  }

  /**
   * Returns whether this node ends both chains of a pair at their splits: it takes no later block,
   * and may not sign one. This is known at the activation block, before there is any certificate.
   *
   * @param alpha the head of the pair's Alpha chain
   */
  public boolean stopsChainsAtUpgrade(GenesisPairId pair, ChainHead alpha) {
    return statusOf(pair) == PairStatus.LEFT
        || rule.isArchive()
        || pins.isBeforePinnedGeneration(pair)
        || keys.filter(own -> alpha.leftInUpgrade(own::holds)).isPresent()
        || (alpha.split().isPresent()
            && alpha.state().governance().approvedProposal().stream()
                .anyMatch(
                    upgrade ->
                        isFollowingAllowed(upgrade.terms())
                            && !staysOnSource(pair, alpha.committee())));
  }

  /**
   * Returns whether this node must carry out an upgrade once a recovery on later chains has
   * disabled signing on the source chains. That needs neither a Yes nor the old blocks, because the
   * operator has already given those chains up.
   */
  public boolean mustUpgradeIfSigningDisabled(UpgradeCertificate upgrade) {
    return statusOf(UpgradeCertificates.source(upgrade)) != PairStatus.LEFT
        && rule.follows()
        && holdsKeyIn(upgrade.committee());
  }

  /**
   * Returns whether a validator that was recovered on later chains follows an upgrade now. It reads
   * the source chains up to their split, as long as peers supply them. If they end there, as for a
   * Yes voter, the upgrade is already under way.
   */
  public boolean followsAfterRecovery(UpgradeCertificate upgrade, OpenSource source) {
    return mustLeaveAfterRecovery(upgrade, source)
        && (source.isStuck() || source.continuesPastSplit());
  }

  /**
   * Returns whether such a validator stops waiting for the closing block, on which it could not
   * vote anyway.
   */
  public boolean skipsClosingBlock(UpgradeCertificate upgrade, OpenSource source) {
    return mustLeaveAfterRecovery(upgrade, source) && source.isStuck();
  }

  /**
   * Returns whether a machine now follows an upgrade that its validator's signer has followed. No
   * setting keeps it back. As after a recovery, it first reads the source chains while peers supply
   * them.
   */
  public boolean followsSigner(UpgradeCertificate upgrade, OpenSource source) {
    return !rule.isArchive()
        && statusOf(UpgradeCertificates.source(upgrade)) != PairStatus.LEFT
        && (source.isStuck() || source.continuesPastSplit());
  }

  private boolean mustLeaveAfterRecovery(UpgradeCertificate upgrade, OpenSource source) {
    return source.deltaDisabled().equals(Optional.of(DisabledReason.RECOVERED_LATER))
        && mustUpgradeIfSigningDisabled(upgrade);
  }

  /**
   * Returns whether this remaining validator's last signable height on the source Alpha shows that
   * its operator has chosen to follow an upgrade. A restored journal may have lost that choice.
   */
  public boolean followsByEarlierChoice(UpgradeCertificate upgrade, OpenSource source) {
    return !source.isRetired()
        && statusOf(UpgradeCertificates.source(upgrade)) != PairStatus.LEFT
        && holdsKeyIn(upgrade.stayers())
        && source.lastSignableHeight().equals(Optional.of(upgrade.activation().height()));
  }

  /**
   * Returns whether a certified invalid block after this head stops the node. Otherwise only that
   * chain stalls. Above a split, a single remaining validator may be the whole committee, and must
   * not stop the sentries on which a handover depends.
   */
  public boolean shouldInvalidBlockStopNode(GenesisPairId pair, ChainHead head) {
    return statusOf(pair) != PairStatus.LEFT
        && (head.split().isEmpty() || staysOnSource(pair, head.committee()));
  }

  /**
   * Returns the upgrades of {@code proven} that lead to the genesis which this node must fetch and
   * accept. They end before an upgrade that this validator carries out itself, unless the node has
   * done so and follows a later one.
   *
   * @param works tests whether this validator has a signing state for a pair, and so may have
   *     signed there
   */
  public Succession upgradesToJoin(Succession proven, Predicate<GenesisPairId> works) {
    List<UpgradeCertificate> upgrades = proven.certificates();
    int joined = 0;
    for (int i = 0; i < upgrades.size(); i++) {
      UpgradeCertificate upgrade = upgrades.get(i);
      // A validator that signed on the source chains must run the upgrade itself, so that it is
      // durably kept from signing there before it signs on the target chains.
      boolean swaps =
          holdsKeyIn(upgrade.committee()) && works.test(UpgradeCertificates.source(upgrade));
      if (hasSignStateOnlyAfterUpgrade(upgrades.subList(i, upgrades.size()), works)
          || (!swaps
              && (hasFollowed(upgrade) || isFollowingAllowed(upgrade.terms()))
              && !staysOnSource(upgrade))) {
        joined = i + 1;
      } else if (!hasCarriedOutUpgrade(upgrade, works)) {
        break;
      }
    }
    return proven.prefix(joined);
  }

  /**
   * An operator who recovers a remaining validator into an empty home chooses its chains by naming
   * their nodes.
   */
  private boolean hasSignStateOnlyAfterUpgrade(
      List<UpgradeCertificate> rest, Predicate<GenesisPairId> works) {
    UpgradeCertificate first = rest.getFirst();
    return staysOnSource(first)
        && rule.runs().test(first.terms().targetNetwork())
        && !works.test(UpgradeCertificates.source(first))
        && rest.stream().map(one -> UpgradeCertificates.successor(one.terms())).anyMatch(works);
  }

  /**
   * A recovery can give a remaining validator a signing state for chains to which it has never
   * moved.
   */
  private boolean hasCarriedOutUpgrade(UpgradeCertificate upgrade, Predicate<GenesisPairId> works) {
    return works.test(UpgradeCertificates.successor(upgrade.terms()))
        && (!staysOnSource(upgrade)
            || statusOf(UpgradeCertificates.source(upgrade)) == PairStatus.LEFT);
  }

  /** A setting never takes a home back to chains that it has left. An archive serves those. */
  private boolean hasFollowed(UpgradeCertificate upgrade) {
    return !rule.isArchive() && statusOf(UpgradeCertificates.source(upgrade)) == PairStatus.LEFT;
  }

  private boolean isFollowingAllowed(ProposalTerms upgrade) {
    return rule.follows() && rule.runs().test(upgrade.targetNetwork());
  }

  private boolean staysOnSource(UpgradeCertificate upgrade) {
    return staysOnSource(UpgradeCertificates.source(upgrade), upgrade.stayers());
  }

  private boolean staysOnSource(GenesisPairId source, Committee remaining) {
    return findOwnKey(source, remaining).isPresent();
  }

  /**
   * Returns this node's key in a committee of a pair. A replaced validator shares its identity with
   * its replacement, so the identity counts only where the keys are unknown, which is until a
   * remote signer has named them.
   */
  public Optional<PublicKey> findOwnKey(GenesisPairId pair, Committee committee) {
    boolean areKeysUnknown =
        keys.map(own -> own.mayBeIncomplete() && statusOf(pair) != PairStatus.LEFT).orElse(true);
    return keys.flatMap(own -> own.findSignerIn(committee))
        .map(Signer::publicKey)
        .or(() -> areKeysUnknown ? rule.findValidatorKeyIn(committee) : Optional.empty());
  }

  private boolean holdsKeyIn(Committee committee) {
    return keys.flatMap(own -> own.findSignerIn(committee)).isPresent();
  }
}
