package org.alphadelta.node.chain.pair;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Derives what a validator must do on Alpha and on Delta from the heads of the two chains. Its
 * {@link Activity} on each chain changes as follows:
 *
 * <pre>
 * Delta: WAITING  -> VALIDATING  Alpha has its first blocks (FOLLOWING outside the committee)
 * both:  FOLLOWING -> VALIDATING a validator change puts one of the node's keys in the committee
 * both:  VALIDATING -> FOLLOWING a validator change removes it; on Delta, at the closing block
 * Alpha: VALIDATING -> STOPPED   the validator leaves at the activation height of an upgrade
 * Delta: VALIDATING -> CLOSING   the validator has left Alpha
 * Delta: CLOSING  -> STOPPED   the last Delta block of the pre-upgrade committee is final
 * both:  STOPPED  -> ARCHIVED  the validator has left both chains and can never sign on them
 * both:  FOLLOWING -> STOPPED  the chain ends (only nodes outside the committee are FOLLOWING)
 * </pre>
 *
 * @param alpha Alpha's head; empty until the chain is open
 * @param delta Delta's head; empty until the chain is open
 * @param closed whether the node has been notified that this validator has left both chains
 * @param leaving whether the node is carrying out an upgrade of these chains. It then leaves them
 *     at their splits even if their committees keep it, because its operator has chosen to follow.
 */
record PairLifecycle(
    Optional<ValidatorKeys> keys,
    Optional<ChainHead> alpha,
    Optional<ChainHead> delta,
    boolean closed,
    boolean leaving) {

  /**
   * Returns the next command for consensus: start the next height if this validator is in its
   * committee, or stop signing if it has left the chain.
   */
  Optional<Consensus.Command> nextConsensusCommand(ChainKind kind) {
    if (head(kind).isEmpty()) {
      return Optional.empty();
    }
    ChainHead head = head(kind).get();
    if (hasLeftInUpgrade(Optional.of(head))) {
      return Optional.of(new Consensus.StopAfter(head.split().orElseThrow()));
    }
    if (!isMember(head)) {
      return keys.flatMap(held -> lastHeightIfRemoved(head, held)).map(Consensus.StopAfter::new);
    }
    return canProduceBlocks(kind, head)
        ? Optional.of(new Consensus.Start(head.nextHeight(), head.committee()))
        : Optional.empty();
  }

  /**
   * Returns the last height of a validator that a validator change has removed. A last signable
   * height binds all keys for ever, so there is none while the validator holds a key that can still
   * join, or if it has rotated to a key that this node has not been given yet.
   */
  private Optional<Long> lastHeightIfRemoved(ChainHead head, ValidatorKeys held) {
    List<PublicKey> all = held.all().stream().map(Signer::publicKey).toList();
    if (!all.stream().allMatch(head::hasDeparted)) {
      return Optional.empty();
    }
    PublicKey newest = all.getLast();
    return alpha
        .flatMap(chain -> chain.state().governance().changes().findChangeThatRemoved(newest))
        .filter(end -> !(end.change() instanceof ValidatorChange.Rotate))
        .map(end -> head.committees().lastHeightOf(newest).orElseThrow());
  }

  /** Returns the member to which this validator has rotated, if this node lacks that key. */
  Optional<PublicKey> findMissingRotatedKey() {
    if (keys.isEmpty() || alpha.isEmpty() || isMember(alpha.get())) {
      return Optional.empty();
    }
    return alpha
        .get()
        .state()
        .governance()
        .changes()
        .findChangeThatRemoved(keys.get().current().publicKey())
        .map(ChangeProposal::change)
        .filter(ValidatorChange.Rotate.class::isInstance)
        .flatMap(ValidatorChange::incomingApplication)
        .map(Application::key)
        .filter(alpha.get().committee()::contains);
  }

  /**
   * Returns the keys that have left a chain and those that are about to join it, or empty if its
   * committee has never changed and no change is scheduled.
   */
  Optional<EngineInput.Membership> departedAndJoiningKeys(ChainKind kind) {
    if (alpha.isEmpty() || head(kind).isEmpty()) {
      return Optional.empty();
    }
    Optional<ChangeProposal> scheduled = alpha.get().state().governance().changes().scheduled();
    if (scheduled.isEmpty() && alpha.get().committees().lastChangeHeight() == 0) {
      return Optional.empty();
    }
    SortedSet<PublicKey> joining = new TreeSet<>(alpha.get().committee().keys());
    scheduled
        .flatMap(next -> next.change().incomingApplication())
        .map(Application::key)
        .ifPresent(joining::add);
    return Optional.of(
        new EngineInput.Membership(head(kind).get().committees().departed(), joining));
  }

  /**
   * Returns whether the chain may produce blocks yet. Alpha always may. Delta's first block must
   * wait until Alpha has reached height {@code delta_min_alpha_blocks}; consensus rounds started
   * earlier would only time out.
   */
  private boolean canProduceBlocks(ChainKind kind, ChainHead head) {
    return kind == ChainKind.ALPHA
        || head.height() > 0
        || alpha
            .filter(a -> a.height() >= head.origin().genesis().deltaMinAlphaBlocks())
            .isPresent();
  }

  /**
   * Returns the committee from which the next block is expected. It is empty if the chain has not
   * started, has ended, or this validator has left it.
   */
  Committee expectedCommittee(ChainKind kind) {
    return head(kind)
        .filter(
            head -> !closed && !hasLeftInUpgrade(Optional.of(head)) && canProduceBlocks(kind, head))
        .map(ChainHead::committee)
        .orElse(Committee.EMPTY);
  }

  /**
   * Returns how long Delta's proposer waits for a transaction before it builds an empty block. The
   * wait is zero for Delta's first block, which an upgrade may be waiting for. It is also zero
   * while Delta lacks the closing block of a change of Alpha's committee.
   */
  Optional<Duration> deltaEmptyBlockInterval() {

    return delta.map(
        head ->
            head.height() == 0 || lacksClosingBlock(head)
                ? Duration.ZERO
                : ChainSettings.emptyBlockInterval(ChainKind.DELTA, head.parameters()));
  }

  private boolean lacksClosingBlock(ChainHead head) {
    long anchored = head.anchor().orElseThrow().height();
    return alpha.filter(chain -> chain.committees().lastChangeHeight() > anchored).isPresent();
  }

  /** Returns whether this validator has left Alpha through an upgrade. */
  boolean hasLeftAlpha() {
    return hasLeftInUpgrade(alpha);
  }

  /** Returns whether this validator has left both Alpha and Delta through an upgrade. */
  boolean hasLeftBothChains() {
    return hasLeftInUpgrade(alpha) && hasLeftInUpgrade(delta);
  }

  Activity activity(ChainKind kind) {
    if (closed) {
      return Activity.ARCHIVED;
    }
    Optional<ChainHead> head = head(kind);
    if (head.filter(ChainHead::hasEnded).isPresent() || hasLeftInUpgrade(head)) {
      return Activity.STOPPED;
    }
    if (kind == ChainKind.DELTA && hasLeftInUpgrade(alpha)) {
      return Activity.CLOSING;
    }
    if (head.filter(open -> !canProduceBlocks(kind, open)).isPresent()) {
      return Activity.WAITING;
    }
    return head.filter(this::isMember).isPresent() ? Activity.VALIDATING : Activity.FOLLOWING;
  }

  boolean isMember(ChainHead head) {
    return keys.flatMap(held -> held.findSignerIn(head.committee())).isPresent();
  }

  /** Returns whether this validator has left a chain through an upgrade. */
  private boolean hasLeftInUpgrade(Optional<ChainHead> head) {
    return (leaving && head.filter(h -> h.split().isPresent()).isPresent())
        || keys.flatMap(held -> head.filter(h -> h.leftInUpgrade(held::holds))).isPresent();
  }

  Optional<ChainHead> head(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }
}
