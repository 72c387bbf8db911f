package org.alphadelta.chaos.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.ChangeOutlook;
import org.alphadelta.governance.ChangeRules;
import org.alphadelta.governance.ChangeStatus;
import org.alphadelta.governance.GovernanceRejections;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Transaction;

/**
 * The operations that go through the chain: changes of the committee and its parameters
 * (docs/tasks/change-validators.md) and upgrades (docs/tasks/upgrade-a-network.md). Each reads its
 * outcome from the chain, and throws {@link NotDone} unless that is a success.
 */
final class GovernanceOperations {

  /** The Alpha blocks that may pass between the draft of a proposal and its inclusion. */
  static final long MARGIN_BLOCKS = 10;

  /** A surge begins this many blocks early, so that some transfers still wait at the activation. */
  private static final long SURGE_BLOCKS = 4;

  /** A voter whose node refuses the vote gets new patience after so many blocks. */
  private static final long RETRY_BLOCKS = 3;

  /** The refusals that last for good, or for up to a voting period. */
  private static final Predicate<Terminal.Outcome> FINAL =
      OperatorDriver.hasCode(
          "not-a-member",
          "not-a-governor",
          "unknown-validator",
          "same-role",
          "name-taken",
          "too-many-rotations",
          "no-governor-left",
          "same-parameters",
          "parameter-out-of-bounds",
          "upgrade-scheduled",
          "forbidden-target",
          "can-never-pass",
          "no-governor-required");

  /** An upgrade proposal of the operators, on the Alpha chain of {@code pair}. */
  private record Submitted(PairName pair, Hash id, long activation) {}

  private final RunContext run;
  private final OperatorDriver driver;
  private final Clients clients;
  private final Narrator narrator;

  /** The proposals whose decision no operation has reported. */
  private final List<Submitted> pending = new ArrayList<>();

  /** The validators that have asked for a new key since their keys were last saved. */
  private final Set<String> rotating = new LinkedHashSet<>();

  private Optional<Hash> subject = Optional.empty();

  /** The chains on which the present change was begun. */
  private PairName pair = PairName.SOURCE;

  /**
   * Whether an operation has ended while a mempool or the chain still had its transaction to
   * decide.
   */
  private boolean hasLeftovers;

  GovernanceOperations(RunContext run, OperatorDriver driver, Clients clients, Narrator narrator) {
    this.narrator = narrator;
    this.run = run;
    this.driver = driver;
    this.clients = clients;
  }

  private static ChainName alpha(PairName chains) {
    return ChainName.of(chains, ChainKind.ALPHA);
  }

  private long height() {
    return driver.chains().height(alpha(driver.stage().pair()));
  }

  /** Returns the upgrade proposal that the last operation was about, and forgets it. */
  Optional<Hash> takeSubject() {
    Optional<Hash> last = subject;
    subject = Optional.empty();
    return last;
  }

  /** Lets the chain decide the changes of stalled or refused operations, as soon as it can. */
  void catchUp() {
    if (hasLeftovers && driver.stage().hasQuorum()) {
      hasLeftovers = false;
      pair = driver.stage().pair();
      driver.awaitHeight(alpha(pair), height() + MARGIN_BLOCKS);
      for (Hash id : driver.chains().changes(pair)) {
        decision(id).flatMap(ChangeJson::effectiveHeight).ifPresent(this::awaitCommittee);
      }
    }
    rotating.forEach(node -> maintenance(node).saveKeys());
    rotating.removeIf(any -> !hasLeftovers);
    clients.pauseAlpha(driver.stage().proposed().isPresent());
  }

  private Maintenance maintenance(String node) {
    return new Maintenance(run, driver, run.homes().node(node));
  }

  private void begin() {
    pair = driver.stage().pair();
    hasLeftovers |= !driver.stage().hasQuorum();
    if (driver.stage().signing().isEmpty()) {
      throw NotDone.stalled();
    }
  }

  /**
   * Returns when both chains have changed their committee. A newcomer must be running.
   *
   * @param prepare returns how to put the change on chain with all its votes, which yields its id
   * @param rivalFee a transfer fee that wins its vote first, and may lapse the change
   */
  void change(Change change, Supplier<Supplier<Hash>> prepare, OptionalLong rivalFee) {
    begin();
    Supplier<Hash> asking = prepare.get();
    if (rivalFee.isEmpty()) {
      awaitEffect(decision(asking.get()));
      return;
    }
    String rival = voters("").getLast();
    Hash fee =
        elect(rival, parameters(List.of("--transfer-fee", rivalFee.getAsLong())), Optional.empty());
    // A validator has one open change at a time, so it cannot race against itself.
    boolean sameSender = List.of(change.node(), voters(change.node()).getFirst()).contains(rival);
    if (!sameSender && closed(fee).isEmpty()) {
      Optional<ChangeJson> raced = decision(asking.get());
      if (raced.stream().noneMatch(one -> one.status() == ChangeStatus.LAPSED)) {
        awaitEffect(raced);
        return;
      }
    }
    // The chain accepts no other change until the approved one is in effect.
    awaitEffect(decision(fee));
    awaitEffect(decision(asking.get()));
  }

  /** Returns when both chains have the new values. Some transfers wait while they take effect. */
  void setParameters(List<Object> options) {
    begin();
    Optional<ChangeJson> decided =
        decision(elect(voters("").getFirst(), parameters(options), Optional.empty()));
    clients.surge();
    awaitEffect(decided);
  }

  private static List<Object> parameters(List<Object> options) {
    return Stream.concat(Stream.<Object>of("set-parameters"), options.stream()).toList();
  }

  /** Asks the first validator that knows the answer, and a liar only if no other runs. */
  private <T> Optional<T> read(String path, Class<T> type) {
    List<String> all = driver.stage().signing();
    List<String> honest = all.stream().filter(run.homes().roster()::isHonest).toList();
    return (honest.isEmpty() ? all : honest)
        .stream()
            .flatMap(node -> driver.holder(node).member().ask(path, type).stream())
            .findFirst();
  }

  private Optional<ChangeJson> closed(Hash id) {
    return read("/v1/validators/changes/" + id.hex(), ChangeDetailJson.class)
        .map(ChangeDetailJson::change)
        .filter(change -> change.status() != ChangeStatus.OPEN);
  }

  private boolean hasSplit() {
    return driver.chains().isUpgraded(pair);
  }

  /** Returns a change once it is closed, or empty if an upgrade has overtaken it. */
  private Optional<ChangeJson> decision(Hash id) {
    clients.pauseAlpha(false);
    List<ChangeJson> seen = new ArrayList<>();
    BooleanSupplier isOver =
        () -> hasSplit() || !seen.isEmpty() || closed(id).map(seen::add).isPresent();
    pending.forEach(upgrade -> runToDecision(upgrade, isOver));
    runTo(
        alpha(pair),
        height() + driver.inForce().votingPeriod() + driver.inForce().notice(),
        isOver);
    driver.await("the decision on the change", isOver);
    return seen.stream().findFirst();
  }

  /** Waits for a height or a condition, with new patience for each block. */
  private void runTo(ChainName chain, long height, BooleanSupplier enough) {
    while (driver.chains().height(chain) < height && !enough.getAsBoolean()) {
      long next = driver.chains().height(chain) + 1;
      driver.hurryTo(
          Map.of(chain, height),
          () ->
              driver.await(
                  chain.words() + " block " + next,
                  () -> driver.chains().height(chain) >= next || enough.getAsBoolean()));
    }
  }

  private static NotDone overtaken() {
    return new NotDone(OperationOutcome.LAPSED, "an upgrade was approved first");
  }

  /** Waits until the blocks show the change or the upgrade that was approved first. */
  private NotDone lapsed(PairName chains, long latestApproval) {
    runTo(
        alpha(chains),
        latestApproval + ChangeRules.DELAY_BLOCKS,
        () -> driver.chains().lastChange(alpha(chains)) >= latestApproval);
    return driver.chains().isUpgraded(chains)
        ? overtaken()
        : new NotDone(
            OperationOutcome.LAPSED,
            "a change of the committee or its parameters was approved first");
  }

  private void awaitEffect(Optional<ChangeJson> decided) {
    ChangeJson change = decided.orElseThrow(GovernanceOperations::overtaken);
    switch (change.status()) {
      case SCHEDULED, EFFECTIVE -> awaitCommittee(change.effectiveHeight().orElseThrow());
      case LAPSED -> throw lapsed(pair, change.closedAtHeight().orElseThrow());
      case EXPIRED ->
          throw new NotDone(
              OperationOutcome.EXPIRED,
              "its voting period ended with the votes of %s of %s governors"
                  .formatted(change.votes().size(), driver.stage().committee().governors().size()));
      case OPEN, REJECTED, WITHDRAWN ->
          throw new MissionFailed("the change is " + change.status() + ", against the votes");
    }
  }

  private void awaitCommittee(long effective) {
    for (ChainKind kind : ChainKind.values()) {
      ChainName chain = ChainName.of(pair, kind);
      driver.await(
          "the new committee of " + chain.words(),
          () -> driver.chains().lastChange(chain) >= effective - 1);
    }
  }

  /** A node that sees no quorum for a change may see one later, unless the operators run none. */
  Predicate<Terminal.Outcome> endangers(Change change) {
    return OperatorDriver.hasCode(ChangeOutlook.NO_QUORUM)
        .and(any -> !driver.stage().runsQuorumOf(change));
  }

  /**
   * Returns the running governors. The subject of a change comes late, and liars last, because they
   * may be silent.
   */
  private List<String> governors(String subject) {
    return driver.stage().signing().stream()
        .filter(driver.stage().committee().governors()::contains)
        .sorted(
            Comparator.<String, Boolean>comparing(run.scenario().byzantine()::contains)
                .thenComparing(subject::equals))
        .toList();
  }

  /** Returns as many governors as a change needs. If none runs, another validator tries. */
  private List<String> voters(String subject) {
    List<String> governors = governors(subject);
    return (governors.isEmpty() ? driver.stage().signing() : governors)
        .stream()
            .limit(Quorum.governanceNeeded(driver.stage().committee().governors().size()))
            .toList();
  }

  /** Types a command until a block holds its transaction, or the node refuses it for good. */
  private Transaction send(
      String node,
      Class<? extends Payload> kind,
      Predicate<Terminal.Outcome> alsoFinal,
      Supplier<Terminal.Outcome> command) {
    driver.chains().forgetTransactions();
    BooleanSupplier isIncluded = () -> driver.chains().included(node, kind).isPresent();
    Predicate<Terminal.Outcome> isFinal =
        FINAL
            .or(alsoFinal)
            .or(any -> !driver.stage().signing().contains(node))
            .and(any -> !isIncluded.getAsBoolean());
    driver.bringAbout(
        "a block with the transaction of " + node,
        () -> hasSplit() || isIncluded.getAsBoolean(),
        () -> driver.ask(node, isFinal, command));
    return driver.chains().included(node, kind).orElseThrow(GovernanceOperations::overtaken);
  }

  /** Types a command until a block holds its change, and returns the id of that change. */
  Hash ask(String node, Predicate<Terminal.Outcome> alsoFinal, Supplier<Terminal.Outcome> command) {
    Transaction sent = send(node, Payload.ProposeChange.class, alsoFinal, command);
    return ((Payload.ProposeChange) sent.payload())
        .change()
        .id(sent.chain(), sent.sender(), sent.sequence());
  }

  /** These commands wait for a block, by default for longer than the operators' patience. */
  Terminal.Outcome typeChange(String node, String line, Object... values) {
    return driver.type(
        node, line + " --timeout " + (driver.stage().hasQuorum() ? "30s" : "5s"), values);
  }

  private static boolean isWrongUsage(Terminal.Outcome outcome) {
    return outcome.exitCode() == ExitCode.USAGE;
  }

  /**
   * Returns when the governors have voted on a proposal, or it is closed. New parameters are no
   * {@code change}.
   */
  private Hash elect(String proposer, List<Object> proposal, Optional<Change> change) {
    clients.pauseAlpha(true);
    Hash id =
        ask(
            proposer,
            GovernanceOperations::isWrongUsage,
            () -> typeChange(proposer, "proposal %s", proposal));
    BiPredicate<String, Class<? extends Payload>> isDone =
        (node, kind) ->
            hasSplit()
                || driver.chains().included(node, kind).isPresent()
                || closed(id).isPresent();
    change
        .flatMap(Change::newcomer)
        .ifPresent(
            node ->
                driver.await(
                    node,
                    "the confirmation of " + node,
                    () -> isDone.test(node, Payload.ConfirmSync.class)));
    hasLeftovers = true;
    driver.workSideBySide(
        voters(change.map(Change::node).orElse("")),
        node ->
            driver.bringAbout(
                "a block with the vote of " + node,
                () -> isDone.test(node, Payload.VoteOnChange.class),
                () ->
                    driver.ask(
                        node,
                        change.map(this::endangers).orElse(any -> false),
                        () -> typeChange(node, "proposal vote %s yes --yes", id.hex()))));
    hasLeftovers = false;
    clients.pauseAlpha(false);
    return id;
  }

  /**
   * Lets a governor propose a change with these words of 'adn proposal', and lets the others vote.
   * Returns its id.
   */
  Hash elect(Change change, List<Object> words) {
    return elect(voters(change.node()).getFirst(), words, Optional.of(change));
  }

  /** Saves the keys of a validator anew, once the chain has decided its change. */
  void saveKeysAfterChange(String node) {
    rotating.add(node);
  }

  /**
   * Returns when all votes are final and the honest Yes voters are ready, or the time for that is
   * over.
   *
   * @param spareBlocks the Alpha blocks by which the activation is put off
   */
  void propose(Operation upgrade, long spareBlocks) {
    begin();
    Stage before = driver.stage();
    List<String> yes = before.supporters(terms(upgrade));
    Predicate<String> isBusy =
        node -> before.open().stream().anyMatch(one -> one.proposer().equals(node));
    String proposer =
        Stream.concat(governors("").stream(), before.signing().stream())
            .min(
                Comparator.comparing(isBusy::test)
                    .thenComparing(node -> !run.homes().roster().isHonest(node))
                    .thenComparing(node -> !yes.contains(node)))
            .orElseThrow();
    Path folder = run.homes().genesis().folderAfter(pair);
    driver.insist(
        "the new genesis",
        () ->
            driver.ask(
                proposer,
                FINAL.or(GovernanceOperations::isWrongUsage),
                () ->
                    run.terminal()
                        .type(
                            "genesis create --from %s --yes --out %s %s",
                            driver.desk(proposer).path(),
                            folder,
                            differences(before, terms(upgrade)))));
    GenesisPair genesis = run.homes().drafted(folder);
    PairName target = driver.nextPair();
    if (before.proposed().isEmpty()) {
      driver.record(new Event.GenesisCreated(target, genesis));
    }
    clients.pauseAlpha(true);
    Transaction sent;
    try {
      sent =
          send(
              proposer,
              Payload.SubmitProposal.class,
              OperatorDriver.hasCode(GovernanceRejections.OPEN_PROPOSAL)
                  .and(any -> isBusy.test(proposer)),
              () -> submit(proposer, upgrade, folder, spareBlocks));
    } catch (MissionFailed failure) {
      throw blameHorizon(failure);
    }
    ProposalTerms terms = ((Payload.SubmitProposal) sent.payload()).terms();
    Submitted proposal =
        new Submitted(
            pair, terms.id(sent.chain(), sent.sender(), sent.sequence()), terms.activationHeight());
    pending.add(proposal);
    subject = Optional.of(proposal.id());
    narrator.submitted(upgrade, proposal.id(), proposal.activation(), new Scene(run, driver));
    vote(upgrade, proposal, before);
    if (open(proposal).isEmpty()) {
      report(proposal);
    }
  }

  private static Request.Upgrade terms(Operation upgrade) {
    return upgrade.upgrade().orElseThrow();
  }

  /**
   * A proposal that got into no block is the scenario's mistake if the horizon left no time to send
   * it.
   */
  private RuntimeException blameHorizon(MissionFailed failure) {
    ChainParameters periods = driver.inForce();
    return periods.horizon() >= periods.votingPeriod() + periods.notice() + MARGIN_BLOCKS
        ? failure
        : NotDone.mistake(
            "The operators %s. They need a 'horizon' of %s blocks more than the voting period and the notice. Raise it."
                .formatted(failure.getMessage(), MARGIN_BLOCKS));
  }

  private Optional<Stage.Proposal> open(Submitted proposal) {
    return driver.stage().open().stream().filter(one -> one.id().equals(proposal.id())).findFirst();
  }

  /** All vote at the same time, so that no silent node uses up the voting period of the others. */
  private void vote(Operation upgrade, Submitted proposal, Stage before) {
    String id = proposal.id().hex();
    List<String> yes = before.supporters(terms(upgrade));
    Predicate<String> isHonest = run.homes().roster()::isHonest;
    if (upgrade.arguments().flag("preflight")) {
      yes.forEach(
          node ->
              driver.insist(
                  "the preflight of " + node, () -> driver.type(node, "upgrade preflight %s", id)));
    }
    List<String> voters = new ArrayList<>(before.signing());
    voters.removeAll(terms(upgrade).absent());
    BooleanSupplier isOver =
        () ->
            open(proposal).stream()
                .allMatch(one -> height() >= one.created() + driver.inForce().votingPeriod());
    driver.workSideBySide(
        voters,
        node -> {
          boolean isCast = false;
          while (!isCast && !isOver.getAsBoolean()) {
            isCast = cast(node, id, yes.contains(node), isOver);
          }
        });
    for (String node : yes.stream().filter(isHonest).toList()) {
      driver.await(
          node,
          "the readiness of " + node,
          () ->
              driver.chains().included(node, Payload.AttestReadiness.class).isPresent()
                  || open(proposal).stream().noneMatch(one -> one.yes().contains(node))
                  || height() >= proposal.activation() - driver.inForce().freeze());
    }
  }

  /** Returns false if a node has not taken its vote within {@link #RETRY_BLOCKS}. */
  private boolean cast(String node, String proposal, boolean agrees, BooleanSupplier isOver) {
    Supplier<Terminal.Outcome> command =
        !agrees && changesItsMind(node)
            ? noAfterDismissedYes(node, proposal)
            : () -> driver.type(node, "proposal vote %s %s --yes", proposal, agrees ? "yes" : "no");
    // Peers may disconnect a liar before its No reaches them. It stays behind all the same.
    boolean matters = agrees || run.homes().roster().isHonest(node);
    long retryHeight = height() + RETRY_BLOCKS;
    AtomicBoolean taken = new AtomicBoolean();
    BooleanSupplier isCast =
        () ->
            driver.chains().included(node, Payload.CastVote.class).isPresent()
                || (taken.get() && !matters);
    driver.bringAbout(
        "a block with the vote of " + node,
        () ->
            isOver.getAsBoolean()
                || isCast.getAsBoolean()
                || (!taken.get() && height() >= retryHeight),
        () -> {
          Terminal.Outcome outcome = command.get();
          taken.set(outcome.exitCode() == ExitCode.DONE);
          return outcome;
        });
    return isCast.getAsBoolean();
  }

  /** Half of the No voters with a remote signer first try a Yes. */
  private boolean changesItsMind(String node) {
    return driver.services().signer(node).isPresent()
        && run.homes().roster().isHonest(node)
        && (run.scenario().seed() + node.hashCode()) % 2 == 0;
  }

  /** Both votes are typed again until the No is in a block, because the signer may be away. */
  private Supplier<Terminal.Outcome> noAfterDismissedYes(String node, String proposal) {
    SignerHost signer = driver.services().signer(node).orElseThrow();
    Runnable dismissYes =
        () -> {
          Terminal.Outcome yes =
              run.terminal()
                  .type("proposal vote %s yes --yes --home %s", proposal, driver.desk(node).path());
          SignerSetup.request(yes.out() + yes.err()).ifPresent(signer::dismiss);
        };
    dismissYes.run();
    return () -> {
      Terminal.Outcome no = driver.type(node, "proposal vote %s no --yes", proposal);
      if ((no.out() + no.err()).contains("adn signer withdraw")) {
        dismissYes.run();
      }
      return no;
    };
  }

  /** Returns the options of {@code adn genesis create --from} for an upgrade. */
  private List<Object> differences(Stage before, Request.Upgrade upgrade) {
    NetworkId network = upgrade.target().orElse(before.network());
    List<String> members =
        Stream.concat(before.listed(upgrade).stream(), upgrade.newcomers().stream()).toList();
    List<Object> options = new ArrayList<>(List.of("--network", network));
    BiConsumer<String, List<String>> each =
        (option, nodes) ->
            nodes.forEach(node -> options.addAll(List.of(option, driver.addressOf(node, network))));
    each.accept(
        "--remove",
        before.committee().members().stream().filter(node -> !members.contains(node)).toList());
    each.accept("--governor", upgrade.promoted().stream().filter(members::contains).toList());
    for (String node : upgrade.newcomers()) {
      options.addAll(List.of("--public", HomeSetup.named(node, driver.addressOf(node, network))));
    }
    options.addAll(
        upgrade.inherits()
            ? List.of("--inherit-accounts")
            : run.homes()
                .genesis()
                .accounts(
                    network,
                    members.stream().map(node -> run.homes().node(node).node().key()).toList()));
    return options;
  }

  private Terminal.Outcome submit(
      String proposer, Operation upgrade, Path folder, long spareBlocks) {
    ChainParameters periods = driver.inForce();
    // Proposals are decided in the order in which they were made.
    long earliest =
        driver.stage().open().stream()
            .filter(one -> run.homes().draft(one.terms().alphaExpectedHash()).isPresent())
            .mapToLong(one -> one.terms().activationHeight())
            .reduce(height() + periods.votingPeriod() + periods.notice(), Math::max);
    // Another release starts a JVM for the draft, for a signer's approval, and for two submissions.
    long margin = MARGIN_BLOCKS * (run.scenario().deployment().releases().isEmpty() ? 1 : 4);
    long height = Math.min(earliest + margin + spareBlocks, height() + periods.horizon());
    Path terms = folder.resolve("upgrade.terms");
    if (Files.exists(terms)) {
      run.terminal().shell("rm %s %<s.json", terms);
    }
    Terminal.Outcome drafted =
        driver.type(
            proposer,
            "proposal draft %s --params %s --activation-height %s --readiness-required"
                + " --min-governors %s --min-public %s",
            terms,
            folder,
            height,
            terms(upgrade).minGovernors(),
            terms(upgrade).minPublic());
    return drafted.exitCode() == ExitCode.DONE
        ? driver.type(proposer, "proposal submit %s --yes", terms)
        : drafted;
  }

  /** Proposes an upgrade, and returns if the chain has approved it. */
  void upgrade(Operation upgrade) {
    propose(upgrade, 0);
    Submitted own = pending.getLast();
    pending.forEach(one -> runToDecision(one, () -> false));
    pending.remove(own);
    report(own);
  }

  /** Lets the chain decide all proposals, and returns if it has approved one. */
  void activate() {
    if (pending.isEmpty()) {
      throw new NotDone(OperationOutcome.SKIPPED, "no upgrade awaits its activation");
    }
    pending.forEach(one -> runToDecision(one, () -> false));
    Submitted decisive =
        pending.stream().filter(this::isApproved).findFirst().orElse(pending.getLast());
    pending.clear();
    report(decisive);
  }

  private boolean isApproved(Submitted proposal) {
    return driver.chains().approved(proposal.pair()).equals(Optional.of(proposal.id()));
  }

  /** Runs Alpha at full speed until a proposal is closed, or until a condition holds. */
  private void runToDecision(Submitted proposal, BooleanSupplier enough) {
    BooleanSupplier isOver = () -> open(proposal).isEmpty() || enough.getAsBoolean();
    if (isOver.getAsBoolean()) {
      return;
    }
    new Sentries(run).holdBack(driver);
    List<String> clusters =
        open(proposal).stream()
            .filter(
                one ->
                    one.terms().targetNetwork() == NetworkId.MAINNET && driver.stage().hasQuorum())
            .flatMap(one -> one.yes().stream())
            .filter(driver.stage()::isClustered)
            .filter(driver.stage().running()::contains)
            .toList();
    clusters.forEach(node -> maintenance(node).endCluster());
    clients.pauseAlpha(false);
    runTo(alpha(proposal.pair()), proposal.activation() - SURGE_BLOCKS, isOver);
    clients.surge();
    runTo(alpha(proposal.pair()), proposal.activation(), isOver);
    for (String node : clusters) {
      if (driver.stage().isClustered(node)) { // no handover has taken place
        maintenance(node).saveKeys();
        driver.machines(node).forEach(driver::start);
      }
    }
  }

  /** Returns if a closed proposal was approved. */
  private void report(Submitted proposal) {
    subject = Optional.of(proposal.id());
    if (isApproved(proposal)) {
      return;
    }
    if (proposal.pair() != driver.stage().pair()) {
      throw new NotDone(OperationOutcome.LAPSED, "the network has moved to other chains");
    }
    ProposalJson closed =
        new Scene(run, driver)
            .await(
                "the decision on the upgrade",
                () ->
                    read("/v1/proposals/" + proposal.id().hex(), ProposalJson.class)
                        .filter(one -> one.status() != ProposalStatus.OPEN));
    throw switch (closed.status()) {
      case REJECTED -> new NotDone(OperationOutcome.REJECTED, shortfall(proposal));
      case LAPSED -> lapsed(proposal.pair(), Math.min(proposal.activation(), height()));
      case OPEN, APPROVED, WITHDRAWN ->
          new MissionFailed("a node calls the upgrade " + closed.status() + ", against the blocks");
    };
  }

  /** Returns the rules of approval that a node's tally shows as unmet. */
  private String shortfall(Submitted proposal) {
    return read("/v1/proposals/" + proposal.id().hex() + "/tally", TallyJson.class).stream()
        .flatMap(tally -> tally.rules().stream())
        .filter(rule -> !rule.ok())
        .map(rule -> ", %s has %s of %s".formatted(rule.name(), rule.have(), rule.need()))
        .collect(Collectors.joining("", "too few votes at height " + proposal.activation(), ""));
  }

  /** Returns the activation height of the proposed upgrade, or 0 if none is proposed. */
  long activation() {
    return driver.stage().proposed().map(one -> one.terms().activationHeight()).orElse(0L);
  }

  /** Runs Alpha at full speed until about so many blocks before the activation height. */
  void approach(long blocks) {
    clients.pauseAlpha(false);
    driver.awaitHeight(alpha(driver.stage().pair()), activation() - blocks);
    clients.pauseAlpha(true);
  }
}
