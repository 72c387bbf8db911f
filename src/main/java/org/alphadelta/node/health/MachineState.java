package org.alphadelta.node.health;

import com.google.common.collect.ImmutableMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;

/** Whether a machine could run its validator alone, or else the first reason why not. */
public enum MachineState implements Labeled {
  READY("is ready"),
  UNKNOWN("does not report, so its state is unknown"),
  STUCK("has a disk or an actor that hangs"),
  NO_SIGNER("is not connected to the signer"),
  NO_ETCD("cannot use etcd"),
  JOINING("has not started its chains yet"),
  REFUSED("is refused by the signer, or may not sign"),
  WRONG_CLOCK("has a wrong clock"),
  TOO_FEW_PEERS("is connected to too few validators"),
  BEHIND("lacks the newest blocks"),
  NO_MEMBER("does not find the validator in the committee"),
  UPGRADE_BLOCKED("cannot continue an upgrade"),
  STALLED("receives no new blocks"),
  NOT_VOTING("has seen no recent vote of the validator"),
  OTHER_CHAINS("runs other chains than the validator's newest");

  /** The blocks that a ready machine may lack, because its peers' heights run ahead a little. */
  static final int MAX_LAG_BLOCKS = 10;

  private static final ImmutableMap<ConditionCode, MachineState> BY_CAUSE =
      ImmutableMap.<ConditionCode, MachineState>builder()
          .put(ConditionCode.NODE_STUCK, STUCK)
          .put(ConditionCode.SIGNER_AWAY, NO_SIGNER)
          .put(ConditionCode.ETCD_FORGED, NO_ETCD)
          .put(ConditionCode.ETCD_ROLLED_BACK, NO_ETCD)
          .put(ConditionCode.ETCD_AWAY, NO_ETCD)
          .put(ConditionCode.SIGNER_REFUSES, REFUSED)
          .put(ConditionCode.CHAIN_BARRED, REFUSED)
          .put(ConditionCode.NOT_SIGNING, REFUSED)
          .put(ConditionCode.CLOCK_WRONG, WRONG_CLOCK)
          .put(ConditionCode.OTHER_NETWORK, TOO_FEW_PEERS)
          .put(ConditionCode.TOO_FEW_PEERS, TOO_FEW_PEERS)
          .put(ConditionCode.NO_COMMITTEE_PEERS, TOO_FEW_PEERS)
          .put(ConditionCode.NODE_BEHIND, BEHIND)
          .put(ConditionCode.BLOCKS_PRUNED, BEHIND)
          .put(ConditionCode.INHERITANCE_AWAITED, BEHIND)
          .put(ConditionCode.SWAP_BLOCKED, UPGRADE_BLOCKED)
          .put(ConditionCode.CHAIN_STALLED, STALLED)
          .put(ConditionCode.NO_RECENT_VOTE, NOT_VOTING)
          .buildOrThrow();

  private final String phrase;

  MachineState(String phrase) {
    this.phrase = phrase;
  }

  /** Returns the rest of a sentence that begins with the machine's name. */
  public String phrase() {
    return phrase;
  }

  /** Returns whether the machine certainly signs nothing. One with a wrong clock may still vote. */
  boolean preventsSigning() {
    return this == STUCK || this == NO_SIGNER || this == NO_ETCD || this == REFUSED;
  }

  /**
   * Judges this machine by the causes of its conditions. It does not wait for their delays, because
   * an operator stops another machine on the strength of this answer.
   */
  static MachineState of(HealthSnapshot facts) {
    return findReasons(facts).stream().findFirst().orElse(READY);
  }

  /** Returns all reasons why this machine is not ready, in the order of their declaration. */
  static Set<MachineState> findReasons(HealthSnapshot facts) {
    List<Condition> causes = ConditionRules.detectCauses(facts, (code, subject) -> false);
    Set<MachineState> found = EnumSet.noneOf(MachineState.class);
    for (Condition cause : causes) {
      Optional.ofNullable(BY_CAUSE.get(cause.code())).ifPresent(found::add);
    }
    if (facts.chains().isEmpty()) {
      found.add(JOINING);
    }
    for (HealthSnapshot.Chain chain : facts.chains()) {
      if (chain.height() == 0 || chain.catchUp().blocks() > MAX_LAG_BLOCKS) {
        found.add(BEHIND);
      }
      SigningRules.judgeOwnView(facts, chain)
          .filter(own -> own.verdict() != Verdict.YES)
          .ifPresent(own -> found.add(NOT_VOTING));
    }
    if (facts.chains().stream().allMatch(chain -> chain.signing().isEmpty())) {
      found.add(NO_MEMBER);
    }

    return found;
  }
}
