package org.alphadelta.node.health;

import static org.alphadelta.core.condition.ConditionCode.BLOCKS_PRUNED;
import static org.alphadelta.core.condition.ConditionCode.CHAIN_BARRED;
import static org.alphadelta.core.condition.ConditionCode.CHAIN_STALLED;
import static org.alphadelta.core.condition.ConditionCode.ETCD_AWAY;
import static org.alphadelta.core.condition.ConditionCode.ETCD_FORGED;
import static org.alphadelta.core.condition.ConditionCode.ETCD_MEMBER_LOST;
import static org.alphadelta.core.condition.ConditionCode.ETCD_ROLLED_BACK;
import static org.alphadelta.core.condition.ConditionCode.ETCD_SLOW;
import static org.alphadelta.core.condition.ConditionCode.GENESIS_MISSING;
import static org.alphadelta.core.condition.ConditionCode.HISTORIES_DIFFER;
import static org.alphadelta.core.condition.ConditionCode.INHERITANCE_AWAITED;
import static org.alphadelta.core.condition.ConditionCode.LEFT_BEHIND;
import static org.alphadelta.core.condition.ConditionCode.LINKS_MISSING;
import static org.alphadelta.core.condition.ConditionCode.LINK_SLOW;
import static org.alphadelta.core.condition.ConditionCode.MARGIN_LOST;
import static org.alphadelta.core.condition.ConditionCode.NEW_QUORUM_MISSING;
import static org.alphadelta.core.condition.ConditionCode.NODE_BEHIND;
import static org.alphadelta.core.condition.ConditionCode.NODE_STUCK;
import static org.alphadelta.core.condition.ConditionCode.NOT_SIGNING;
import static org.alphadelta.core.condition.ConditionCode.NO_COMMITTEE_PEERS;
import static org.alphadelta.core.condition.ConditionCode.NO_RECENT_VOTE;
import static org.alphadelta.core.condition.ConditionCode.OTHER_NETWORK;
import static org.alphadelta.core.condition.ConditionCode.SENTRY_DOWN;
import static org.alphadelta.core.condition.ConditionCode.SIGNER_AWAY;
import static org.alphadelta.core.condition.ConditionCode.SIGNER_REFUSES;
import static org.alphadelta.core.condition.ConditionCode.TOO_FEW_PEERS;
import static org.alphadelta.core.condition.ConditionCode.UPGRADE_STALLED;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.consensus.signing.DisabledReason;

/**
 * Reports a cause once. A condition that only follows from another is left out. It stays, marked
 * with its cause, if it is a stall or more urgent than the cause, so that alerts and the journal
 * lose neither.
 */
final class InhibitionRules {
  /** Says whether one instance of a cause explains one instance of an effect. */
  interface Link {
    boolean explains(HealthSnapshot facts, Condition cause, Condition effect);
  }

  private record Rule(ConditionCode cause, Link link, Set<ConditionCode> effects) {}

  /** The deepest causes come first. An effect explains nothing further. */
  private static final List<Rule> RULES =
      List.of(
          rule(
              NODE_STUCK,
              NOT_SIGNING,
              NO_RECENT_VOTE,
              CHAIN_STALLED,
              MARGIN_LOST,
              NO_COMMITTEE_PEERS,
              TOO_FEW_PEERS,
              LINKS_MISSING,
              LINK_SLOW,
              NEW_QUORUM_MISSING,
              NODE_BEHIND),
          rule(CHAIN_BARRED, SIGNER_REFUSES),
          ownMissingVoteExplainsStallRule(CHAIN_BARRED),
          rule(
              CHAIN_BARRED,
              (facts, cause, effect) -> isOnSupersededChains(facts),
              CHAIN_STALLED,
              MARGIN_LOST,
              NO_COMMITTEE_PEERS,
              OTHER_NETWORK,
              SENTRY_DOWN),
          rule(
              CHAIN_BARRED,
              (facts, cause, effect) ->
                  isOnSupersededChains(facts) && facts.peers().connected() == 0,
              NODE_BEHIND),
          rule(ETCD_FORGED, SIGNER_REFUSES, NOT_SIGNING, NO_RECENT_VOTE),
          ownMissingVoteExplainsStallRule(ETCD_FORGED),
          rule(ETCD_ROLLED_BACK, SIGNER_REFUSES, NOT_SIGNING, NO_RECENT_VOTE),
          ownMissingVoteExplainsStallRule(ETCD_ROLLED_BACK),
          rule(ETCD_AWAY, SIGNER_REFUSES, NOT_SIGNING, NO_RECENT_VOTE, ETCD_MEMBER_LOST, ETCD_SLOW),
          ownMissingVoteExplainsStallRule(ETCD_AWAY),
          rule(SIGNER_AWAY, NOT_SIGNING, NO_RECENT_VOTE, NO_COMMITTEE_PEERS),
          ownMissingVoteExplainsStallRule(SIGNER_AWAY),
          rule(SIGNER_REFUSES, NOT_SIGNING, NO_RECENT_VOTE),
          ownMissingVoteExplainsStallRule(SIGNER_REFUSES),
          rule(HISTORIES_DIFFER, NODE_BEHIND),
          rule(
              LEFT_BEHIND,
              GENESIS_MISSING,
              NODE_BEHIND,
              BLOCKS_PRUNED,
              CHAIN_STALLED,
              OTHER_NETWORK,
              TOO_FEW_PEERS,
              NO_COMMITTEE_PEERS),
          rule(BLOCKS_PRUNED, NODE_BEHIND),
          rule(OTHER_NETWORK, CHAIN_STALLED, NO_COMMITTEE_PEERS, NODE_BEHIND),
          rule(
              SENTRY_DOWN,
              (facts, cause, effect) -> facts.peers().connected() == 0,
              TOO_FEW_PEERS,
              CHAIN_STALLED,
              NO_COMMITTEE_PEERS,
              NODE_BEHIND),
          rule(TOO_FEW_PEERS, CHAIN_STALLED, NO_COMMITTEE_PEERS, NODE_BEHIND),
          ownMissingVoteExplainsStallRule(NOT_SIGNING),
          ownMissingVoteExplainsStallRule(NO_RECENT_VOTE),
          sameValidatorsRule(CHAIN_STALLED, NO_COMMITTEE_PEERS, MARGIN_LOST, LINKS_MISSING),
          rule(
              NO_COMMITTEE_PEERS,
              (facts, cause, effect) ->
                  facts.chains().stream()
                      .anyMatch(chain -> chain.name().equals(effect.subject()) && maySign(chain)),
              NOT_SIGNING,
              NO_RECENT_VOTE),
          rule(
              INHERITANCE_AWAITED,
              (facts, cause, effect) -> cause.subject().startsWith(effect.subject()),
              UPGRADE_STALLED),
          sameValidatorsRule(MARGIN_LOST, LINKS_MISSING),
          rule(ConditionCode.REDUNDANCY_LOST, ConditionCode.MACHINE_LOST));

  private InhibitionRules() {}

  static boolean canExplain(ConditionCode cause, ConditionCode effect) {
    return RULES.stream()
        .anyMatch(rule -> rule.cause() == cause && rule.effects().contains(effect));
  }

  private static Rule rule(ConditionCode cause, ConditionCode... effects) {
    return rule(cause, (facts, any, effect) -> true, effects);
  }

  private static Rule rule(ConditionCode cause, Link link, ConditionCode... effects) {
    return new Rule(cause, link, Set.of(effects));
  }

  private static Rule ownMissingVoteExplainsStallRule(ConditionCode code) {
    return rule(
        code,
        (facts, cause, effect) -> wouldOwnVoteResolve(facts, effect),
        CHAIN_STALLED,
        MARGIN_LOST);
  }

  private static Rule sameValidatorsRule(ConditionCode code, ConditionCode... effects) {
    return rule(
        code,
        (facts, cause, effect) -> cause.validators().containsAll(effect.validators()),
        effects);
  }

  /**
   * Only a cause that has {@code started} counts. One that comes and goes would hide its effects
   * and never show itself.
   */
  static List<Condition> inhibitEffects(
      HealthSnapshot facts, List<Condition> found, Predicate<Condition> started) {
    List<Condition> all = found;
    for (Rule rule : RULES) {
      List<Condition> causes =
          all.stream()
              .filter(one -> one.code() == rule.cause() && one.cause().isEmpty())
              .filter(started)
              .toList();
      Predicate<Condition> follows =
          one ->
              one.cause().isEmpty()
                  && rule.effects().contains(one.code())
                  && causes.stream().anyMatch(cause -> rule.link().explains(facts, cause, one));
      all =
          all.stream()
              .flatMap(
                  one -> follows.test(one) ? dropOrMarkEffect(one, rule.cause()) : Stream.of(one))
              .toList();
    }
    return all;
  }

  private static Stream<Condition> dropOrMarkEffect(Condition effect, ConditionCode cause) {
    boolean stays =
        effect.code() == CHAIN_STALLED || effect.severity().compareTo(cause.severity()) < 0;
    return stays ? Stream.of(effect.causedBy(cause)) : Stream.empty();
  }

  /** The peers of such a node have moved on, so their absence is no fault. */
  private static boolean isOnSupersededChains(HealthSnapshot facts) {
    return facts.chains().stream()
        .flatMap(chain -> chain.signing().flatMap(HealthSnapshot.Signing::disabled).stream())
        .anyMatch(DisabledReason.RECOVERED_LATER::equals);
  }

  private static boolean maySign(HealthSnapshot.Chain chain) {
    return chain
        .signing()
        .filter(own -> own.missingKey().isEmpty() && own.withheldHeight() <= chain.height())
        .isPresent();
  }

  /** If too many other validators are absent as well, they are a problem of their own. */
  private static boolean wouldOwnVoteResolve(HealthSnapshot facts, Condition effect) {
    long others =
        effect.validators().stream().filter(key -> !facts.self().equals(Optional.of(key))).count();
    long spare = effect.number("committee").orElse(0L) - effect.number("needed").orElse(0L);
    return effect.code() == CHAIN_STALLED ? others <= spare : others < spare;
  }
}
