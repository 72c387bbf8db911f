package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Quorum;
import org.alphadelta.node.chain.monitor.LivenessTracker;
import org.alphadelta.node.health.HealthSnapshot.Chain;
import org.alphadelta.node.health.HealthSnapshot.Signing;

/**
 * Decides whether this node's validator signs, from the votes that the node has seen. A key, a seat
 * in the committee and a connected signer are no evidence.
 */
final class SigningRules {
  private SigningRules() {}

  /** Returns the verdict on all chains on which the validator has to sign, if there is one. */
  static Optional<Judgement> judgeValidator(HealthSnapshot facts) {
    return Judgement.worstOf(
        facts.chains().stream().flatMap(chain -> judgeValidator(facts, chain).stream()).toList());
  }

  /** Like {@link #judgeOwnView}, but a sibling that is ready has seen the votes too. */
  static Optional<Judgement> judgeValidator(HealthSnapshot facts, Chain chain) {
    Optional<Judgement> bySibling =
        facts
            .cluster()
            .flatMap(ClusterHealth::findReadySibling)
            .map(name -> Judgement.yes(name + " sees this validator's votes"));
    return judgeOwnView(facts, chain)
        .map(own -> own.verdict() == Verdict.YES ? own : bySibling.orElse(own));
  }

  /** Returns what this machine has seen by itself. Empty if the validator has no duty there. */
  static Optional<Judgement> judgeOwnView(HealthSnapshot facts, Chain chain) {
    return chain
        .signing()
        .map(
            own ->
                chain.liveness().stalled()
                    ? judgeDuringStall(facts, chain, own)
                    : judgeWhileBlocksCome(facts, chain, own));
  }

  private static Judgement judgeWhileBlocksCome(HealthSnapshot facts, Chain chain, Signing own) {
    // Peers can claim any height, so theirs counts only if this node's blocks are old.
    long lag = chain.freshness().isBehind(chain.clockAheadMillis()) ? chain.catchUp().blocks() : 0;
    long missed = chain.height() + lag - Math.max(own.newestVotedHeight(), own.joinedHeight());
    boolean isLongQuiet = own.seen().quietMillis() >= LivenessTracker.GRACE_MILLIS;
    if (hasJustVoted(own)) {
      return hasVoted(chain, own);
    }
    if (missed >= LivenessTracker.MISSED_BLOCKS && isLongQuiet) {
      return mayMissSiblingsVotes(facts, chain)
          ? Judgement.unknown("this machine does not see the voting on " + chain.name())
          : Judgement.no(
              lenientFormat(
                  "this validator has voted on none of the last %s blocks of %s",
                  missed, chain.name()));
    }
    // On a slow chain, a vote counts until more blocks come, if this node would learn of those.
    return isLongQuiet
            && own.newestVotedHeight() > own.joinedHeight()
            && isCurrent(chain)
            && hearsQuorum(facts, chain)
        ? hasVoted(chain, own)
        : Judgement.unknown("this node has seen no recent voting on " + chain.name());
  }

  /**
   * A machine that is behind has none of the recent votes. One that has lost a sibling learns of
   * that sibling's votes only from the blocks, for certain when the validator has had its turn to
   * propose.
   */
  private static boolean mayMissSiblingsVotes(HealthSnapshot facts, Chain chain) {
    return facts.cluster().filter(ClusterHealth::hasSiblingOfUnknownState).isPresent()
        && (!isCurrent(chain)
            || facts.self().filter(chain.liveness().notSigning()::contains).isEmpty());
  }

  private static Judgement judgeDuringStall(HealthSnapshot facts, Chain chain, Signing own) {
    String stall = chain.name() + " is stalled at height " + (chain.height() + 1);
    if (hasJustVoted(own)) {
      return Judgement.yes(stall + ", and this validator votes there");
    }
    int online = chain.liveness().countOnline();
    int size = chain.committee().size();
    boolean isCutOff =
        facts
            .cluster()
            .filter(ClusterHealth::hasSiblingOfUnknownState)
            .filter(
                cluster ->
                    !Quorum.isConsensusQuorum(online, size)
                        || (online == 1 && cluster.hearsNoSibling()))
            .isPresent();
    if (isCutOff) {
      return Judgement.unknown("this machine may be cut off, while a sibling signs");
    }
    if (own.newestVotedHeight() <= chain.height()
        || facts.self().filter(chain.liveness().notVoting()::contains).isPresent()) {
      return Judgement.no(stall + ", and lacks this validator's vote");
    }
    boolean mayGoOnElsewhere =
        chain.catchUp().blocks() > 0 || Quorum.isConsensusQuorum(size - online, size);
    return mayGoOnElsewhere
        ? Judgement.unknown(
            "this node sees no voting on " + chain.name() + ", which may go on without it")
        : Judgement.yes(stall + ", where this validator has voted and waits for others");
  }

  private static boolean hasJustVoted(Signing own) {
    return own.seen().height() > 0 && own.seen().quietMillis() < LivenessTracker.GRACE_MILLIS;
  }

  private static Judgement hasVoted(Chain chain, Signing own) {
    return Judgement.yes(
        lenientFormat(
            "this validator has voted at height %s of %s", own.newestVotedHeight(), chain.name()));
  }

  private static boolean isCurrent(Chain chain) {
    return !chain.freshness().isBehind(chain.clockAheadMillis())
        && chain.catchUp().blocks() <= MachineState.MAX_LAG_BLOCKS;
  }

  private static boolean hearsQuorum(HealthSnapshot facts, Chain chain) {
    return facts.peers().silence().isEmpty() && isConnectedToQuorum(facts, chain);
  }

  /** Counts this validator as connected. */
  static boolean isConnectedToQuorum(HealthSnapshot facts, Chain chain) {
    long connected =
        chain.committee().keys().stream()
            .filter(facts.peers().validators()::contains)
            .filter(key -> !facts.self().equals(Optional.of(key)))
            .count();
    return Quorum.isConsensusQuorum((int) connected + 1, chain.committee().size());
  }

  /** Returns whether this machine could sign a vote now. Empty if the validator has no duty. */
  static Optional<Judgement> judgeMachine(HealthSnapshot facts) {
    Optional<Judgement> obstacle =
        MachineState.findReasons(facts).stream()
            .filter(MachineState::preventsSigning)
            .findFirst()
            .map(state -> Judgement.no("this machine " + state.phrase()));
    return judgeValidator(facts)
        .map(
            signs ->
                obstacle.orElse(
                    signs.verdict() == Verdict.NO
                        ? Judgement.unknown("this machine knows of no obstacle, but does not vote")
                        : Judgement.yes("this machine knows of no obstacle")));
  }
}
