package org.alphadelta.core.condition;

import static org.alphadelta.core.condition.Severity.CRITICAL;
import static org.alphadelta.core.condition.Severity.INFO;
import static org.alphadelta.core.condition.Severity.WARNING;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Labeled;

/**
 * The kinds of conditions. A label is stable, because alerts and scripts match it. Within a
 * severity, causes are declared before their effects, and the status lists them in that order.
 * docs/reference/conditions.md is generated from this table.
 */
public enum ConditionCode implements Labeled {
  NODE_STUCK(
      CRITICAL,
      0,
      0,
      "resources.md#a-disk-or-an-actor-hangs",
      "A disk of this node has not responded for 5 s, or one of its actors for 20 s.",
      "Check the disk that it names. If it names an actor, run 'adn debug dump' and restart the node."),
  KEY_STOLEN(
      CRITICAL,
      3,
      0,
      "keys.md#the-key-is-stolen",
      "The chain has a rotation of this validator to a key that this node does not hold.",
      "If you did not rotate, the key is stolen: ask the governors to replace it now. If you did, restore the new key."),
  CHAIN_BARRED(
      CRITICAL,
      3,
      0,
      "not-signing.md#signing-is-disabled",
      "This validator is in the committee, but never signs on the chain again: it was recovered on later chains, or has stopped for a relaunch.",
      "No block ends this. 'adn signer status' shows the chains on which the validator may sign."),
  ETCD_FORGED(
      CRITICAL,
      0,
      3,
      "cluster.md#a-value-is-forged",
      "A value of the signing state in etcd was written or deleted by somebody other than a signer. Nothing is signed.",
      "Find out who has access to etcd, and end it. Then stop all signers, and run 'adn signer recover' at each."),
  ETCD_ROLLED_BACK(
      CRITICAL,
      0,
      3,
      "cluster.md#etcd-has-gone-back-in-time",
      "etcd is empty, has an older signing state than a signer has seen, or was founded anew or forced. Nothing is signed through it.",
      "Stop all signers, and run 'adn signer recover' at each."),
  ETCD_AWAY(
      CRITICAL,
      3,
      3,
      "cluster.md#etcd-is-away",
      "This machine's signer gets no answer from etcd, so it signs nothing.",
      "Run 'adn cluster status'. If another machine is ready, the validator still signs, so check this host's path to etcd. Otherwise start a majority of etcd's members. Never restore etcd from a snapshot."),
  SIGNER_AWAY(
      CRITICAL,
      3,
      0,
      "not-signing.md#the-signer-is-away",
      "No signer is connected to this machine, so it signs nothing.",
      "Check that 'adn signer serve' runs, and that it can reach adn.signer.port. If the signer is built in, check this machine's load."),
  SIGNER_REFUSES(
      CRITICAL,
      3,
      0,
      "not-signing.md#the-signer-refuses",
      "This validator's signer is connected, but refuses to sign its votes.",
      "Act on the signer's reason. 'adn signer log' on its host shows what it has refused."),
  LEFT_BEHIND(
      CRITICAL,
      0,
      0,
      "blocked-upgrade.md#the-node-was-left-behind",
      "An upgrade has replaced this node's chains, and the node does not get to the new ones by itself. It refuses payments and reads of the current state.",
      "To move to the new chains, run 'adn upgrade follow'. To stay, set adn.genesis.follow to chain."),
  OTHER_NETWORK(
      CRITICAL,
      3,
      3,
      "peers.md#no-peers-or-the-wrong-ones",
      "The node has no peer, and a configured peer says that it runs another network or genesis.",
      "Check that adn.p2p.peers and the pin file belong to the same network. If that network has been upgraded, 'adn status' names the command that leads there."),
  HISTORIES_DIFFER(
      CRITICAL,
      0,
      0,
      "nodes-disagree.md#a-node-is-shown-two-histories",
      "Keys that the pin file trusts have signed two histories, so the node follows neither.",
      "Run 'adn genesis pin' against a node that you trust, and restart with that pin file."),
  OTHER_GOVERNORS(
      CRITICAL,
      3,
      0,
      "peers.md#no-peers-or-the-wrong-ones",
      "The node has no genesis, and its peers offer one from governors that are not in the pin"
          + " file.",
      "Get the network's pin file from a source that you trust, compare it with yours, and"
          + " restart the node."),
  SWAP_BLOCKED(
      CRITICAL,
      0,
      0,
      "blocked-upgrade.md#it-is-blocked",
      "This validator voted Yes, and the upgrade cannot continue on this machine.",
      "Remove the obstacle, then run 'adn upgrade retry'."),
  UPGRADE_STALLED(
      CRITICAL,
      20,
      0,
      "blocked-upgrade.md#it-is-stalled",
      "An upgrade is approved, and this node lacks its certificate or makes no progress towards the new chains.",
      "Start or connect the nodes that have what is missing, and run 'adn upgrade status'."),
  NOT_SIGNING(
      CRITICAL,
      5,
      3,
      "not-signing.md",
      "This validator is in the committee but cannot sign: its key file is missing, its watermark was raised, or it has signed above its node's height.",
      "Run 'adn signer status', and check this machine's load, clock and peers."),
  NO_RECENT_VOTE(
      CRITICAL,
      3,
      3,
      "not-signing.md",
      "This validator is in the committee and knows of nothing that keeps it from signing, but has voted on none of the last 10 blocks, and not for 5 s.",
      "Run 'adn signer status', and check this machine's load, clock and peers."),
  NEW_QUORUM_MISSING(
      CRITICAL,
      0,
      0,
      "open-proposal.md#a-change-of-validators-or-parameters-is-proposed",
      "A validator change is scheduled, and the validators that this node sees would be no quorum of the new committee.",
      "Start or connect the validators that are not seen. The chains stall until enough of them run."),
  BLOCKS_PRUNED(
      CRITICAL,
      0,
      2,
      "node-behind.md#too-far-behind",
      "The node cannot catch up, because its peers have pruned the next block that it needs.",
      "Add a node that keeps all blocks to adn.p2p.peers, or restart from a snapshot as the runbook says."),
  CHAIN_STALLED(
      CRITICAL,
      0,
      2,
      "stalled-chain.md",
      "This node has received no block for three times the expected duration of a height.",
      "Check this node's other conditions and its peers. If validators are missing, contact their operators."),
  EVIDENCE_FOUND(
      CRITICAL,
      0,
      0,
      "keys.md#a-key-has-signed-twice",
      "The node has found new proof that a validator signed conflicting messages. The condition"
          + " ends after a day or with a restart; the evidence stays.",
      "Read GET /v1/evidence. If the key is yours, stop every copy of the validator now."),
  DISK_LOW(
      WARNING,
      0,
      2,
      "resources.md#the-disk-is-full",
      "A volume with the node's data has less free space than `adn.disk.warn-below-mib`. The"
          + " condition ends 5 % above that limit.",
      "Free space on that volume or enlarge it. Never delete files in signing/ or journal/."),
  HEAP_LOW(
      WARNING,
      10,
      10,
      "resources.md#memory-file-descriptors-or-processor-time-run-out",
      "More than 90 % of the heap is in use after garbage collection. The condition ends at 80 %.",
      "Restart the node with a larger -Xmx in ADN_JAVA_OPTS."),
  FILE_DESCRIPTORS_LOW(
      WARNING,
      3,
      10,
      "resources.md#memory-file-descriptors-or-processor-time-run-out",
      "More than 90 % of the process's file descriptors are in use. The condition ends at 80 %.",
      "Raise the limit (LimitNOFILE in the unit, or 'ulimit -n'), and restart the node."),
  LIMIT_NEAR(
      WARNING,
      0,
      0,
      "resources.md#a-limit-is-near",
      "The network or this node has used 75 % of a limit that arrives with age.",
      "Look up the condition's subject in the runbook, and act before the limit is reached."),
  SNAPSHOT_FAILED(
      WARNING,
      10,
      0,
      "resources.md#a-snapshot-has-failed",
      "The last snapshot could not be written, so joining nodes get an old one or none.",
      "Remove the reason that the condition gives. The node tries again at the next interval, and after a restart."),
  TASK_FAILED(
      WARNING,
      3,
      0,
      "resources.md#a-task-fails",
      "Work in the background fails, such as pruning, collecting old states or indexing. The subject names the task.",
      "Remove the reason that the condition gives. The log names the file, and the runbook says when the node tries again."),
  EXPIRY_NEAR(
      WARNING,
      0,
      0,
      "resources.md#a-token-or-a-certificate-expires",
      "An admin token, or the TLS certificate of the public port or for etcd, expires within seven days or has expired.",
      "Replace a token and revoke it. Renew a certificate, and restart the node or signer that uses it."),
  CLOCK_WRONG(
      WARNING,
      5,
      3,
      "resources.md#the-clock-is-wrong",
      "This machine's clock differs by more than 10 s from the clocks of most connected"
          + " validators, which are more than a third of the committee.",
      "Synchronize this machine's clock; 'timedatectl' shows its state."),
  BLOCK_FROM_FUTURE(
      WARNING,
      5,
      3,
      "resources.md#blocks-from-the-future",
      "A chain's newest block is dated more than 20 s in the future, so nobody can tell whether a balance is recent.",
      "Check this machine's clock. If it is right, the validators' clocks are or were fast: tell their operators."),
  SHARE_EXHAUSTED(
      WARNING,
      0,
      0,
      "peers.md#a-validator-exhausts-its-share",
      "Within the last minute, a validator has exhausted its share of this node's memory or connection slots.",
      "Tell that validator's operator: its node floods this one, or its link is too slow."),
  SENTRY_DOWN(
      WARNING,
      10,
      3,
      "peers.md#a-validator-or-a-sentry-is-not-reached",
      "A sentry of this node is not connected, or does not relay for it.",
      "Start the sentry, and check that its adn.p2p.guarded-peers has this node's key."),
  LINK_SLOW(
      WARNING,
      2,
      10,
      "peers.md#a-link-is-slow",
      "Pings on a link to a validator or a sentry often take more than a second, although the link is not busy.",
      "Check the load of both machines and the path between them. List the peer as NODE_KEY@host:port if you know a better path."),
  TOO_FEW_PEERS(
      WARNING,
      5,
      3,
      "peers.md#no-peers-or-the-wrong-ones",
      "The node needs a peer for its genesis or its blocks, and has none.",
      "Check adn.p2p.peers, and that firewalls allow the peer port. If the peers are full, add others."),
  NO_COMMITTEE_PEERS(
      WARNING,
      10,
      3,
      "peers.md#a-validator-or-a-sentry-is-not-reached",
      "This validator is connected to too few other validators to form a quorum with them.",
      "Check that the other validators are running, and that firewalls allow the peer port."),
  GENESIS_MISSING(
      WARNING,
      10,
      0,
      "node-behind.md#the-genesis-is-missing",
      "The node has peers, but too few of the pinned governors attest the same genesis.",
      "Check the generation in the pin file, and that the pinned governors have started their"
          + " nodes."),
  JOIN_INCOMPLETE(
      WARNING,
      10,
      0,
      "node-behind.md#a-new-node-cannot-join",
      "The node lacks a genesis, a history or a state that its peers must supply.",
      "Wait if a large download is under way. Otherwise add a peer that has it, and check the pin file."),
  ATTESTATIONS_MISSING(
      WARNING,
      30,
      0,
      "node-behind.md#a-new-node-cannot-join",
      "The chains make blocks, but this node has the genesis attestations of fewer than 67 % of their founding governors. Nobody can join, and no upgrade can be certified.",
      "Ask the governors that are named to start their nodes. A node attests the genesis by itself."),
  HISTORY_CONTESTED(
      WARNING,
      0,
      0,
      "nodes-disagree.md#a-node-is-shown-two-histories",
      "Old keys have signed a rival of an upgrade that the node knows only from its certificate. The node stays on its chains.",
      "Run 'adn genesis pin' against another node that you trust, and restart with that pin file."),
  INHERITANCE_AWAITED(
      WARNING,
      3,
      0,
      "blocked-upgrade.md#a-new-chain-waits-for-its-accounts",
      "A new chain has not started, because this node does not have the accounts that it inherits yet.",
      "Wait while the node fetches or copies the accounts. If that does not end, check its peers and"
          + " the old chains in 'adn status'."),
  NODE_BEHIND(
      WARNING,
      5,
      3,
      "node-behind.md",
      "The node lacks the newest blocks of a chain that is not stalled.",
      "Wait while the height in 'adn status' rises. If it does not, check this node's peers and"
          + " clock."),
  MARGIN_LOST(
      WARNING,
      5,
      3,
      "stalled-chain.md#one-more-failure-would-stall-it",
      "So many validators do not sign that one more failure would stall a chain. A committee of up to three has no margin to lose.",
      "Contact the operators of the validators that do not sign. Until they are back, restart no other validator."),
  ETCD_NEAR_QUOTA(
      WARNING,
      0,
      3,
      "cluster.md#etcd-is-near-its-quota",
      "etcd uses more than half of its quota. At the quota it takes no writes, and the validator signs nothing.",
      "Compact and defragment etcd, and check that its automatic compaction is on."),
  ETCD_MEMBER_LOST(
      WARNING,
      10,
      0,
      "cluster.md#a-member-is-lost",
      "A member of etcd is silent, slow or without a vote. The loss of another may stop the signing.",
      "Start or replace that member, and restart no other host until then."),
  ETCD_SLOW(
      WARNING,
      15,
      0,
      "cluster.md#etcd-is-slow",
      "The signer's calls to etcd keep taking more than 250 ms, which delays every vote.",
      "Check the disks of etcd's members, and the paths between them and the signers."),
  SIGNER_LOST(
      WARNING,
      10,
      3,
      "cluster.md#a-remote-signer-is-lost",
      "One of several remote signers is not connected to this machine, or cannot sign. Another still signs.",
      "Start or repair that signer. If it is gone for good, run 'adn signer leave' with its name."),
  REDUNDANCY_LOST(
      WARNING,
      10,
      3,
      "cluster.md#a-machine-is-not-ready",
      "Only one machine of this validator is known to be ready, so its loss may stop the signing.",
      "Run 'adn cluster status' on each machine, and start or repair those that are not ready. Restart a ready machine only while another is ready."),
  MACHINE_LOST(
      WARNING,
      10,
      3,
      "cluster.md#a-machine-is-not-ready",
      "A machine of this validator is not ready, or does not report. Two others are ready.",
      "Run 'adn cluster status', and start or repair that machine."),
  PREFLIGHT_FAILED(
      WARNING,
      0,
      0,
      "blocked-upgrade.md#it-is-blocked",
      "This machine could not carry out an open proposal.",
      "Remove the obstacle before you vote Yes; 'adn upgrade preflight' repeats the checks."),
  GENESIS_DIFFERS(
      WARNING,
      0,
      0,
      "open-proposal.md",
      "A Yes voter computed a genesis that differs from the one in an open proposal.",
      "Run 'adn proposal show ID --votes', and compare versions with the validators that differ."),
  APPROVAL_NEEDED(
      WARNING,
      0,
      0,
      "not-signing.md#an-approval-is-needed",
      "The signer has refused a recent request, because its operator has not approved it.",
      "If you made the request, approve it on the signer's host. If not, the node may be in other"
          + " hands."),
  VALIDATOR_REMOVED(
      WARNING,
      0,
      0,
      "open-proposal.md#your-validator-was-removed",
      "This node's key has left the committee, by the governors' vote or at its own request.",
      "Keep the node running until Delta has followed in 'adn validator list'. Then stop it, or run it without the key."),
  RULES_UNKNOWN(
      WARNING,
      0,
      0,
      "new-binary.md#if-your-node-lacks-the-version",
      "An open or scheduled change starts a version of the rules that this build lacks. The node will exit with code 11 if the change takes effect.",
      "Install a release of adn that has the version, and restart the node."),
  CHANGE_CONCERNS_VALIDATOR(
      WARNING,
      0,
      0,
      "keys.md#the-key-is-stolen",
      "An open or scheduled change would remove this validator, replace its key or change its role.",
      "Read it with 'adn proposal show ID'. If it is a request to leave that you did not send, the key is stolen."),
  CHANGE_VOTE_NEEDED(
      WARNING,
      0,
      0,
      "open-proposal.md#a-change-of-validators-or-parameters-is-proposed",
      "A validator change is open, and this governor has not voted on it.",
      "Read it with 'adn proposal show ID', then vote with 'adn proposal vote'."),
  VOTE_NEEDED(
      WARNING,
      0,
      0,
      "open-proposal.md",
      "A proposal is open and can still pass, and this validator has not voted on it.",
      "Read it with 'adn proposal show ID', then vote with 'adn proposal vote'."),
  LINKS_MISSING(
      INFO,
      15,
      3,
      "peers.md#a-validator-or-a-sentry-is-not-reached",
      "This validator reaches a quorum, but some members only through other validators, or not at all. A path through the sentries of either end counts as a link.",
      "Ask those operators whether their nodes run, and advertise an address that you can dial."),
  SLOTS_FULL(
      INFO,
      0,
      0,
      "peers.md#a-node-is-full",
      "Within the last minute, this node has had no connection slot for an untrusted peer. Validators, their sentries and configured peers are not affected.",
      "If the peers are yours or your users', raise adn.p2p.max-peers. If many come from one subnet, block it in the firewall."),
  CHANGE_PENDING(
      INFO,
      0,
      0,
      "open-proposal.md#a-change-of-validators-or-parameters-is-proposed",
      "A validator change is open or scheduled, and needs nothing from this node.",
      "Follow it with 'adn proposal show ID'."),
  UPGRADE_SCHEDULED(
      INFO,
      0,
      0,
      "open-proposal.md",
      "An upgrade is certain, and its activation height has not been reached.",
      "Keep this node running until the upgrade is complete."),
  STAYING_BEHIND(
      INFO,
      0,
      0,
      "blocked-upgrade.md#the-node-was-left-behind",
      "An upgrade has replaced this node's chains, and a No, an Abstain or adn.genesis.follow keeps the node on them.",
      "Nothing, if that is intended. To move to the new chains, run 'adn upgrade follow'."),
  PROPOSAL_OPEN(
      INFO,
      0,
      0,
      "open-proposal.md",
      "A proposal is open, and needs no vote from this node.",
      "Follow it with 'adn proposal show ID --votes'."),
  NODE_PAUSED(
      WARNING,
      0,
      0,
      "resources.md#the-journal-shows-a-pause-or-a-slow-disk",
      "The process did not run between two checks that were at least 2 s apart. It was frozen, collected garbage, or got no processor time.",
      "Check the machine's load and swap, and whether something stops or freezes the process."),
  NODE_SUSPENDED(
      WARNING,
      0,
      0,
      "resources.md#the-journal-shows-a-pause-or-a-slow-disk",
      "The kernel reports that the machine was suspended for at least half a second. Only Linux reports this.",
      "Switch off the machine's sleep modes."),
  CLOCK_JUMPED(
      WARNING,
      0,
      0,
      "resources.md#the-clock-is-wrong",
      "The wall clock moved by at least 2 s at once. It was set, or the machine was halted without its kernel's knowledge.",
      "Check the log of the time service, and whether a hypervisor has paused or moved the machine."),
  DISK_SLOW(
      WARNING,
      0,
      0,
      "resources.md#the-journal-shows-a-pause-or-a-slow-disk",
      "For at least 2 s in a row, a disk had calls that took 250 ms or more.",
      "Check the disk that it names, and what else uses that disk."),
  ACTOR_SLOW(
      INFO,
      0,
      0,
      "resources.md#the-journal-shows-a-pause-or-a-slow-disk",
      "An actor took at least 2 s for one message, while the disks responded.",
      "Check the machine's load."),
  QUORUM_UNHEARD(
      INFO,
      0,
      0,
      "peers.md#a-validator-or-a-sentry-is-not-reached",
      "Other validators have been silent for 2 s, and those that this validator still hears are no quorum.",
      "Check this machine's network, and that the other validators are running.");

  private static final Set<ConditionCode> JOURNAL_ONLY = EnumSet.range(NODE_PAUSED, QUORUM_UNHEARD);

  private static final Set<ConditionCode> JOURNALED_AT_ONCE =
      EnumSet.of(ETCD_AWAY, SIGNER_AWAY, SIGNER_REFUSES);

  private static final Set<ConditionCode> OF_SIGNER =
      EnumSet.of(
          ETCD_FORGED,
          ETCD_ROLLED_BACK,
          ETCD_AWAY,
          ETCD_NEAR_QUOTA,
          ETCD_MEMBER_LOST,
          ETCD_SLOW,
          EXPIRY_NEAR,
          SIGNER_REFUSES,
          SIGNER_LOST);

  private final Severity severity;
  private final int startSeconds;
  private final int endSeconds;
  private final String runbook;
  private final String meaning;
  private final String nextStep;

  ConditionCode(
      Severity severity,
      int startSeconds,
      int endSeconds,
      String runbook,
      String meaning,
      String nextStep) {
    this.severity = severity;
    this.startSeconds = startSeconds;
    this.endSeconds = endSeconds;
    this.runbook = runbook;
    this.meaning = meaning;
    this.nextStep = nextStep;
  }

  public Severity severity() {
    return severity;
  }

  /** Returns the condition with this label, if it is one that a signer reports. */
  public static Optional<ConditionCode> ofSigner(String label) {
    return Labeled.of(ConditionCode.class, label).filter(OF_SIGNER::contains);
  }

  /** Returns the codes that the status, the metrics and the alerts show. */
  public static List<ConditionCode> codesShownInStatus() {
    return Stream.of(values()).filter(ConditionCode::isShownInStatus).toList();
  }

  /**
   * Returns false for a condition that only the journal and the log record. Such a condition is
   * over when the node notices it, or needs no action by itself, but may explain a missed height.
   */
  public boolean isShownInStatus() {
    return !JOURNAL_ONLY.contains(this);
  }

  /**
   * Returns how long the cause must last before the journal and the log record it. That is {@link
   * #delayBeforeRaising}, unless the cause makes signing impossible from its first moment.
   */
  public Duration delayBeforeJournaling() {
    return JOURNALED_AT_ONCE.contains(this) ? Duration.ZERO : delayBeforeRaising();
  }

  /** Returns how long the cause must last without a break before the condition starts. */
  public Duration delayBeforeRaising() {
    return Duration.ofSeconds(startSeconds);
  }

  /** Returns how long the cause must be gone before the condition ends. */
  public Duration delayBeforeClearing() {
    return Duration.ofSeconds(endSeconds);
  }

  /**
   * Returns the path of the runbook, often with an anchor, such as {@code
   * docs/runbooks/resources.md#the-disk-is-full}.
   */
  public String runbookPath() {
    return "docs/runbooks/" + runbook;
  }

  /** Returns when the condition holds, in Markdown. */
  public String meaning() {
    return meaning;
  }

  /** Returns what the operator should do first. "ID" stands for the condition's subject. */
  public String nextStep() {
    return nextStep;
  }

  @Override
  public String toString() {
    return label();
  }
}
