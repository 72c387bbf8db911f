package org.alphadelta.node.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Occasion;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Proposal;

/**
 * The messages between a node and its upgrade actor, which switches the node to new chains after an
 * upgrade is approved. The mainnet build has no upgrade actor.
 *
 * <p>Every message describes a state, not a change. The sender repeats a message until it takes
 * effect, so receivers must tolerate late, duplicate and reordered messages.
 */
public final class UpgradeProtocol {
  private UpgradeProtocol() {}

  /** Commands from the node to the upgrade actor. */
  public sealed interface Command extends LocalMessage {}

  /**
   * Asks the upgrade actor to build and check the genesis blocks of a proposed upgrade in advance.
   * The node sends this on every chain update, once this validator has voted Yes and has the files
   * from which both genesis blocks are generated.
   */
  public record Prepare(GenesisPairId source, Proposal proposal) implements Command {}

  /**
   * Tells the upgrade actor which upgrade proposals can still be approved. The actor discards what
   * it has prepared for any proposal that is not in {@code proposals}. Sent on every chain update.
   *
   * @param source the chains on which the proposals are voted on
   * @param proposals the proposals on which this validator has voted Yes
   * @param undecided the proposals on which the operator may still vote Yes
   */
  public record Supported(GenesisPairId source, List<Hash> proposals, List<Proposal> undecided)
      implements Command {
    public Supported {
      proposals = List.copyOf(proposals);
      undecided = List.copyOf(undecided);
    }
  }

  /**
   * Tells the upgrade actor to carry out an upgrade that this validator voted for. {@code
   * certificate} proves that the upgrade was approved on the old chains ({@code source}). The node
   * repeats this message until the upgrade actor responds with {@link RetireSource}.
   *
   * @param chosen whether the operator has chosen to follow the upgrade, which replaces the Yes
   */
  public record Activate(GenesisPairId source, UpgradeCertificate certificate, boolean chosen)
      implements Command {
    /** Creates the command for a validator that has voted Yes. */
    public Activate(GenesisPairId source, UpgradeCertificate certificate) {
      this(source, certificate, false);
    }
  }

  /**
   * Tells the upgrade actor that a chain has executed the block with hash {@code head} at {@code
   * height}. Sent at least once per height for every chain that this node runs.
   */
  public record ChainAdvanced(GenesisPairId pair, ChainKind kind, long height, Hash head)
      implements Command {}

  /**
   * Tells the upgrade actor that this validator has finished voting on the old Delta chain. {@code
   * height} and {@code block} identify the last Delta block that it had to vote on, which this node
   * has now stored. If Delta has closed without this validator, they are 0 and the genesis hash.
   * Repeated for as long as the node keeps the old chains open.
   */
  public record DeltaClosed(GenesisPairId source, long height, Hash block) implements Command {}

  /**
   * Reports how far the local clock is ahead of the clocks of the other committee members. Sent at
   * least once a second while members are connected.
   */
  public record ClockCompared(GenesisPairId source, long aheadMillis) implements Command {}

  /**
   * Asks the upgrade actor to retry all unfinished steps, including steps that an earlier failure
   * has blocked.
   */
  public record Retry(Occasion occasion) implements Command {}

  /**
   * Notifications from the upgrade actor to its node. Each is idempotent and may be repeated after
   * a restart.
   */
  public sealed interface Notification extends LocalMessage {}

  /**
   * Tells the node that the upgrade actor has replayed its journal and that the files on disk match
   * the journal.
   *
   * @param current the chains that an upgrade has started; empty if no upgrade has started any, in
   *     which case the node runs the chains of its original genesis
   */
  public record Recovered(Optional<GenesisPairId> current) implements Notification {}

  /**
   * Tells the node that an upgrade has removed this validator from the old Alpha chain at {@code
   * height}. The node must sign nothing above that height on the old Alpha chain, but keeps serving
   * its blocks. On the old Delta chain, it keeps voting up to and including the Delta block that
   * refers to this Alpha height.
   */
  public record RetireSource(GenesisPairId source, long height) implements Notification {}

  /**
   * Tells the node to run the new Alpha chain of an upgrade. The chain's directory, its
   * double-signing protection file and the pointer {@code chains/current} are already durable.
   *
   * @param attestation this validator's signature over the new genesis hashes; present only if it
   *     is a governor of the new chains
   */
  public record StartAlpha(GenesisPair pair, Optional<SignedAttestation> attestation)
      implements Notification {}

  /**
   * Tells the node to run the new Delta chain of an upgrade, in addition to the new Alpha chain.
   */
  public record StartDelta(GenesisPairId pair) implements Notification {}

  /**
   * Tells the node that a handover still waits for the old Delta to close. The node asks its peers
   * for the accounts that the new Delta inherits. Their proof shows that the old Delta has closed,
   * even if this node can no longer get its last blocks.
   */
  public record FindClosing(GenesisPair target) implements Notification {}

  /** Asks the node to fetch a missing parameter file from peers and then to send {@link Retry}. */
  public record FetchParameters(Cid cid) implements Notification {}

  /**
   * Reports the latest step of an upgrade, for the node's status.
   *
   * @param blocked the reason why the upgrade cannot continue without the operator; empty if it can
   *     continue
   * @param others the progress of earlier upgrades, and of other upgrades that are being prepared
   */
  public record Progress(
      Hash proposal,
      UpgradeStep step,
      Optional<GenesisPairId> target,
      Optional<Rejection> blocked,
      String sentence,
      List<Progress> others)
      implements Notification {
    public Progress {
      others = List.copyOf(others);
    }
  }

  /**
   * Warns the operator about upgrade proposals that this validator has not voted on yet. {@code
   * obstacles} lists the problems that would block the upgrade on this node after a Yes vote.
   */
  public record Foreseen(GenesisPairId source, List<String> obstacles) implements Notification {
    public Foreseen {
      obstacles = List.copyOf(obstacles);
    }
  }

  /**
   * Tells the node that no upgrade is being prepared, in progress or completed, so that its status
   * shows no upgrade.
   */
  public record NoUpgrade() implements Notification {}

  /** Tells the node to exit with code 20, so that the mainnet build can continue the upgrade. */
  public record HandOver(Hash proposal) implements Notification {}

  /**
   * Creates the upgrade actor of this build. Implementations journal under the persistence id
   * {@code succession} and send their notifications to {@code node}.
   */
  @FunctionalInterface
  public interface Upgrades {
    /** Returns the upgrade actor, or empty in a build without upgrade code. */
    Optional<Behavior<Command>> behavior(ActorRef<Notification> node, NodeEnvironment environment);
  }
}
