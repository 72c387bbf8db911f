package org.alphadelta.core.log;

import static org.alphadelta.core.log.LogLimit.ALL;
import static org.alphadelta.core.log.LogLimit.FEW;
import static org.alphadelta.core.log.LogLimit.MANY;
import static org.alphadelta.core.log.LogLimit.ONCE;
import static org.alphadelta.core.log.LogLimit.VARIED;
import static org.slf4j.event.Level.DEBUG;
import static org.slf4j.event.Level.ERROR;
import static org.slf4j.event.Level.INFO;
import static org.slf4j.event.Level.WARN;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The kinds of lines that a node logs, and the only way to log one:
 *
 * <pre>
 * LogCode.PEER_SELF.with("address", address).log("the configured peer {} is this node", address);
 * </pre>
 *
 * <p>Operators match on the codes, so renaming a constant changes the public interface. {@code
 * docs/reference/log-codes.md} is generated from this table. The end of a problem has the level of
 * its start, so that a log that shows one also shows the other.
 */
public enum LogCode {
  // The process
  NODE_STARTING(
      INFO, ALL, "The node is starting. Gives the version, build, network, role and home."),
  NODE_JOURNAL_BEGAN(INFO, ALL, "The node has created a new journal."),
  NODE_STARTED(INFO, ALL, "The journal has been replayed. Says how the previous run ended."),
  NODE_LISTENING(INFO, ALL, "The ports are open. Gives their addresses."),
  NODE_JAVA_SIGNATURES(WARN, FEW, "The native Ed25519 library cannot be loaded."),
  NODE_WAITING(WARN, FEW, "The start waits for a port, the home's lock or disk space."),
  NODE_STOPPING(INFO, ALL, "The process has received a signal to stop. Names the signal."),
  NODE_STOPPED(INFO, ALL, "The node has stopped as planned. Gives the reason."),
  NODE_FAILED(ERROR, ALL, "The node cannot start or continue, and exits. Gives the next step."),
  NODE_ARCHIVE_STARTED(INFO, FEW, "A mainnet node has started the archive of its earlier chains."),
  NODE_ARCHIVE_STOPPED(WARN, FEW, "That archive does not run. Gives the reason."),
  NODE_UNCLEAN_STOP(WARN, FEW, "The shutdown did not finish. The next start recovers."),
  NODE_UNRESPONSIVE(WARN, FEW, "A disk or an actor of this node does not respond."),
  NODE_ACTOR_FAILED(DEBUG, MANY, "An actor has failed, so the node stops."),
  NODE_THREAD_FAILED(ERROR, FEW, "A thread has ended with an exception. Report it as a bug."),
  NODE_HEIGHTS_MISSED(INFO, ALL, "This validator has missed heights."),
  NODE_SIGN_STATE_CREATED(INFO, ALL, "The validator's key may now sign on a chain."),
  NODE_SIGN_STATE_RAISED(
      INFO, ALL, "The operator has raised the watermark on a chain, or disabled signing there."),
  NODE_SIGN_STATE_ENDED(INFO, ALL, "The key will never sign on a chain again."),
  NODE_ACCOUNTS_INHERITED(INFO, ALL, "A new chain starts with the accounts of its predecessor."),

  // Conditions
  CONDITION_STARTED(WARN, MANY, "A condition has started. Gives the next step."),
  CONDITION_CHANGED(WARN, MANY, "A condition now concerns more validators."),
  CONDITION_ENDED(WARN, MANY, "A condition has ended."),

  // Chains
  CHAIN_SUMMARY(INFO, MANY, "Sums up the last minute of a chain."),
  CHAIN_WAITING(INFO, FEW, "Delta waits for an Alpha height before its first block."),
  CHAIN_BLOCK_REJECTED(WARN, FEW, "A validator has proposed an invalid block."),
  CHAIN_BLOCK_FAILED(WARN, FEW, "The ledger cannot build or apply a block."),
  CHAIN_BLOCK_MISSING(WARN, ONCE, "A peer no longer has a block that this node needs."),
  CHAIN_SIGNING_REFUSED(WARN, FEW, "The signer has refused a message that could conflict."),
  CHAIN_MESSAGE_WITHHELD(
      WARN, FEW, "The remote signer has sent a message that peers would refuse."),
  CHAIN_ORDER_DROPPED(
      WARN, MANY, "The node gives up an idempotent order that it had accepted. Gives the reason."),
  CHAIN_OLD_FAULT(WARN, ONCE, "A chain that an upgrade has replaced has a fault. Only it stalls."),
  EVIDENCE_FOUND(WARN, MANY, "A validator has misbehaved. See `adn journal show`."),

  // Peers
  PEER_CONNECTED(INFO, MANY, "A validator or a configured peer has connected."),
  PEER_DISCONNECTED(INFO, MANY, "A validator or a configured peer has left. Gives the reason."),
  PEER_UNTRUSTED_CONNECTED(INFO, FEW, "An untrusted peer has connected."),
  PEER_UNTRUSTED_DISCONNECTED(INFO, FEW, "An untrusted peer has left. Gives the reason."),
  PEER_UNREACHABLE(WARN, MANY, "A configured peer cannot be reached. Check its address."),
  PEER_REACHED(WARN, MANY, "An unreachable configured peer is connected again."),
  PEER_FULL(WARN, MANY, "A peer keeps refusing this node a connection slot. Configure more peers."),
  PEER_SELF(INFO, FEW, "A configured peer is this node itself, which is harmless."),
  PEER_MISLEADING(
      INFO, ONCE, "A validator's address leads to a node that does not claim it, and is not used."),
  PEER_ADDRESS_FILE(WARN, ONCE, "The saved addresses of validators cannot be read or written."),
  PEER_OUTDATED(WARN, FEW, "This node or a peer has not seen a scheduled upgrade."),
  PEER_CLOSING(INFO, FEW, "The node closes a connection to a known peer. Gives details."),
  PEER_SLOW(WARN, FEW, "A known peer reads too slowly, and is disconnected."),
  PEER_BACKLOG(WARN, ONCE, "The node is slow to handle the messages of a closed connection."),
  PEER_BANNED(WARN, ONCE, "An address is banned for a minute for abusing TLS."),
  PEER_BAD_DATA(WARN, FEW, "A peer has sent invalid genesis or state data."),
  PEER_ACCEPT_PAUSED(WARN, ONCE, "The peer port cannot accept connections. Check `ulimit -n`."),
  PEER_DETAIL(DEBUG, VARIED, "A handshake has failed, or a connection has ended."),

  // Joining a network
  GENESIS_FETCHING(INFO, FEW, "The node has no genesis, and asks its peers."),
  GENESIS_PROGRESS(INFO, FEW, "Counts the attestations received so far."),
  GENESIS_UNUSABLE(WARN, FEW, "The governors attest files that are no valid genesis."),
  GENESIS_INHERITANCE_FETCHED(INFO, FEW, "The accounts that a chain inherits have arrived."),
  GENESIS_INHERITANCE_DISPUTED(WARN, FEW, "Retired keys prove two sets of inherited accounts."),
  GENESIS_IMPORTED(INFO, ALL, "The node uses the genesis in its home, as after an import."),
  GENESIS_ACCEPTED(INFO, ALL, "Enough pinned governors have attested the genesis."),
  GENESIS_ATTESTED(INFO, ALL, "This governor has attested a genesis."),
  GENESIS_SNAPSHOT_FETCHED(
      INFO, ALL, "A joining node starts from a snapshot, without earlier blocks."),
  GENESIS_FOLLOWED(INFO, ALL, "The node follows upgrade certificates to newer chains."),
  GENESIS_ATTESTED_TWICE(WARN, MANY, "A governor has attested two different genesis pairs."),
  GENESIS_CACHE_DAMAGED(WARN, FEW, "The cached genesis is damaged, and is fetched again."),
  GENESIS_CACHE_QUARANTINED(INFO, ALL, "A cached genesis was moved to quarantine."),

  GENESIS_CERTIFICATE_INVALID(WARN, FEW, "An upgrade certificate does not verify."),
  GENESIS_RIVAL_CERTIFICATE(
      WARN,
      FEW,
      "The pin file or the node's chains rule out a validly signed upgrade certificate."),
  GENESIS_RIVAL_HISTORY(
      WARN,
      FEW,
      "Peers have proven two histories of a chain. The node has saved their signatures."),

  // Governance
  GOVERNANCE_PROPOSAL_RECORDED(INFO, ALL, "A block holds a new upgrade proposal."),
  GOVERNANCE_PARAMETERS_PINNED(INFO, ALL, "A proposal's parameter file is verified and stored."),
  GOVERNANCE_PARAMETERS_FETCHED(
      INFO, MANY, "A parameter file has arrived. Names the peer or the IPFS gateway."),
  GOVERNANCE_GATEWAY_FAILED(
      WARN, VARIED, "An IPFS gateway did not supply a parameter file. Repeats are not logged."),
  GOVERNANCE_GENESIS_REBUILT(INFO, ALL, "The node has rebuilt a proposal's genesis."),
  GOVERNANCE_GENESIS_FAILED(WARN, FEW, "A proposal's genesis cannot be built, so Yes is refused."),
  GOVERNANCE_VOTE_CAST(INFO, ALL, "This validator has voted."),
  GOVERNANCE_VOTE_ABANDONED(
      INFO, ALL, "This validator's No or Abstain was refused, and is not cast."),
  GOVERNANCE_YES_DISMISSED(
      INFO, ALL, "This validator has given up a Yes that its signer has dismissed."),
  GOVERNANCE_VOTE_RECORDED(INFO, ALL, "A block holds a validator's vote."),
  GOVERNANCE_TALLY_RECORDED(INFO, ALL, "A proposal's tally has changed."),
  GOVERNANCE_READINESS_ATTESTED(INFO, ALL, "This validator has attested that it is ready."),
  GOVERNANCE_READINESS_RECORDED(INFO, ALL, "A block holds a validator's readiness."),
  GOVERNANCE_STATUS_RECORDED(INFO, ALL, "A proposal's status has changed."),
  GOVERNANCE_PROPOSAL_APPROVED(INFO, ALL, "A proposal is approved."),
  GOVERNANCE_PROPOSAL_CLOSED(INFO, ALL, "A proposal has ended without approval. Gives its status."),

  // Validator changes
  VALIDATORS_CHANGE_REQUESTED(
      INFO, ALL, "This validator sends a proposal, or asks to rotate or leave."),
  VALIDATORS_REQUEST_ABANDONED(
      WARN, ALL, "This validator has given up a proposal or request. Says why."),
  VALIDATORS_BALLOT_CAST(INFO, ALL, "This validator sends a vote on a validator change."),
  VALIDATORS_BALLOT_ABANDONED(
      INFO, ALL, "This validator has given up a vote on a change. Says why."),
  VALIDATORS_CHANGE_PROPOSED(INFO, ALL, "A block holds a new validator change."),
  VALIDATORS_BALLOT_COUNTED(INFO, ALL, "A block holds a governor's vote on a validator change."),
  VALIDATORS_SYNC_CONFIRMED(INFO, ALL, "A newcomer has shown on chain that it is in sync."),
  VALIDATORS_CHANGE_SCHEDULED(INFO, ALL, "A validator change is approved. Gives its height."),
  VALIDATORS_CHANGE_CLOSED(INFO, ALL, "A validator change has ended without approval."),
  VALIDATORS_CHANGE_EFFECTIVE(INFO, ALL, "A new committee signs Alpha."),
  VALIDATORS_DELTA_FOLLOWED(INFO, ALL, "Delta has passed to the new committee."),

  // Upgrades
  UPGRADE_PREFLIGHTED(INFO, ALL, "The preflight checks of an upgrade have passed."),
  UPGRADE_OBSTACLE(WARN, FEW, "An obstacle would block an upgrade. Remove it now."),
  UPGRADE_ACTIVATED(INFO, ALL, "The upgrade has taken effect. The validator leaves the old Alpha."),
  UPGRADE_ALPHA_GENESIS_VERIFIED(INFO, ALL, "The new Alpha genesis matches the proposal."),
  UPGRADE_ALPHA_STARTED(INFO, ALL, "The new Alpha runs."),
  UPGRADE_ALPHA_STABLE(INFO, ALL, "The new Alpha has enough blocks for Delta to start."),
  UPGRADE_DELTA_GENESIS_VERIFIED(INFO, ALL, "The new Delta genesis matches the proposal."),
  UPGRADE_DELTA_STARTED(INFO, ALL, "The new Delta runs."),
  UPGRADE_SOURCE_CLOSED(INFO, ALL, "The old Delta has made its last block for this validator."),
  UPGRADE_COMPLETED(INFO, ALL, "The upgrade is complete."),
  UPGRADE_HANDED_OVER(INFO, ALL, "Another build of adn must run the new chains."),
  UPGRADE_BLOCKED(WARN, ALL, "The upgrade cannot continue. Gives the obstacle."),
  UPGRADE_RESUMED(WARN, ALL, "A blocked upgrade has resumed."),
  UPGRADE_DROPPED(INFO, ALL, "The node no longer prepares for a proposal."),
  UPGRADE_REFUSED(WARN, FEW, "An activation has failed its checks."),

  // Storage
  STORAGE_RECOVERED(WARN, MANY, "The start has removed a write that a crash left incomplete."),
  STORAGE_JAVA_ENGINE(
      WARN,
      FEW,
      "LevelDB's Java engine, which is only for development, writes or has written this home."),
  STORAGE_REPAIRED(WARN, FEW, "A database of the Java engine was made fit for the native one."),
  STORAGE_READ_FAILED(WARN, ONCE, "Data that a peer asked for cannot be read. Check the disk."),
  STORAGE_WRITE_FAILED(WARN, ONCE, "A write has failed, and will be retried. Check the disk."),
  STORAGE_MEMPOOL_DAMAGED(WARN, FEW, "Saved pending transactions cannot be read."),

  STORAGE_CONVERTING(
      INFO, ALL, "An earlier version's files are being converted. Gives the progress."),
  STORAGE_CONVERTED(INFO, FEW, "An earlier version's files are converted."),
  STORAGE_PRUNED(INFO, FEW, "A chain has deleted its old blocks."),
  STORAGE_PRUNING_FAILED(WARN, FEW, "Old blocks or states cannot be deleted. Check the disk."),
  STORAGE_INDEX_DAMAGED(WARN, FEW, "A file of an index is damaged. The node builds it again."),
  STORAGE_INDEXED(INFO, FEW, "A chain's indexes have caught up with its blocks."),
  STORAGE_INDEXING(
      INFO, FEW, "A chain's indexes lack blocks. Some lookups get status 503 for now."),
  STORAGE_INDEXING_FAILED(WARN, FEW, "An index could not be written. The node tries again."),
  STORAGE_PRUNED_IDS_LOST(
      WARN, FEW, "Ids of pruned transactions are lost. Unknown ids get status 503."),
  STORAGE_SNAPSHOT_WRITTEN(INFO, FEW, "A snapshot of both chains is ready for joining nodes."),
  STORAGE_SNAPSHOT_SKIPPED(WARN, FEW, "A snapshot of the chains cannot be written."),
  STORAGE_INHERITANCE_WRITTEN(INFO, FEW, "Inherited accounts are ready for joining nodes."),
  STORAGE_INHERITANCE_POSTPONED(WARN, FEW, "Inherited accounts cannot be written for peers yet."),

  // HTTP
  HTTP_REQUEST_FAILED(WARN, ONCE, "A request has failed inside the node."),
  HTTP_ACCEPT_FAILED(WARN, ONCE, "An HTTP port cannot accept connections. Check `ulimit -n`."),
  HTTP_UNTRUSTED_PROXY(WARN, ONCE, "A proxy that is not configured as trusted relays requests."),
  HTTP_TOKENS_UNREADABLE(WARN, ONCE, "No named admin token works."),
  HTTP_TOKENS_ENDED(WARN, ONCE, "The handover to mainnet has deleted the named admin tokens."),

  // Clustered validators
  SIGNER_CONNECTED(INFO, MANY, "A signer has connected."),
  SIGNER_DISCONNECTED(WARN, MANY, "The connection to a signer has ended. Gives the reason."),
  SIGNER_REJECTED(WARN, FEW, "A connection to the signer port was not from the expected signer."),
  SIGNER_KEY_NOT_SAVED(WARN, FEW, "The remote signer has a new key, which the home cannot record."),
  SIGNER_AWAITED(
      WARN,
      FEW,
      "The node waits for its remote signer to attest a genesis, or to accept an upgrade certificate."),
  SIGNER_SERVING(INFO, ALL, "In the signer's log: it has loaded a key, and signs with it."),
  SIGNER_STOPPING(
      INFO, ALL, "In the signer's log: it has received a signal to stop. Names the signal."),
  SIGNER_KEY_UNUSABLE(WARN, MANY, "In the signer's log: it cannot load a key, or a token is away."),
  SIGNER_NODE_CONNECTED(INFO, MANY, "In the signer's log: a node has accepted its connection."),
  SIGNER_NODE_AWAY(
      WARN, MANY, "In the signer's log: it has no connection to a node. Gives the reason."),
  SIGNER_APPROVAL_NEEDED(WARN, MANY, "In the signer's log: a request awaits 'adn signer approve'."),
  SIGNER_REQUEST_REFUSED(
      WARN, MANY, "In the signer's log: it has refused a request, such as one to sign twice."),
  SIGNER_MARKED(
      WARN, MANY, "In the signer's log: a certified upgrade has set a last signable height."),
  SIGNER_ETCD_UNUSABLE(
      ERROR,
      MANY,
      "In the signer's log: etcd is away, forged or has gone back in time. Names its addresses."),
  SIGNER_ETCD_USABLE(INFO, MANY, "In the signer's log: it can use etcd again."),
  SIGNER_ETCD_LEADER_MOVED(
      WARN, MANY, "In the signer's log: it has asked a slow leader of etcd to hand over."),
  SIGNER_SUSPENDED(
      ERROR,
      MANY,
      "In the signer's log: it has seen a signature that it has forgotten, and needs 'adn signer recover'."),
  CLUSTER_MEMBERSHIP(WARN, MANY, "This machine has trouble joining the other machines."),

  // The log itself
  LOG_LEVEL_CHANGED(WARN, MANY, "The operator has changed a log level."),
  LOG_LINES_LOST(WARN, ALL, "Standard error was blocked or full. Gives the number of lost lines."),
  LIBRARY_MESSAGE(
      WARN, VARIED, "A library's line, at its own level. Begins with the logger's name."),
  LIBRARY_OUTPUT(WARN, VARIED, "Text that a library has printed to standard output or error.");

  /**
   * The parent of the node's own loggers. Each code has a logger, such as {@code adn.peer.slow}.
   */
  static final String ROOT = "adn";

  private static final Map<String, LogCode> BY_LOGGER =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(c -> c.logger, c -> c));

  private final Level level;
  private final LogLimit limit;
  private final String meaning;
  private final String code;
  private final String logger;

  LogCode(Level level, LogLimit limit, String meaning) {
    this.level = level;
    this.limit = limit;
    this.meaning = meaning;
    this.code = name().toLowerCase(Locale.ROOT).replaceFirst("_", ".").replace('_', '-');
    this.logger = ROOT + "." + code;
  }

  /** Returns the constant for a code such as {@code peer.slow}, if there is one. */
  public static Optional<LogCode> of(String code) {
    return Optional.ofNullable(BY_LOGGER.get(ROOT + "." + code));
  }

  static LogCode ofLogger(String name) {
    return BY_LOGGER.getOrDefault(name, LIBRARY_MESSAGE);
  }

  /** Returns the stable code: an area, a dot and a name, such as {@code peer.bad-data}. */
  public String code() {
    return code;
  }

  /** Returns the part of the code before the dot. */
  public String area() {
    return code.substring(0, code.indexOf('.'));
  }

  public Level level() {
    return level;
  }

  public LogLimit limit() {
    return limit;
  }

  public String meaning() {
    return meaning;
  }

  /** Begins a line with a field. See {@link LogLine#with}. */
  public LogLine with(String field, Object value) {
    return beginLine().with(field, value);
  }

  /** Logs a line without fields. See {@link LogLine#log}. */
  public void log(String format, @Nullable Object... arguments) {
    beginLine().log(format, arguments);
  }

  private LogLine beginLine() {
    return new LogLine(LoggerFactory.getLogger(logger), level);
  }
}
