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
 * Protocol between a node and the code that carries out an approved upgrade, which some builds do
 * not have.
 *
 * <p>Any message may be repeated. Every command and every notification names a state, not a change,
 * and is repeated by whoever owns that state until its effect is seen; each may come late, twice,
 * or before one that was sent earlier.
 */
public final class UpgradeProtocol {
  private UpgradeProtocol() {}

  /** Commands of the node to the upgrade. */
  public sealed interface Command extends LocalMessage {}

  /**
   * This validator voted Yes on an open proposal and both parameter files are pinned: prepare and
   * check both genesis blocks long before activation. Repeated with every observation of the chain.
   */
  public record Prepare(GenesisPairId source, Proposal proposal) implements Command {}

  /**
   * All proposals of a source that may still be approved and have this validator's Yes: what was
   * prepared for another one is dropped. {@code undecided}: those that may still be approved and on
   * which its operator may yet vote Yes. Repeated with every observation of the chain.
   */
  public record Supported(GenesisPairId source, List<Hash> proposals, List<Proposal> undecided)
      implements Command {
    public Supported {
      proposals = List.copyOf(proposals);
      undecided = List.copyOf(undecided);
    }
  }

  /**
   * The source chain approved a proposal on which this validator voted Yes; {@code certificate}
   * proves it. Repeated until {@link RetireSource} answers.
   */
  public record Activate(GenesisPairId source, UpgradeCertificate certificate) implements Command {}

  /**
   * A chain of the pair has executed block {@code head} at {@code height}. Delivered for every pair
   * of this node, at least once per height.
   */
  public record ChainAdvanced(GenesisPairId pair, ChainKind kind, long height, Hash head)
      implements Command {}

  /**
   * The source's closing Delta block is final on this machine. Repeated as long as the pair is
   * open.
   */
  public record DeltaClosed(GenesisPairId source, long height, Hash block) implements Command {}

  /**
   * How far this machine's clock is ahead of the time that another validator gave a new block of
   * the source. Comes with every such block.
   */
  public record ClockCompared(GenesisPairId source, long aheadMillis) implements Command {}

  /** Look at everything that is not finished again, above all at what was blocked. */
  public record Retry(Occasion occasion) implements Command {}

  /** Why a blocked upgrade is tried again. Numbers are part of the journal's format. */
  public enum Occasion implements Numbered, Labeled {
    /** Time has passed; the pause between two attempts grows. */
    TIME,
    OPERATOR,
    /** A missing parameter file was fetched. */
    PARAMETERS;

    /** As a field of a value. */
    public static final FieldType<Occasion> TYPE = Numbered.type("occasion", Occasion.class);
  }

  /**
   * Notifications of the upgrade to the node on its machine. Each is idempotent and may be repeated
   * after a restart.
   */
  public sealed interface Notification extends LocalMessage {}

  /**
   * The journal is recovered and this disk has everything decided so far. {@code current}: the pair
   * this node runs because of a finished or started upgrade; empty: the one of its genesis
   * acceptance.
   */
  public record Recovered(Optional<GenesisPairId> current) implements Notification {}

  /**
   * This validator has left Alpha of {@code source} at {@code height}: sign nothing above, serve,
   * close Delta.
   */
  public record RetireSource(GenesisPairId source, long height) implements Notification {}

  /**
   * Run Alpha of the new pair; its directory, sign-state and the pointer are durable. {@code
   * attestation}: this validator's, if it is a governor of the pair.
   */
  public record StartAlpha(GenesisPair pair, Optional<SignedAttestation> attestation)
      implements Notification {}

  /** Run Delta of the new pair beside it. */
  public record StartDelta(GenesisPairId pair) implements Notification {}

  /** The upgrade lacks this parameter file: fetch it from peers, then {@link Retry}. */
  public record FetchParameters(Cid cid) implements Notification {}

  /**
   * The upgrade's newest step, for status; {@code blocked}: why it waits for the operator. {@code
   * others}: the earlier upgrades, and those that are prepared beside it.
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

  /** What would block each undecided proposal of a source after a Yes, as sentences. */
  public record Foreseen(GenesisPairId source, List<String> obstacles) implements Notification {
    public Foreseen {
      obstacles = List.copyOf(obstacles);
    }
  }

  /** No upgrade is prepared or was carried out, so there is none to show. */
  public record NoUpgrade() implements Notification {}

  /** Another build continues: stop with exit code 20. */
  public record HandOver(Hash proposal) implements Notification {}

  /**
   * Port to the upgrade code of this build. {@code node} receives the notifications.
   * Implementations journal under the persistence id {@code succession}.
   */
  @FunctionalInterface
  public interface Upgrades {
    /** The actor that carries out upgrades; empty in a build without that code. */
    Optional<Behavior<Command>> behavior(ActorRef<Notification> node, NodeEnvironment environment);
  }
}
