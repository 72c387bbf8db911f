package org.alphadelta.chaos.nodes;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.api.json.EventApi.ConditionEventJson;
import org.alphadelta.api.json.EventApi.PeerEventJson;
import org.alphadelta.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.api.json.GenesisApi.GovernorsJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.api.json.NodeApi.ClusterJson;
import org.alphadelta.api.json.NodeApi.ConditionJson;
import org.alphadelta.api.json.NodeApi.ConditionsJson;
import org.alphadelta.api.json.NodeApi.EvidenceJson;
import org.alphadelta.api.json.NodeApi.MissingJson;
import org.alphadelta.api.json.NodeApi.PeerJson;
import org.alphadelta.api.json.NodeApi.PeersJson;
import org.alphadelta.api.json.NodeApi.ReadyJson;
import org.alphadelta.api.json.NodeApi.SeatJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.NodeApi.UpgradeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.api.json.ValidatorApi.NamesJson;
import org.alphadelta.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.chaos.check.NoFalseAlarm;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.client.EventReader;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Waiting;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.genesis.AttestationFile;
import org.alphadelta.store.genesis.CertificateStore;

/**
 * Asks a running node at the end of a life what an operator would ask, and compares the answers
 * with the blocks. The node must be honest, and on the newest chains, which must have a quorum.
 */
final class NodeAudit {
  /** A node judges a validator by the last 20 blocks. */
  private static final int PATIENCE_BLOCKS = 25;

  private static final Duration POLL = Duration.ofSeconds(2);

  /** The time in which a node sends its past events. */
  private static final long CATCH_UP_MILLIS = 10_000;

  /** The conditions that may outlast their cause, or that {@code true-conditions} judges. */
  private static final String LASTING =
      "evidence-found|block-from-future|share-exhausted|slots-full|approval-needed|validator-removed|limit-near|.*-low|change-.*|vote-needed|proposal-open|upgrade-scheduled";

  /** The conditions that another node causes by being away or by lying. */
  private static final String OF_ABSENT_NODES =
      "margin-lost|links-missing|link-slow|sentry-down|attestations-missing|history-contested";

  /** Protobuf's tag and length before the chain, with which each governance event begins. */
  private static final String FIRST_HASH_FIELD = "0a20";

  private static final Pattern SNAPSHOT = Pattern.compile("snapshot written: alpha (\\d+)");

  private final RunContext run;
  private final OperatorDriver driver;
  private final RunFacts facts;
  private final NodeHome node;
  private Optional<Scrape> scraped = Optional.empty();

  private NodeAudit(RunContext run, OperatorDriver driver, RunFacts facts, String node) {
    this.run = run;
    this.driver = driver;
    this.facts = facts;
    this.node = run.homes().node(node);
  }

  /** Records one inspection for each node and check. An answer may be out of date for a while. */
  static void ofAll(RunContext run, OperatorDriver driver, RunFacts facts) {
    List<NodeAudit> audits = new ArrayList<>();
    for (String node : driver.stage().running()) {
      if (driver.place(node) == driver.stage().pair()
          && run.loop().ask(() -> facts.hasNoExcuse(node))) {
        driver
            .machines(node)
            .forEach(one -> audits.add(new NodeAudit(run, driver, facts, one.name())));
      }
    }
    audits.forEach(audit -> flaw(audit::metrics)); // The first scrapes share one wait for blocks.
    audits.forEach(NodeAudit::perform);
  }

  private void perform() {
    inspect("status.true", this::status);
    if (driver.stage().isClustered(validator())) {
      inspect("cluster.true", this::cluster);
    }
    inspect("governance.true", this::governance);
    inspect("journal.complete", this::journal);
    inspect("metrics.true", this::metrics);
    inspect("changes.true", this::changes);
    inspect("genesis.kept", this::genesis);
    if (!run.scenario().deployment().pruned().isEmpty()
        && run.scenario().deployment().settings().isEmpty()
        && node.node().part() != Roster.Part.JOINER) {
      inspect("snapshots.written", this::snapshots);
    }
    inspect("events.true", this::events);
    inspect("accounts.proven", this::proofs);
  }

  private String validator() {
    return run.scenario().nodeOf(node.name());
  }

  /** Returns the holder according to the database, so that no machine chooses how it is judged. */
  private Optional<String> holder() {
    return driver.services().cluster(validator()).read().flatMap(Event.SeatRead::holder);
  }

  private boolean isStandby() {
    return driver.stage().isClustered(validator()) && !holder().equals(Optional.of(node.name()));
  }

  private void cluster() {
    ClusterJson shown = get("/v1/cluster", ClusterJson.class);
    expect("the holder", shown.seat().flatMap(SeatJson::holder), holder());
    expect(
        "the last takeover",
        shown.takeovers().stream().findFirst().map(one -> one.machine()),
        holder());
    expect(
        "the ready machines",
        shown.seat().stream()
            .flatMap(seat -> seat.members().stream())
            .map(one -> one.ready() ? one.name() : one.toString())
            .toList(),
        driver.machines(validator()).stream().map(NodeHome::name).toList());
    if (driver.isMember(validator())) {
      run.terminal().on(node.build()).type("cluster status --home %s", node.path()).orThrow();
    }
  }

  private void inspect(String name, Runnable check) {
    long interval =
        observed(ChainKind.ALPHA, alpha -> alpha.parameters(alpha.height()).blockIntervalMillis());
    Duration patience = NoFalseAlarm.PATIENCE.plusMillis(PATIENCE_BLOCKS * interval);
    Optional<String> flaw =
        Waiting.until(patience, POLL, () -> flaw(check).isEmpty()) ? Optional.empty() : flaw(check);
    driver.record(new Event.Inspected(node.name(), name, flaw.isEmpty(), flaw.orElse("")));
  }

  static Optional<String> flaw(Runnable check) {
    try {
      check.run();
      return Optional.empty();
    } catch (MissionFailed | OperatorError wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  static void expect(String subject, Object found, Object expected) {
    if (!found.equals(expected)) {
      throw new MissionFailed(subject + ": found " + found + ", expected " + expected);
    }
  }

  private <T> T get(String path, Class<T> type) {
    return Json.read(node.member().node().get(path), type);
  }

  private <T> T observed(ChainKind kind, Function<ObservedChain, T> fact) {
    return run.loop().ask(() -> fact.apply(facts.chain(ChainName.of(driver.stage().pair(), kind))));
  }

  private Committee committee(ChainKind kind) {
    return observed(kind, chain -> chain.committee(chain.height() + 1));
  }

  private Set<String> names(Stream<Address> validators) {
    return new TreeSet<>(validators.map(one -> run.homes().roster().nameOf(one.key())).toList());
  }

  private Set<String> working() {
    return new TreeSet<>(
        driver.stage().signing().stream().filter(run.homes().roster()::isHonest).toList());
  }

  private void status() {
    Stage stage = driver.stage();
    StatusJson status = get("/v1/node/status", StatusJson.class);
    boolean isWhole =
        run.scenario().byzantine().isEmpty()
            && stage.stopped().isEmpty()
            && working().containsAll(stage.committee().members());
    expect(
        "its conditions without a cause",
        status.conditions().stream()
            .filter(one -> !isKeptDetour(one))
            .map(ConditionJson::code)
            .filter(code -> !code.matches(LASTING) && (isWhole || !code.matches(OF_ABSENT_NODES)))
            .toList(),
        List.of());
    expect("its network", status.network(), stage.network());
    expect("whether its genesis is verified", status.genesis().verified(), true);
    expect("whether it is ready", get("/readyz", ReadyJson.class).ready(), true);
    expect(
        "the obstacle to its upgrade",
        status.upgrade().flatMap(UpgradeJson::blocked).orElse("none"),
        "none");
    expect("its phase", status.phase(), "running");
    expect("its number of peers", status.peers(), peers().size());
    expect(
        "its number of proofs", status.evidence(), get("/v1/evidence", EvidenceJson.class).count());
    for (ChainKind kind : ChainKind.values()) {
      expect("whether it runs " + kind, status.chain(kind).isPresent(), true);
      chain(status.chain(kind).orElseThrow());
      if (isWhole) {
        expect("the highest recent round of " + kind, observed(kind, NodeAudit::recentRound), 0);
      }
    }
    if (driver.isMember(validator()) && !isStandby()) {
      Set<String> linked = names(peers().stream().flatMap(peer -> peer.validator().stream()));
      linked.add(validator());
      expect("the working validators without a link", Sets.difference(working(), linked), Set.of());
    }
  }

  /** After an outage, a third party may relay sooner than a sentry, and a working tunnel stays. */
  private boolean isKeptDetour(ConditionJson condition) {
    return condition.code().equals("links-missing")
        && !condition.sentence().contains("does not reach")
        && !run.scenario().deployment().sentries().isEmpty()
        && !run.scenario().faults().isEmpty();
  }

  /** Returns the highest round among the last blocks, of which each validator has proposed one. */
  private static int recentRound(ObservedChain chain) {
    return LongStream.range(0, Math.min(chain.height(), chain.committee(chain.height() + 1).size()))
        .mapToObj(back -> chain.block(chain.height() - back).flatMap(CommittedBlock::certificate))
        .flatMap(Optional::stream)
        .mapToInt(CommitCertificate::round)
        .max()
        .orElse(0);
  }

  private List<PeerJson> peers() {
    return get("/v1/node/peers", PeersJson.class).peers();
  }

  private void chain(ChainStatusJson chain) {
    String of = " on " + chain.chain();
    Committee committee = committee(chain.chain());
    Optional<Role> role =
        committee.role(run.homes().roster().find(node.name()).orElseThrow().keyIn(committee));
    expect("its role" + of, chain.role(), role.map(Role::label).orElse("observer"));
    expect("the number of validators" + of, chain.committeeSize(), committee.size());
    expect("a stall or an end" + of, chain.concluded() || chain.liveness().stalled(), false);
    expect(
        "its activity" + of,
        chain.activity(),
        role.isPresent() && !isStandby() ? "validating" : "following");
    expect("its newest block" + of, chain.headHash(), block(chain.chain(), chain.height()).hash());
    if (role.isPresent() && !isStandby()) {
      expect(
          "the watched validators" + of,
          chain.liveness().online() + chain.liveness().missing().size(),
          committee.size());
      expect("whether it has signed" + of, chain.signedHeight() > 0, true);
      Stream<Address> blamed =
          Stream.concat(
              chain.liveness().notSigning().stream(),
              chain.liveness().missing().stream().map(MissingJson::validator));
      expect(
          "the working validators that it blames" + of,
          Sets.intersection(names(blamed), working()),
          Set.of());
    }
  }

  private Block block(ChainKind kind, long height) {
    Supplier<Optional<CommittedBlock>> known = () -> observed(kind, chain -> chain.block(height));
    Waiting.until(POLL, () -> known.get().isPresent());
    return known
        .get()
        .orElseThrow(() -> new MissionFailed(kind + " has no block " + height))
        .block();
  }

  private void snapshots() {
    long written =
        SNAPSHOT
            .matcher(run.logged(node.name()))
            .results()
            .mapToLong(line -> Long.parseLong(line.group(1)))
            .reduce(0, (earlier, later) -> later);
    expect(
        "whether its last snapshot, at Alpha height " + written + ", is recent",
        written + 2 * Homes.SNAPSHOT_HEIGHTS >= observed(ChainKind.ALPHA, ObservedChain::height),
        true);
  }

  /** The counters must have grown by the blocks between two scrapes. */
  private void metrics() {
    Scrape now = Scrape.of(node.member());
    Scrape before = scraped.orElse(now);
    scraped = Optional.of(before);
    for (ChainKind kind : ChainKind.values()) {
      expect("whether adn_height rises", height(now, kind) > height(before, kind), true);
    }
    scraped = Optional.of(now);
    for (ChainKind kind : ChainKind.values()) {
      metrics(kind, before, now);
    }
    expect(
        "adn_governors",
        now.sum("adn_governors"),
        (long) committee(ChainKind.ALPHA).keys(Role.GOVERNOR).size());
    expect(
        "adn_validator_changes_effective",
        now.sum("adn_validator_changes_effective"),
        (long) block(ChainKind.ALPHA, height(now, ChainKind.ALPHA)).header().epoch());
    expect(
        "whether it times its writes of blocks",
        now.sum("adn_fsync_duration_seconds_count", "blocks") > 0,
        true);
  }

  private void metrics(ChainKind kind, Scrape before, Scrape now) {
    String of = " of " + kind;
    ToLongFunction<String> growth =
        name -> now.sum(name, kind.label()) - before.sum(name, kind.label());
    BiConsumer<String, Long> grows =
        (name, by) -> expect("the growth of " + name + of, growth.applyAsLong(name), by);
    List<Block> blocks =
        LongStream.rangeClosed(height(before, kind), height(now, kind))
            .mapToObj(at -> block(kind, at))
            .toList();
    long millis = blocks.getLast().header().timeMillis() - blocks.getFirst().header().timeMillis();
    grows.accept(
        "adn_transactions_executed_total",
        blocks.stream().skip(1).mapToLong(one -> one.transactions().size()).sum());
    expect(
        "whether it counts the rounds" + of,
        growth.applyAsLong("adn_block_rounds_count") > 0,
        true);
    if (driver.isMember(validator()) && !isStandby()) {
      grows.accept("adn_block_interval_seconds_sum", millis);
      for (String name : List.of("adn_signatures_made_total", "adn_round_duration_seconds_count")) {
        expect("whether " + name + of + " grows", growth.applyAsLong(name) > 0, true);
      }
      if (working().containsAll(driver.stage().committee().members())) {
        grows.accept("adn_signatures_missed_total", 0L);
        expect("adn_sync_lag_blocks" + of, now.sum("adn_sync_lag_blocks", kind.label()), 0L);
      }
    }
    // After a wrong clock or a lie, timestamps may say nothing about the pace.
    if (run.scenario().byzantine().isEmpty() && run.scenario().hasTrueClocks()) {
      long empty = blocks.stream().skip(1).filter(one -> one.transactions().isEmpty()).count();
      long interval = driver.inForce().blockIntervalMillis();
      expect(
          "whether empty blocks" + of + " come early",
          (empty - (kind == ChainKind.DELTA ? 1 : 0)) * interval * 3 / 4 > millis,
          false);
    }
  }

  private long height(Scrape scrape, ChainKind kind) {
    return scrape.sum("adn_height", observed(kind, chain -> chain.id().genesis()).brief());
  }

  private void governance() {
    ValidatorsJson listed = get("/v1/validators", ValidatorsJson.class);
    for (ChainKind kind : ChainKind.values()) {
      expect(
          "the validators of " + kind,
          (kind == ChainKind.ALPHA ? listed.alpha() : listed.delta())
              .stream()
                  .flatMap(chain -> chain.validators().stream())
                  .map(one -> one.key() + " " + one.role())
                  .sorted()
                  .toList(),
          committee(kind).members().stream()
              .map(one -> one.key() + " " + one.role())
              .sorted()
              .toList());
    }
    List<Transaction> included = observed(ChainKind.ALPHA, NodeAudit::transactions);
    ProposalsJson proposals = get("/v1/proposals", ProposalsJson.class);
    ChangeListJson changes = get("/v1/validators/changes", ChangeListJson.class);
    if (proposals.nextSkip().isEmpty() && changes.nextSkip().isEmpty()) {
      expect(
          "the number of proposals",
          proposals.proposals().size(),
          count(included, Payload.SubmitProposal.class));
      expect(
          "the number of changes",
          changes.changes().size(),
          count(included, Payload.ProposeChange.class));
    }
    for (ChangeJson change : changes.changes()) {
      expect(
          "the voters on change " + change.changeId().brief(),
          new TreeSet<>(
              get("/v1/validators/changes/" + change.changeId().hex(), ChangeDetailJson.class)
                  .change()
                  .votes()
                  .stream()
                  .map(vote -> vote.voter().key())
                  .toList()),
          new TreeSet<>(
              included.stream()
                  .filter(
                      one ->
                          one.payload() instanceof Payload.VoteOnChange vote
                              && vote.change().equals(change.changeId()))
                  .map(Transaction::sender)
                  .toList()));
    }
  }

  /** The changes that the node lists as effective are those of the headers, on both chains. */
  private void changes() {
    ChangeListJson effective = get("/v1/validators/changes?status=effective", ChangeListJson.class);
    if (effective.nextSkip().isPresent()) {
      return;
    }
    List<ChangeDetailJson> all =
        effective.changes().stream()
            .map(
                one ->
                    get("/v1/validators/changes/" + one.changeId().hex(), ChangeDetailJson.class))
            .toList();
    for (ChainKind kind : ChainKind.values()) {
      expect(
          "the heights of the changes of " + kind,
          all.stream()
              .map(
                  one ->
                      kind == ChainKind.ALPHA
                          ? one.change().effectiveHeight()
                          : one.deltaEffectiveHeight())
              .flatMap(Optional::stream)
              .sorted()
              .toList(),
          observed(
              kind,
              chain ->
                  LongStream.rangeClosed(2, chain.height() + 1)
                      .filter(at -> !chain.committee(at).equals(chain.committee(at - 1)))
                      .boxed()
                      .toList()));
    }
    ValidatorNames known = get("/v1/validators/names", NamesJson.class).toNames();
    for (var member :
        get("/v1/validators", ValidatorsJson.class).alpha().stream()
            .flatMap(one -> one.validators().stream())
            .toList()) {
      expect(
          "the first height of " + member.address(),
          OptionalLong.of(member.since()),
          observed(
              ChainKind.ALPHA,
              chain ->
                  LongStream.rangeClosed(1, chain.height() + 1)
                      .filter(at -> chain.committee(at).contains(member.key()))
                      .findFirst()));
      member
          .name()
          .ifPresent(
              name ->
                  expect(
                      "the name of " + member.address(),
                      Optional.ofNullable(known.names().get(member.key())),
                      Optional.of(name)));
    }
  }

  /** A joiner could get its proofs from this node, also after the node has started again alone. */
  private void genesis() {
    GenesisPairId pair = run.homes().pair(driver.stage().pair());
    Committee founders = observed(ChainKind.ALPHA, ObservedChain::founders);
    GenesisCertificateJson served =
        get("/network/genesis/certificate", GenesisCertificateJson.class);
    Set<String> attested = names(served.attestations().stream().map(one -> one.governor()));
    expect(
        "the working founders whose attestations it lacks",
        founders.keys(Role.GOVERNOR).stream()
            .filter(committee(ChainKind.ALPHA)::contains)
            .map(run.homes().roster()::nameOf)
            .filter(
                name ->
                    working().contains(name)
                        && !attested.contains(name)
                        && attested.size() < GovernanceAudit.needed(founders))
            .toList(),
        List.of());
    expect(
        "the attestations on its disk",
        new AttestationFile(new FileDisk(), node.layout(), pair).read().size(),
        served.attestations().size());
    GovernorsJson governors = get("/network/governors", GovernorsJson.class);
    expect(
        "the attestations that a joiner needs",
        governors.needed(),
        GovernanceAudit.needed(founders));
    expect(
        "the governors that have attested",
        names(
            governors.governors().stream().filter(one -> one.attested()).map(one -> one.address())),
        attested);
    Set<Hash> proven =
        new TreeSet<>(served.upgrades().stream().map(one -> one.proposalId()).toList());
    expect(
        "the certificates that are not on its disk",
        Sets.difference(
            proven,
            Set.copyOf(
                new CertificateStore(
                        new FileDisk(), isStandby() ? node.layout().follower() : node.layout())
                    .all().stream().map(UpgradeCertificate::proposal).toList())),
        Set.of());
    expect(
        "whether it lacks a certificate after a swap",
        proven.isEmpty() && node.member().has("succession", "activated"),
        false);
  }

  private static List<Transaction> transactions(ObservedChain chain) {
    return LongStream.rangeClosed(1, chain.height())
        .mapToObj(chain::block)
        .flatMap(Optional::stream)
        .flatMap(block -> block.block().transactions().stream())
        .map(SignedTransaction::transaction)
        .toList();
  }

  private static int count(List<Transaction> all, Class<? extends Payload> kind) {
    return (int) all.stream().map(Transaction::payload).filter(kind::isInstance).count();
  }

  /** Each proposal and change of the newest Alpha has one event, and so has each new committee. */
  private void journal() {
    List<Transaction> included = observed(ChainKind.ALPHA, NodeAudit::transactions);
    int changes =
        observed(
            ChainKind.ALPHA,
            chain ->
                chain.block(chain.height()).map(last -> last.block().header().epoch()).orElse(0));
    expectEvents("governor", "proposal-recorded", count(included, Payload.SubmitProposal.class));
    expectEvents("validators", "change-proposed", count(included, Payload.ProposeChange.class));
    expectEvents("governor", "readiness-recorded", count(included, Payload.AttestReadiness.class));
    List<ProposalJson> proposals = get("/v1/proposals", ProposalsJson.class).proposals();
    List<ProposalJson> closed =
        proposals.stream().filter(one -> one.status() != ProposalStatus.OPEN).toList();
    expectEvents("governor", "status-recorded", closed.size());
    // This event names a block, which a node lacks if it has started from a later snapshot.
    long start = startHeight();
    long witnessed = closed.stream().filter(one -> one.createdAtHeight() >= start).count();
    long found = countEvents("ratifier", "proposal-closed");
    expect(
        "the number of events proposal-closed",
        found,
        Math.clamp(found, witnessed, (long) closed.size()));
    ChangeListJson listed = get("/v1/validators/changes", ChangeListJson.class);
    if (listed.nextSkip().isEmpty()) {
      List<ChangeJson> all = listed.changes();
      expectEvents(
          "validators", "ballot-counted", all.stream().mapToLong(one -> one.votes().size()).sum());
      expectEvents(
          "validators",
          "sync-confirmed",
          all.stream().filter(one -> one.confirmedAtHeight().isPresent()).count());
      expectEvents(
          "validators",
          "change-closed",
          all.stream().filter(one -> !one.status().isPending()).count() - changes);
    }
    for (String step : List.of("change-scheduled", "change-effective", "delta-followed")) {
      expectEvents("validators", step, changes);
    }
  }

  /** Returns the Alpha height of the latest snapshot from which the node has started, or 0. */
  private long startHeight() {
    String chain = observed(ChainKind.ALPHA, alpha -> alpha.id().genesis().brief());
    return Pattern.compile(chain + ".* from a snapshot of alpha (\\d+)")
        .matcher(
            driver.machines(validator()).stream()
                .map(one -> run.logged(one.name()))
                .collect(Collectors.joining()))
        .results()
        .mapToLong(line -> Long.parseLong(line.group(1)))
        .max()
        .orElse(0);
  }

  private void expectEvents(String stream, String kind, long expected) {
    expect("the number of events " + kind, countEvents(stream, kind), expected);
  }

  private long countEvents(String stream, String kind) {
    String chain = observed(ChainKind.ALPHA, alpha -> alpha.id().genesis().hex());
    return node.member()
        .events(stream)
        .filter(event -> EventCodecs.kind(event.manifest()).equals(kind))
        .flatMap(event -> JournalFacts.decode(event).stream())
        .filter(event -> event.canonical().hex().startsWith(FIRST_HASH_FIELD + chain))
        .count();
  }

  /**
   * The changes of peers and conditions, from the node's start on, lead to its present state.
   * Blocks keep the stream from waiting.
   */
  private void events() {
    Set<String> present = new TreeSet<>();
    peers().forEach(peer -> present.add(peer.nodeKey().brief()));
    get("/v1/node/conditions", ConditionsJson.class)
        .conditions()
        .forEach(one -> present.add(name(one)));
    Set<String> told = new TreeSet<>();
    long end = run.loop().nowMillis() + CATCH_UP_MILLIS;
    try (EventReader events =
        node.member().node().events("/v1/events?topics=peer,condition,head", "0")) {
      while (!told.equals(present) && run.loop().nowMillis() < end) {
        EventReader.Message message = events.next();
        if (message.type().equals("gap")) {
          return; // The node has pruned its blocks, or has had too many changes.
        } else if (message.type().equals("peer")) {
          PeerEventJson event = Json.read(message.data(), PeerEventJson.class);
          update(told, event.nodeKey().brief(), event.kind().equals("connected"));
        } else if (message.type().equals("condition")) {
          ConditionEventJson event = Json.read(message.data(), ConditionEventJson.class);
          update(told, name(event.condition()), !event.kind().equals("ended"));
        }
      }
    } catch (IOException e) {
      throw new MissionFailed("its event stream has ended: " + e.getMessage());
    }
    expect("its peers and conditions according to its events", told, present);
  }

  private static String name(ConditionJson condition) {
    return condition.code() + " " + condition.subject();
  }

  private static void update(Set<String> set, String item, boolean isPresent) {
    if (isPresent) {
      set.add(item);
    } else {
      set.remove(item);
    }
  }

  /** A wallet with the node's pin file verifies an account through this node. */
  private void proofs() {
    Stage stage = driver.stage();
    Path pins =
        stage.network() == NetworkId.MAINNET
            ? run.homes().pins(stage.pair())
            : node.layout().pins();
    run.terminal()
        .type(
            "account show %s --node %s --pins %s",
            new Address(stage.network(), node.node().key()), node.rest(), pins)
        .orThrow();
  }
}
