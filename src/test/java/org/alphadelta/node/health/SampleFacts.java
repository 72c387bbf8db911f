package org.alphadelta.node.health;

import static java.util.stream.Collectors.joining;
import static org.alphadelta.Records.with;
import static org.alphadelta.protocol.governance.Actors.v;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.health.HealthSnapshot.Usage;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.disk.Underway;

/** The facts of validator 1 of four: healthy, or with the cause of one condition. */
public final class SampleFacts {
  private static final HealthSnapshot.Joining JOINED =
      new HealthSnapshot.Joining(Optional.empty(), Optional.empty(), Optional.empty(), List.of());
  static final long NOW = 1_000_000;
  static final HealthSnapshot.SeenVotes QUIET = new HealthSnapshot.SeenVotes(0, 5_000);

  static final HealthSnapshot.Chain ALPHA =
      new HealthSnapshot.Chain(
          "alpha g0",
          100,
          0,
          Actors.committee(4, 0),
          new Liveness(400, false, 4, List.of(), List.of(), List.of()),
          Freshness.of(Freshness.State.CURRENT),
          Optional.of(
              new HealthSnapshot.Signing(100, 0, 0, 0, Optional.empty(), Optional.empty(), QUIET)),
          0,
          new HealthSnapshot.CatchUp(0, Optional.empty(), Optional.empty()),
          BlockSync.Gap.NONE);

  public static final HealthSnapshot HEALTHY =
      new HealthSnapshot(
          NOW,
          NetworkId.TESTNET,
          Optional.of(v(1)),
          Optional.empty(),
          JOINED,
          List.of(ALPHA),
          new HealthSnapshot.Peers(
              3,
              Set.of(v(2), v(3), v(4)),
              3,
              List.of(),
              Set.of(),
              List.of(),
              HealthSnapshot.Sentries.FINE,
              List.of(),
              0,
              Optional.empty(),
              Optional.empty()),
          new HealthSnapshot.Upgrades(
              100,
              OptionalLong.of(2_000),
              List.of(),
              Optional.empty(),
              false,
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          new HealthSnapshot.Machine(
              List.of(new HealthSnapshot.Volume("/data", 1_050, 1_000)),
              new Usage(80, 100),
              new Usage(80, 100),
              Optional.of(signerWith(true, List.of(), Optional.empty())),
              Optional.empty(),
              false,
              List.of(),
              List.of()),
          Optional.empty());

  static final HealthSnapshot.Proposal UNVOTED =
      new HealthSnapshot.Proposal(
          Hash.of(new byte[Hash.LENGTH]), 150, 200, true, false, true, List.of(), false);

  static final List<HealthSnapshot.SlowLink> SLOW_LINKS =
      List.of(
          new HealthSnapshot.SlowLink(v(7), List.of(v(3)), Optional.of(v(8)), false),
          new HealthSnapshot.SlowLink(v(8), List.of(), Optional.empty(), true));

  static final HealthSnapshot.Peers NO_PEERS =
      new HealthSnapshot.Peers(
          0,
          Set.of(),
          3,
          List.of(),
          Set.of(),
          List.of(),
          HealthSnapshot.Sentries.FINE,
          List.of(),
          0,
          Optional.empty(),
          Optional.empty());

  static final AwaitedAccounts AWAITED =
      new AwaitedAccounts(
          new ChainId(NetworkId.TESTNET, 1, ChainKind.DELTA, UNVOTED.id()),
          AwaitedAccounts.Stage.SOURCE,
          Optional.of(200L),
          Optional.of(70L));

  private SampleFacts() {}

  static ValidatorChange rotation(int from, int to) {
    return new ValidatorChange.Rotate(
        v(from), Application.sign(AWAITED.chain(), Actors.pair(to), Optional.of(v(from))));
  }

  /** Returns the facts of validator 1 on a chain of four governors that has one change. */
  static HealthSnapshot changing(
      ValidatorChange change, ChangeStatus status, List<PublicKey> missing) {
    long closed = status == ChangeStatus.OPEN ? 0 : 90;
    ChangeProposal proposal =
        new ChangeProposal(
            UNVOTED.id(), change, v(2), 80, 150, List.of(), List.of(), 0, status, closed);
    Committee four = Actors.committee(4, 0);
    Committee committee = status == ChangeStatus.EFFECTIVE ? change.applyTo(four) : four;
    return with(
        HEALTHY,
        "changes",
        Optional.of(
            new HealthSnapshot.Changes(
                99, GovernanceState.EMPTY.with(proposal), committee, List.of(v(1)), missing, 0)));
  }

  static HealthSnapshot hung(HealthSnapshot facts, Hang.Level level) {
    return with(
        facts,
        "machine",
        with(
            facts.machine(),
            "hang",
            Optional.of(new Hang(Underway.Kind.DISK, "the disk of chains/", 5, level))));
  }

  static HealthSnapshot signer(HealthSnapshot.Signer signer) {
    return with(HEALTHY, "machine", with(HEALTHY.machine(), "signer", Optional.of(signer)));
  }

  /** Returns facts that cause this condition. Only a proposal's conditions come with another. */
  public static HealthSnapshot causing(ConditionCode code) {
    return switch (code) {
      case REDUNDANCY_LOST ->
          with(
              HEALTHY,
              "cluster",
              Optional.of(
                  ClusterHealth.of(
                      "m1",
                      Map.of(
                          "m1",
                          MachineReport.of(HEALTHY, Optional.empty()),
                          "m2",
                          MachineReport.UNKNOWN),
                      Optional.empty())));
      case MACHINE_LOST -> inCluster(HEALTHY, "ready", "ready", "unknown");
      case NODE_STUCK -> hung(HEALTHY, Hang.Level.STUCK);
      case KEY_STOLEN -> changing(rotation(1, 6), ChangeStatus.OPEN, List.of());
      case NEW_QUORUM_MISSING ->
          changing(
              new ValidatorChange.Remove(v(4), Optional.empty()),
              ChangeStatus.SCHEDULED,
              List.of(v(3)));
      case VALIDATOR_REMOVED ->
          changing(
              new ValidatorChange.Remove(v(1), Optional.empty()),
              ChangeStatus.EFFECTIVE,
              List.of());
      case CHANGE_CONCERNS_VALIDATOR ->
          changing(
              new ValidatorChange.Remove(v(1), Optional.empty()), ChangeStatus.OPEN, List.of());
      case CHANGE_VOTE_NEEDED ->
          changing(
              new ValidatorChange.Remove(v(4), Optional.empty()), ChangeStatus.OPEN, List.of());
      case RULES_UNKNOWN ->
          changing(Pairs.toUnknownRules(TestChains.PARAMETERS), ChangeStatus.SCHEDULED, List.of());
      case CHANGE_PENDING -> changing(rotation(2, 6), ChangeStatus.OPEN, List.of());
      case SIGNER_AWAY -> signer(signerWith(false, List.of(), Optional.empty()));
      case ETCD_FORGED,
          ETCD_ROLLED_BACK,
          ETCD_AWAY,
          ETCD_NEAR_QUOTA,
          ETCD_MEMBER_LOST,
          ETCD_SLOW,
          SIGNER_LOST ->
          signer(
              new HealthSnapshot.Signer(
                  true,
                  List.of(),
                  Optional.empty(),
                  List.of(Rejection.of(code.label(), "etcd has trouble. Act.")),
                  List.of()));
      case SIGNER_REFUSES ->
          signer(
              signerWith(
                  true,
                  List.of(),
                  Optional.of(
                      Rejection.of("signer-no-state", "The signer has no signing state."))));
      case APPROVAL_NEEDED ->
          signer(signerWith(true, List.of("a transfer needs approval"), Optional.empty()));
      case OTHER_NETWORK ->
          with(
              joiner(List.of()),
              "peers",
              with(NO_PEERS, "foreign", List.of(new ForeignChain("devnet", false))));
      case OTHER_GOVERNORS -> joiner(List.of(v(8), v(9)));
      case SWAP_BLOCKED -> upgrades("blocked", Optional.of(Rejection.of("disk-failed", "chains")));
      case UPGRADE_STALLED -> upgrades("pending", Optional.of(HealthSnapshot.Pending.CERTIFICATE));
      case NOT_SIGNING ->
          chain(
              "signing",
              Optional.of(
                  new HealthSnapshot.Signing(
                      100, 0, 0, 0, Optional.of(Actors.v(1)), Optional.empty(), QUIET)));
      case NO_RECENT_VOTE ->
          chain(
              "signing",
              Optional.of(
                  new HealthSnapshot.Signing(
                      80, 0, 0, 0, Optional.empty(), Optional.empty(), QUIET)));
      case CHAIN_BARRED -> withSigningDisabled(HEALTHY, DisabledReason.STOPPED);
      case BLOCKS_PRUNED ->
          with(
              HEALTHY,
              "chains",
              List.of(
                  with(
                      stalled(List.of(), List.of()).chains().getFirst(),
                      "gap",
                      new BlockSync.Gap(3, 3))));
      case CHAIN_STALLED -> stalled(List.of(v(3), v(4)), List.of());
      case EVIDENCE_FOUND -> with(HEALTHY, "offenders", List.of(v(2)));
      case MARGIN_LOST -> notSigning(4, v(4));
      case LEFT_BEHIND -> missed(true);
      case STAYING_BEHIND -> missed(false);
      case DISK_LOW -> disk(999);
      case HEAP_LOW -> machine("heap", new Usage(91, 100));
      case FILE_DESCRIPTORS_LOW -> machine("descriptors", new Usage(91, 100));
      case CLOCK_WRONG -> chain("clockAheadMillis", -10_001L);
      case SNAPSHOT_FAILED -> failing(UpkeepTask.SNAPSHOT);
      case TASK_FAILED -> failing(UpkeepTask.PRUNING);
      case EXPIRY_NEAR ->
          machine(
              "expiries", List.of(new Expiry("token alice", Instant.ofEpochMilli(NOW + 1_000))));
      case LIMIT_NEAR ->
          with(
              HEALTHY,
              "changes",
              Optional.of(
                  new HealthSnapshot.Changes(
                      99,
                      GovernanceState.EMPTY,
                      Actors.committee(4, 0),
                      List.of(v(1)),
                      List.of(),
                      48)));
      case SHARE_EXHAUSTED ->
          with(HEALTHY, "peers", with(HEALTHY.peers(), "exhausted", List.of(v(4))));
      case SLOTS_FULL ->
          with(
              HEALTHY,
              "peers",
              with(HEALTHY.peers(), "full", Optional.of(new HealthSnapshot.Slots(3, 61, 32))));
      case SENTRY_DOWN ->
          with(
              HEALTHY,
              "peers",
              with(
                  HEALTHY.peers(),
                  "sentries",
                  new HealthSnapshot.Sentries(List.of(v(8)), List.of(v(9)))));
      case LINK_SLOW -> with(HEALTHY, "peers", with(HEALTHY.peers(), "slow", SLOW_LINKS));
      case LINKS_MISSING ->
          with(
              HEALTHY,
              "peers",
              with(
                  with(HEALTHY.peers(), "validators", Set.of(v(2), v(3))),
                  "detoured",
                  Set.of(v(3))));
      case TOO_FEW_PEERS -> with(with(HEALTHY, "self", Optional.empty()), "peers", NO_PEERS);
      case NO_COMMITTEE_PEERS ->
          with(HEALTHY, "peers", with(HEALTHY.peers(), "validators", Set.of(v(2), v(9))));
      case JOIN_INCOMPLETE -> joining("missing", "a peer's offer of a snapshot");
      case HISTORIES_DIFFER -> joining("dispute", dispute());
      case HISTORY_CONTESTED -> joining("contested", dispute());
      case ATTESTATIONS_MISSING ->
          upgrades(
              "unattested", Optional.of(new HealthSnapshot.Unattested(1, List.of(v(3), v(4)))));
      case GENESIS_MISSING -> joiner(List.of());
      case INHERITANCE_AWAITED -> with(HEALTHY, "awaited", Optional.of(AWAITED));
      case BLOCK_FROM_FUTURE -> chain("freshness", new Freshness(Freshness.State.CURRENT, -20_001));
      case NODE_BEHIND -> chain("freshness", new Freshness(Freshness.State.OLD, 60_000));
      case PREFLIGHT_FAILED -> upgrades("obstacles", List.of("disk-failed"));
      case GENESIS_DIFFERS -> proposal("divergent", List.of(v(2)));
      case VOTE_NEEDED -> upgrades("open", List.of(UNVOTED));
      case UPGRADE_SCHEDULED -> upgrades("activation", Optional.of(101L));
      case PROPOSAL_OPEN -> proposal("awaitsVote", false);
      case QUORUM_UNHEARD ->
          with(
              HEALTHY,
              "peers",
              with(
                  HEALTHY.peers(),
                  "silence",
                  Optional.of(new MemberHeights.Silence(List.of(v(3), v(4)), 3, 2_000))));
      case NODE_PAUSED, NODE_SUSPENDED, CLOCK_JUMPED, DISK_SLOW, ACTOR_SLOW ->
          throw new IllegalArgumentException("only the watchdog observes " + code);
    };
  }

  /** Makes these the facts of m1, in a cluster whose machines report these states. */
  static HealthSnapshot inCluster(HealthSnapshot facts, String... states) {
    Map<String, MachineReport> reports = new TreeMap<>();
    for (String state : states) {
      reports.put("m" + (reports.size() + 1), new MachineReport(state, Optional.empty(), 100));
    }
    return with(facts, "cluster", Optional.of(ClusterHealth.of("m1", reports, Optional.empty())));
  }

  static HealthSnapshot failing(UpkeepTask task) {
    return machine("failures", List.of(new Upkeep.Failure(task, PublicText.of("a full disk"))));
  }

  static HealthSnapshot stalled(List<PublicKey> missing, List<PublicKey> notVoting) {
    List<Liveness.Missing> silent =
        missing.stream().map(key -> new Liveness.Missing(key, Optional.of(7_000L))).toList();
    return chain("liveness", new Liveness(9_000, true, 4, silent, notVoting, List.of()));
  }

  static HealthSnapshot notSigning(int members, PublicKey... absent) {
    Liveness now = new Liveness(400, false, members, List.of(), List.of(), List.of(absent));
    Committee committee = Actors.committee(members, 0);
    HealthSnapshot linked =
        with(HEALTHY, "peers", with(HEALTHY.peers(), "validators", Set.copyOf(committee.keys())));
    return with(
        linked, "chains", List.of(with(with(ALPHA, "committee", committee), "liveness", now)));
  }

  public static HealthSnapshot disk(long freeMib) {
    return machine("volumes", List.of(new HealthSnapshot.Volume("/data", freeMib, 1_000)));
  }

  static HealthSnapshot chain(String component, Object value) {
    return with(HEALTHY, "chains", List.of(with(ALPHA, component, value)));
  }

  static HealthSnapshot machine(String component, Object value) {
    return with(HEALTHY, "machine", with(HEALTHY.machine(), component, value));
  }

  static HealthSnapshot proposal(String component, Object value) {
    return upgrades("open", List.of(with(UNVOTED, component, value)));
  }

  static HealthSnapshot upgrades(String component, Object value) {
    return with(HEALTHY, "upgrades", with(HEALTHY.upgrades(), component, value));
  }

  private static Dispute dispute() {
    BlockId block = new BlockId(40, UNVOTED.id());
    return new Dispute(
        new History(AWAITED.chain(), List.of(block), Optional.empty()),
        new History(AWAITED.chain(), List.of(), Optional.of(block)));
  }

  private static HealthSnapshot joining(String component, Object value) {
    return with(HEALTHY, "joining", with(JOINED, component, Optional.of(value)));
  }

  private static HealthSnapshot joiner(List<PublicKey> unpinned) {
    Pins pins = new Pins(NetworkId.TESTNET, 0, new TreeSet<>(List.of(v(1), v(2), v(3))));
    HealthSnapshot.Search search = new HealthSnapshot.Search(pins, 0, "0 of 3 needed", unpinned);
    return with(with(HEALTHY, "chains", List.of()), "search", Optional.of(search));
  }

  static HealthSnapshot withSigningDisabled(HealthSnapshot facts, DisabledReason disabled) {
    var own =
        new HealthSnapshot.Signing(0, 0, 0, 0, Optional.empty(), Optional.of(disabled), QUIET);
    return with(
        facts, "chains", List.of(with(facts.chains().getFirst(), "signing", Optional.of(own))));
  }

  private static HealthSnapshot missed(boolean follows) {
    ProposalTerms terms = new Samples(1).of(ProposalTerms.class);
    return upgrades(
        "missed",
        Optional.of(
            new HealthSnapshot.MissedUpgrade(terms, true, false, false, follows, true, false)));
  }

  private static HealthSnapshot.Signer signerWith(
      boolean connected, List<String> requests, Optional<Rejection> refusal) {
    return new HealthSnapshot.Signer(connected, requests, refusal, List.of(), List.of());
  }
}
