package org.alphadelta.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Proposal;

/**
 * The messages between a node and the actor that carries out an approved upgrade. Some builds do
 * not contain that actor.
 *
 * <p>Every message describes a state, not a change, and its sender repeats it until it takes
 * effect. Receivers must therefore tolerate late, duplicate and reordered messages.
 */
public final class UpgradeProtocol {
  private UpgradeProtocol() {}

  /** Commands from the node to the upgrade actor. */
  public sealed interface Command extends LocalMessage {}

  /**
   * Asks the upgrade actor to build and check both genesis blocks well before activation. Sent on
   * every chain update once this validator has voted Yes and both parameter files are stored.
   */
  public record Prepare(GenesisPairId source, Proposal proposal) implements Command {}

  /**
   * Lists the proposals of the source chain that can still be approved. The upgrade actor discards
   * its preparations for proposals that are not in {@code proposals}. Sent on every chain update.
   *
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
   * The source chain has approved a proposal on which this validator voted Yes, as {@code
   * certificate} proves. Repeated until the upgrade actor responds with {@link RetireSource}.
   */
  public record Activate(GenesisPairId source, UpgradeCertificate certificate) implements Command {}

  /**
   * A chain has executed block {@code head} at {@code height}. Sent at least once per height, for
   * every chain pair of this node.
   */
  public record ChainAdvanced(GenesisPairId pair, ChainKind kind, long height, Hash head)
      implements Command {}

  /**
   * The source committee's last Delta block (the closing block) is final on this machine. Repeated
   * as long as the chain pair is open.
   */
  public record DeltaClosed(GenesisPairId source, long height, Hash block) implements Command {}

  /**
   * Reports how far the local clock is ahead of the timestamp of a new block that another validator
   * proposed. Sent for each such Alpha block.
   */
  public record ClockCompared(GenesisPairId source, long aheadMillis) implements Command {}

  /** Retries all unfinished upgrade steps, in particular the blocked ones. */
  public record Retry(Occasion occasion) implements Command {}

  /** The reason for retrying a blocked upgrade. The numbers are part of the journal format. */
  public enum Occasion implements Numbered, Labeled {
    /** The retry timer fired. The backoff grows with each attempt. */
    TIME,
    OPERATOR,
    /** A missing parameter file was fetched. */
    PARAMETERS;

    /** The codec for a field of this type. */
    public static final FieldType<Occasion> TYPE = Numbered.type("occasion", Occasion.class);
  }

  /**
   * Notifications from the upgrade actor to its node. Each is idempotent and may be repeated after
   * a restart.
   */
  public sealed interface Notification extends LocalMessage {}

  /**
   * The upgrade actor has replayed its journal, and all journaled decisions are applied on disk.
   *
   * @param current the chain pair that an upgrade has started, or empty if the node should run the
   *     genesis that it accepted itself
   */
  public record Recovered(Optional<GenesisPairId> current) implements Notification {}

  /**
   * This validator has left the source's Alpha chain at {@code height}. The node must sign nothing
   * above that height on Alpha and keep serving the blocks. It keeps voting on Delta until the
   * source committee's last Delta block is final.
   */
  public record RetireSource(GenesisPairId source, long height) implements Notification {}

  /**
   * Tells the node to run the new Alpha chain. Its directory, signing state and {@code
   * chains/current} are already durable.
   *
   * @param attestation this validator's attestation, if it is a governor of the new chain pair
   */
  public record StartAlpha(GenesisPair pair, Optional<SignedAttestation> attestation)
      implements Notification {}

  /** Tells the node to run the new Delta chain as well. */
  public record StartDelta(GenesisPairId pair) implements Notification {}

  /** Asks the node to fetch a missing parameter file from peers and then to send {@link Retry}. */
  public record FetchParameters(Cid cid) implements Notification {}

  /**
   * Reports the latest step of an upgrade, for the node's status.
   *
   * @param blocked the reason why the upgrade waits for the operator, if it does
   * @param others earlier upgrades, and upgrades that are being prepared at the same time
   */
  public record Progress(
      Hash proposal,
      UpgradeStep step,
      Optional<GenesisPairId> target,
      Optional<String> blocked,
      String sentence,
      List<Progress> others)
      implements Notification {
    public Progress {
      others = List.copyOf(others);
    }
  }

  /**
   * Lists, as warnings, the problems that would block an upgrade if the operator voted Yes on an
   * undecided proposal.
   */
  public record Foreseen(GenesisPairId source, List<String> obstacles) implements Notification {
    public Foreseen {
      obstacles = List.copyOf(obstacles);
    }
  }

  /** No upgrade is prepared or completed, so the status shows none. */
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
