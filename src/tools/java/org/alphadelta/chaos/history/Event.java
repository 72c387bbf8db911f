package org.alphadelta.chaos.history;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Something that happened in a run, as seen from outside the nodes. */
public sealed interface Event {
  /** The first event of every history. */
  record RunStarted(Mode mode, Roster roster) implements Event {}

  /**
   * The true genesis of a pair. It precedes all events about that pair, and replaces the genesis of
   * an upgrade that has failed.
   */
  record GenesisCreated(PairName pair, GenesisPair genesis) implements Event {}

  /**
   * A message has left a node.
   *
   * @param id numbers the messages of a run
   */
  record MessageSent(long id, Transmission transmission) implements Event {}

  /** A message has reached a running node. A duplicated message is delivered more than once. */
  record MessageDelivered(MessageSent sent) implements Event {}

  /**
   * A message will not arrive.
   *
   * @param rule the fault that dropped or damaged it, or empty if the connection or the receiver
   *     was down
   */
  record MessageLost(MessageSent sent, Optional<String> rule) implements Event {}

  /** A node has closed its connection to a peer because of something that the peer sent. */
  record PeerDisconnected(String node, String peer, String reason) implements Event {}

  /** A node has stored a block durably. */
  record BlockStored(String node, ChainName chain, CommittedBlock block) implements Event {
    public BlockStored(String node, ChainName chain, CertifiedBlock block) {
      this(node, chain, CommittedBlock.of(block));
    }
  }

  /** A node has started a chain from a snapshot, so its next block follows this one. */
  record SnapshotInstalled(String node, ChainName chain, long height, Hash block)
      implements Event {}

  record EvidenceRecorded(String node, ChainName chain, Evidence evidence) implements Event {}

  record NodeStarted(String node) implements Event {}

  /** A simulated command has failed before the first node could start. The history ends here. */
  record SetUpFailed(String complaint) implements Event {}

  /**
   * The runner has stopped waiting for a simulated founder to open its chains. {@code log} is the
   * end of its log.
   */
  record StartTimedOut(String node, String log) implements Event {}

  /** A simulated node has logged this line about an exception that ended one of its threads. */
  record ThreadFailed(String node, String line) implements Event {}

  /** The process that served a node's old chains after a handover has ended during the scenario. */
  record ArchiveExited(String node, int exitCode) implements Event {}

  /**
   * A node's process has ended. {@code detail} gives the exit code or the end of the node's log.
   */
  record NodeStopped(String node, StopCause cause, String detail) implements Event {}

  /**
   * A simulated process of a node has ended, after so many bytes to and from its peers, TLS
   * included.
   */
  record TrafficCounted(String node, long sentBytes, long receivedBytes) implements Event {}

  /**
   * The current simulated process of a node has run again after a freeze, now or earlier.
   *
   * @param pausedMillis the part of the freeze in which its monotonic clock went on
   * @param suspendedMillis the part in which that clock stood still
   * @param up whether the node had completed its start, and had not been told to stop
   */
  record NodeThawed(String node, long pausedMillis, long suspendedMillis, boolean up)
      implements Event {}

  /**
   * A node has opened a chain after a start. A real run also opens the chains of all honest nodes
   * after their last stop, to audit their disks.
   *
   * @param height the newest block on its disk
   * @param lastSigned the newest signature in its signing state, where that can be seen
   */
  record ChainOpened(String node, ChainName chain, long height, Optional<OwnMessage> lastSigned)
      implements Event {}

  /**
   * A fault has rolled back or damaged a node's disk, so the node may have lost blocks and
   * signatures.
   */
  record DiskDamaged(String node) implements Event {}

  /** A power cut has undone the changes that a node, or its signer, had not synced. */
  record WritesLost(String node, boolean signer, List<Write> writes) implements Event {
    /**
     * The loss in one file or directory.
     *
     * @param path is relative to the folder of the homes
     * @param loss a phrase such as "the 312 bytes written since its last sync"
     */
    public record Write(String path, String loss) {}
  }

  /**
   * A node has lost files, and its signing state is elsewhere or has been recovered. It may lack
   * blocks, but must keep every other promise.
   */
  record NodeRebuilt(String node) implements Event {}

  /** A node's remote signer has released or stored a signature, which may never reach the node. */
  record SignerSigned(String node, ChainName chain, OwnMessage message) implements Event {}

  /**
   * A simulated etcd has stored the signing state of a chain.
   *
   * @param incarnation grows with each recovery
   */
  record StateShared(
      String node, ChainName chain, long incarnation, Position watermark, Optional<OwnMessage> last)
      implements Event {}

  /** A simulated signer that uses etcd has answered a request with this signature. */
  record SignatureAnswered(String node, ChainName chain, OwnMessage message) implements Event {}

  /**
   * Such a signer has reported the signing state, for a request that it read at {@code
   * askedMillis}.
   */
  record StateAnswered(String node, ChainName chain, long askedMillis, Position watermark)
      implements Event {}

  /** A hostile node has obtained a signature from the remote signer of an honest validator. */
  record SignerMisused(String node, ChainName chain, OwnMessage message) implements Event {}

  /** A validator has left a source chain, and must sign nothing above {@code lastHeight}. */
  record ChainLeft(String node, ChainName chain, long lastHeight) implements Event {}

  /**
   * A founder of a restart was shown an old block that may be final.
   *
   * @param body present for a last certified block that no node has stored, because only the stop
   *     reports together certify it
   */
  record BlockShown(String node, ChainName chain, Hash block, Optional<Block> body)
      implements Event {}

  /**
   * The operator of a cluster votes on an upgrade.
   *
   * @param isCast false before the command, and true once it has succeeded and needs no approval
   */
  record VoteTyped(String node, Hash proposal, boolean agrees, boolean isCast) implements Event {}

  /** A joiner has accepted a genesis. */
  record GenesisAccepted(String node, GenesisPairId pair) implements Event {}

  /** A node has concluded that an upgrade proposal is approved or rejected. */
  record ProposalDecided(String node, Hash proposal, boolean approved) implements Event {}

  /** A node has served the tally of an upgrade proposal after the block at {@code height}. */
  record TallyServed(String node, ChainName chain, long height, Hash proposal, Tally tally)
      implements Event {
    /**
     * @param committed how many members of the new committee have voted Yes and, if the proposal
     *     asks for it, have reported their readiness
     */
    public record Tally(Votes governors, Votes publicValidators, int committed) {}

    public record Votes(int yes, int no, int abstain) {}
  }

  /**
   * A node has seen Alpha approve a change, whose committee signs from {@code effectiveHeight} on.
   */
  record ChangeScheduled(String node, ChainName chain, long effectiveHeight) implements Event {}

  record UpgradeStepReached(String node, UpgradeStep step) implements Event {}

  /** The operators have begun an operation of the scenario. {@code number} counts from 1. */
  record OperationStarted(int number) implements Event {}

  /**
   * An operation is over.
   *
   * @param reason why it was not done: a node's refusal, or what did not happen in time
   * @param node the node that has refused, or for which the operators last waited
   * @param proposal the upgrade proposal whose votes or decision the operation has awaited
   */
  record OperationEnded(
      int number,
      OperationOutcome outcome,
      String reason,
      Optional<String> node,
      Optional<Hash> proposal)
      implements Event {
    public OperationEnded(int number, Optional<String> failure) {
      this(
          number,
          failure.isEmpty() ? OperationOutcome.DONE : OperationOutcome.FAILED,
          failure.orElse(""),
          Optional.empty(),
          Optional.empty());
    }

    /** Returns the reason if the scenario cannot go on. */
    public Optional<String> failure() {
      return outcome == OperationOutcome.FAILED || outcome == OperationOutcome.MISTAKEN
          ? Optional.of(reason)
          : Optional.empty();
    }
  }

  /** An operator has taken a node to other chains, by following upgrades or with an old backup. */
  record NodePlaced(String node, PairName pair) implements Event {}

  /**
   * A validator has asked on chain to rotate to a key that the roster lacks. See {@link
   * Roster#afterEvent}.
   */
  record KeyAdded(String node, PublicKey key) implements Event {}

  /**
   * A running node has answered a request for its status. This is recorded about once a second.
   *
   * @param conditions the codes of its conditions. A node without any reports good health.
   * @param blamed the validators that these conditions name
   */
  record HealthReported(String node, List<String> conditions, List<Blame> blamed) implements Event {
    public record Blame(String code, String validator) {}

    public HealthReported(String node, List<String> conditions) {
      this(node, conditions, List.of());
    }
  }

  /**
   * A node's verdict on itself, which accompanies each {@link HealthReported} of a validator. A
   * chain on which it claims no duty is in none of the lists.
   *
   * @param signing the chains on which it says that its validator signs
   */
  record VerdictReported(
      String node,
      boolean healthy,
      List<ChainName> signing,
      List<ChainName> silent,
      List<ChainName> unknown)
      implements Event {}

  /**
   * A machine of a validator in {@code expect.names-host} has given the status of its cluster.
   *
   * @param named the machines that it names, themselves or by the member of etcd on their host
   */
  record ClusterReported(String node, List<String> named) implements Event {}

  /** A machine in {@code expect.stays-live} has failed {@code /livez}, or has not answered it. */
  record LivenessFailed(String node, String detail) implements Event {}

  /**
   * A validator behind sentries has listed its connections, apart from tunnels and siblings.
   *
   * @param peers their names, or their addresses if no node of the run listens there
   */
  record LinksListed(String node, List<String> peers) implements Event {}

  /**
   * An operation, or the narrator of {@code adn testnet}, has checked its own work. This is the
   * only verdict that a runner may record.
   *
   * @param check a stable id, such as "join.snapshot"
   */
  record Inspected(String node, String check, boolean ok, String detail) implements Event {}

  /**
   * The runner has read the new records of a journal. It reads a machine's files after each {@link
   * NodeStopped}.
   */
  record JournalRead(String node, List<Claim> claims) implements Event {}

  /**
   * A command in the home of a node or of its signer is over. {@code command} is its first two
   * words.
   */
  record CommandEnded(String node, String command, long sinceMillis, boolean done)
      implements Event {}

  /**
   * A command that verifies the files of a stopped node has exited.
   *
   * @param command {@link #JOURNAL} or {@link #BACKUP}
   * @param complaint its error and first finding, or "" after exit code 0
   */
  record FilesVerified(String node, String command, int exitCode, String complaint)
      implements Event {
    public static final String JOURNAL = "journal verify";
    public static final String BACKUP = "backup verify";
  }

  /**
   * The power has failed just after a command had succeeded, and the runner has looked for a file
   * or directory that the command names and had left behind.
   */
  record OutputSought(String node, String command, String file, boolean exists) implements Event {}

  /** A behaviour or fault has been switched on. */
  record RuleStarted(String rule) implements Event {}

  record RuleEnded(String rule) implements Event {}

  /**
   * A behaviour or fault has acted. A rule without this event makes the verdict unknown.
   *
   * @param action what it did, in a few words, such as "sends a second prevote"
   * @param subject the message that was forged, withheld, delayed or dropped
   */
  record RuleFired(String rule, String node, String action, Optional<Transmission> subject)
      implements Event {}

  /**
   * An attacker has seen whether a node defends itself, where no block or message would show it.
   *
   * @param node the attacked node
   * @param detail what the node did, such as "closed a connection that never began its handshake"
   */
  record DefenceTested(String rule, String node, boolean held, String detail) implements Event {
    /** Begins the detail of a node that was silent. The attacker cannot know whether it ran. */
    public static final String UNANSWERED = "has answered no new peer for a minute of the flood";
  }

  /** All behaviours and faults have ended for good, except those marked {@code through-calm}. */
  record CalmStarted() implements Event {}

  /** The machine is so busy that the relays have delayed messages by this long without a rule. */
  record Overloaded(long lagMillis) implements Event {}

  /** A client has sent a transaction to a node. {@code id} numbers the requests of a run. */
  record ClientRequested(long id, String node, ChainName chain, SignedTransaction transaction)
      implements Event {}

  /**
   * A node has answered a client. A request without an answer may or may not have taken effect.
   *
   * @param finalAt the height of the block that the node reports the transaction in, or empty if
   *     the node refused it
   */
  record ClientAnswered(long id, OptionalLong finalAt, String detail) implements Event {}

  /**
   * A node has said where a client's transfer stands. The client asks for the status only after the
   * node has accepted the transfer, and records no {@link ClientAnswered} while it waits for it.
   *
   * @param reason the code of a refusal or a drop, or ""
   * @param height the block that holds the transfer, or else the node's height after its answer, if
   *     the client has asked for that
   */
  record ClientInformed(long id, Reply reply, String reason, OptionalLong height) implements Event {
    /** The first two answer a submission, and the others a request for the status. */
    public enum Reply implements Labeled {
      ACCEPTED,
      REFUSED,
      PENDING,
      DROPPED,
      UNKNOWN,
      INCLUDED,
      AFTER_SPLIT
    }
  }

  /**
   * A node has answered a well-signed transfer that breaks a limit of the format.
   *
   * @param flaw names the limit, such as "zero-amount"
   */
  record MalformedAnswered(String node, String flaw, ClientInformed.Reply reply) implements Event {}

  /** A node has served an account after the block at {@code height}. */
  record BalanceServed(
      String node,
      ChainName chain,
      long height,
      PublicKey owner,
      long credits,
      OptionalLong nextSequence)
      implements Event {
    public BalanceServed(String node, ChainName chain, long height, PublicKey owner, long credits) {
      this(node, chain, height, owner, credits, OptionalLong.empty());
    }
  }

  /**
   * A node has served the number of accounts and their credits after the block at {@code height}.
   */
  record SupplyServed(String node, ChainName chain, long height, long accounts, long credits)
      implements Event {}

  /**
   * A payer has started {@code adn tx transfer --wait}, or sends an order to an admin port. {@code
   * id} numbers these commands.
   */
  record PaymentStarted(long id, String node, PaymentOrder order) implements Event {}

  /**
   * A payer types the command of a payment again, through this node. {@code exitCode} is that of
   * the run before, which has not told the result.
   */
  record PaymentRepeated(long id, String node, int exitCode) implements Event {}

  /**
   * A machine has answered an idempotent order with status 202, and with this transaction.
   *
   * @param pair the chains whose genesis the order names
   */
  record OrderAccepted(long id, String node, PairName pair, Hash transaction) implements Event {}

  /** A payer's command has exited. With code 0, it names the transaction that has paid. */
  record PaymentEnded(long id, int exitCode, Optional<Hash> transaction) implements Event {}

  /** The exchange has credited a customer with a transfer from a node's feed. */
  record DepositCredited(String node, Hash transaction, long credits) implements Event {}

  /**
   * The exchange could not read a node's feed to its end. {@code detail} is the command's error.
   */
  record FeedRefused(String node, String detail) implements Event {}

  /**
   * No working node keeps the exchange's deposits from its last reconciliation up to this block.
   */
  record FeedSkipped(ChainName chain, long height) implements Event {}

  /** The exchange has read its feed past a block, after which its own ledger has these credits. */
  record LedgerReconciled(String node, ChainName chain, long height, PublicKey owner, long credits)
      implements Event {}

  /**
   * The scenario of a run of whole nodes is over. The runner now reads the nodes for the last time,
   * and stops them.
   */
  record ShutdownStarted(EndCause cause) implements Event {}

  /**
   * The runner has received Ctrl-C or SIGTERM. The signal may have reached the nodes and the
   * operators' commands too, so later events prove nothing.
   */
  record Interrupted() implements Event {}

  /** The last event of a complete history. */
  record RunEnded(EndCause cause) implements Event {}

  /**
   * A line of the history file does not match its digest, so somebody has edited it. Only {@link
   * HistoryFile#read} creates this event, in place of the line's own.
   *
   * @param line counts the file's lines from 1
   * @param claim the event that the line now describes, if it describes one
   */
  record LineAltered(long line, Optional<Event> claim) implements Event {}

  /**
   * A line of the history file cannot be read, which leaves a gap. Only {@link HistoryFile#read}
   * creates this event.
   */
  record LineUnreadable(long line, String reason) implements Event {}

  /** Why a node's process has ended. */
  enum StopCause implements Labeled {
    /** The run has stopped the node in good order, or the node has handed over to another build. */
    PLANNED,
    KILLED,
    POWER_LOSS,
    /** The node has stopped itself, and a fault had acted on its disk. */
    DISK_FAULT,
    /** The node has stopped itself, and no fault had acted on its disk. */
    CRASHED
  }

  /** Why a run has ended. */
  enum EndCause implements Labeled {
    /** Every honest node has reached its last height. */
    FINISHED,
    TIME_LIMIT,
    /** A property is violated, so running on would only hide the cause. */
    VIOLATION,
    INTERRUPTED
  }
}
