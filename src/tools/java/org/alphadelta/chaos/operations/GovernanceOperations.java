package org.alphadelta.chaos.operations;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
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
import org.alphadelta.chaos.clients.Clients;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.ScenarioGenesisFiles;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.OperationCall;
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
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * The operations that go through the chain: changes of the committee and its parameters
 * (docs/tasks/change-validators.md) and upgrades (docs/tasks/upgrade-a-network.md). Each reads its
 * outcome from the chain, and throws {@link NotDone} unless that is a success.
 */
final class GovernanceOperations {

  /** A surge begins this many blocks early, so that some transfers still wait at the activation. */
  private static final long SURGE_BLOCKS = 4;

  private static final Duration CLOSING_PATIENCE = Duration.ofSeconds(10);

  /** A voter whose node refuses the vote gets new patience after so many blocks. */
  private static final long RETRY_BLOCKS = 3;

  /** The refusals that last for good, or for up to a voting period. */
  private static final Predicate<Terminal.Outcome> FINAL =
      OperatorDriver.hasRefusalCode(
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
  Optional<Hash> takeLastProposalId() {
    Optional<Hash> last = subject;
    subject = Optional.empty();
    return last;
  }

  /** Lets the chain decide the changes of stalled or refused operations, as soon as it can. */
  void awaitLeftoversAndSaveKeys() {
    if (hasLeftovers && driver.stage().hasQuorum()) {
      hasLeftovers = false;
      pair = driver.stage().pair();
      driver.awaitHeight(alpha(pair), height() + ScenarioGenesisFiles.MARGIN_BLOCKS);
      for (Hash id : driver.chains().proposedChangeIds(pair)) {
        awaitDecision(id).flatMap(ChangeJson::effectiveHeight).ifPresent(this::awaitNewCommittee);
      }
    }
    rotating.forEach(node -> maintenance(node).saveKeys());
    rotating.removeIf(any -> !hasLeftovers);
    clients.setAlphaTransfersPaused(driver.stage().proposed().isPresent());
  }

  private Maintenance maintenance(String node) {
    return new Maintenance(run, driver, run.homes().node(node));
  }

  private void selectChainsOrThrowStalled() {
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
  void changeCommittee(Change change, Supplier<Supplier<Hash>> prepare, OptionalLong rivalFee) {
    selectChainsOrThrowStalled();
    Supplier<Hash> asking = prepare.get();
    if (rivalFee.isEmpty()) {
      awaitEffect(awaitDecision(asking.get()));
      return;
    }
    String rival = chooseVoters("").getLast();
    Hash fee =
        proposeAndVote(
            rival,
            setParametersCommand(List.of("--transfer-fee", rivalFee.getAsLong())),
            Optional.empty());
    // A validator has one open change at a time, so it cannot race against itself.
    boolean sameSender =
        List.of(change.node(), chooseVoters(change.node()).getFirst()).contains(rival);
    if (!sameSender && findClosedChange(fee).isEmpty()) {
      Optional<ChangeJson> raced = awaitDecision(asking.get());
      if (raced.stream().noneMatch(one -> one.status() == ChangeStatus.LAPSED)) {
        awaitEffect(raced);
        return;
      }
    }
    // The chain accepts no other change until the approved one is in effect.
    awaitEffect(awaitDecision(fee));
    awaitEffect(awaitDecision(asking.get()));
  }

  /** Returns when both chains have the new values. Some transfers wait while they take effect. */
  void setParameters(List<Object> options) {
    selectChainsOrThrowStalled();
    Optional<ChangeJson> decided =
        awaitDecision(
            proposeAndVote(
                chooseVoters("").getFirst(), setParametersCommand(options), Optional.empty()));
    clients.startSurge();
    awaitEffect(decided);
  }

  private static List<Object> setParametersCommand(List<Object> options) {
    return Stream.concat(Stream.<Object>of("set-parameters"), options.stream()).toList();
  }

  /** Asks the first validator that knows the answer, and a Byzantine node only if no other runs. */
  private <T> Optional<T> queryFirstAnsweringValidator(String path, Class<T> type) {
    List<String> all = driver.stage().signing();
    List<String> honest = all.stream().filter(run.homes().roster()::isHonest).toList();
    return (honest.isEmpty() ? all : honest)
        .stream()
            .flatMap(node -> driver.respondingMachine(node).member().ask(path, type).stream())
            .findFirst();
  }

  private Optional<ChangeJson> findClosedChange(Hash id) {
    return queryFirstAnsweringValidator(
            "/v1/validators/changes/" + id.hex(), ChangeDetailJson.class)
        .map(ChangeDetailJson::change)
        .filter(change -> change.status() != ChangeStatus.OPEN);
  }

  private boolean hasSplit() {
    return driver.chains().isUpgraded(pair);
  }

  /** Returns a change once it is closed, or empty if an upgrade has overtaken it. */
  private Optional<ChangeJson> awaitDecision(Hash id) {
    clients.setAlphaTransfersPaused(false);
    List<ChangeJson> seen = new ArrayList<>();
    BooleanSupplier isOver =
        () -> hasSplit() || !seen.isEmpty() || findClosedChange(id).map(seen::add).isPresent();
    pending.forEach(upgrade -> runChainUntilDecided(upgrade, isOver));
    awaitHeightOrCondition(
        alpha(pair),
        height() + driver.parametersInForce().votingPeriod() + driver.parametersInForce().notice(),
        isOver);
    driver.await("the decision on the change", isOver);
    return seen.stream().findFirst();
  }

  /** Waits for a height or a condition, with new patience for each block. */
  private void awaitHeightOrCondition(ChainName chain, long height, BooleanSupplier enough) {
    while (driver.chains().height(chain) < height && !enough.getAsBoolean()) {
      long next = driver.chains().height(chain) + 1;

      driver.await(
          chain.words() + " block " + next,
          () -> driver.chains().height(chain) >= next || enough.getAsBoolean());
    }
  }

  private static NotDone overtakenByUpgrade() {
    return new NotDone(OperationOutcome.LAPSED, "an upgrade was approved first");
  }

  /** Waits until the blocks show the change or the upgrade that was approved first. */
  private NotDone awaitLapseCause(PairName chains, long latestApproval) {
    awaitHeightOrCondition(
        alpha(chains),
        latestApproval + ChangeRules.DELAY_BLOCKS,
        () -> driver.chains().lastChangeHeight(alpha(chains)) >= latestApproval);
    return driver.chains().isUpgraded(chains)
        ? overtakenByUpgrade()
        : new NotDone(
            OperationOutcome.LAPSED,
            "a change of the committee or its parameters was approved first");
  }

  private void awaitEffect(Optional<ChangeJson> decided) {
    ChangeJson change = decided.orElseThrow(GovernanceOperations::overtakenByUpgrade);
    switch (change.status()) {
      case SCHEDULED, EFFECTIVE -> awaitNewCommittee(change.effectiveHeight().orElseThrow());
      case LAPSED -> throw awaitLapseCause(pair, change.closedAtHeight().orElseThrow());
      case EXPIRED ->
          throw new NotDone(
              OperationOutcome.EXPIRED,
              "its voting period ended with the votes of %s of %s governors"
                  .formatted(change.votes().size(), driver.stage().committee().governors().size()));
      case OPEN, REJECTED, WITHDRAWN ->
          throw new MissionFailed("the change is " + change.status() + ", against the votes");
    }
  }

  private void awaitNewCommittee(long effective) {
    for (ChainKind kind : ChainKind.values()) {
      ChainName chain = ChainName.of(pair, kind);
      driver.await(
          "the new committee of " + chain.words(),
          () -> driver.chains().lastChangeHeight(chain) >= effective - 1);
    }
  }

  /** A node that sees no quorum for a change may see one later, unless the operators run none. */
  Predicate<Terminal.Outcome> isFinalQuorumRefusal(Change change) {
    return OperatorDriver.hasRefusalCode(ChangeOutlook.NO_QUORUM)
        .and(any -> !driver.stage().runsQuorumOf(change));
  }

  /**
   * Returns the running governors. The subject of a change comes late, and Byzantine nodes last,
   * because they may be silent.
   */
  private List<String> runningGovernorsByPreference(String subject) {
    return driver.stage().signing().stream()
        .filter(driver.stage().committee().governors()::contains)
        .sorted(
            Comparator.<String, Boolean>comparing(run.scenario().byzantine()::contains)
                .thenComparing(subject::equals))
        .toList();
  }

  /** Returns as many governors as a change needs. If none runs, another validator tries. */
  private List<String> chooseVoters(String subject) {
    List<String> governors = runningGovernorsByPreference(subject);
    return (governors.isEmpty() ? driver.stage().signing() : governors)
        .stream()
            .limit(Quorum.governanceThreshold(driver.stage().committee().governors().size()))
            .toList();
  }

  /** Types a command until a block holds its transaction, or the node refuses it for good. */
  private Transaction sendUntilIncluded(
      String node,
      Class<? extends Payload> kind,
      Predicate<Terminal.Outcome> alsoFinal,
      Supplier<Terminal.Outcome> command) {
    driver.chains().clearValidatorTransactions();
    BooleanSupplier isIncluded =
        () -> driver.chains().findIncludedTransaction(node, kind).isPresent();
    Predicate<Terminal.Outcome> isFinal =
        FINAL
            .or(alsoFinal)
            .or(any -> !driver.stage().signing().contains(node))
            .and(any -> !isIncluded.getAsBoolean());
    driver.retryUntilEffect(
        "a block with the transaction of " + node,
        () -> hasSplit() || isIncluded.getAsBoolean(),
        () -> driver.typeOrThrowIfFinallyRefused(node, isFinal, command));
    return driver
        .chains()
        .findIncludedTransaction(node, kind)
        .orElseThrow(GovernanceOperations::overtakenByUpgrade);
  }

  /** Types a command until a block holds its change, and returns the id of that change. */
  Hash submitChange(
      String node, Predicate<Terminal.Outcome> alsoFinal, Supplier<Terminal.Outcome> command) {
    Transaction sent = sendUntilIncluded(node, Payload.ProposeChange.class, alsoFinal, command);
    return ((Payload.ProposeChange) sent.payload())
        .change()
        .id(sent.chain(), sent.sender(), sent.sequence());
  }

  /** These commands wait for a block, by default for longer than the operators' patience. */
  Terminal.Outcome typeWithTimeout(String node, String line, Object... values) {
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
  private Hash proposeAndVote(String proposer, List<Object> proposal, Optional<Change> change) {
    clients.setAlphaTransfersPaused(true);
    Hash id =
        submitChange(
            proposer,
            GovernanceOperations::isWrongUsage,
            () -> typeWithTimeout(proposer, "proposal %s", proposal));
    BiPredicate<String, Class<? extends Payload>> isDone =
        (node, kind) ->
            hasSplit()
                || driver.chains().findIncludedTransaction(node, kind).isPresent()
                || findClosedChange(id).isPresent();
    change
        .flatMap(Change::newcomer)
        .ifPresent(
            node ->
                driver.await(
                    node,
                    "the confirmation of " + node,
                    () -> isDone.test(node, Payload.ConfirmSync.class)));
    hasLeftovers = true;
    driver.runInParallel(
        chooseVoters(change.map(Change::node).orElse("")),
        node ->
            driver.retryUntilEffect(
                "a block with the vote of " + node,
                () -> isDone.test(node, Payload.VoteOnChange.class),
                () ->
                    driver.typeOrThrowIfFinallyRefused(
                        node,
                        change.map(this::isFinalQuorumRefusal).orElse(any -> false),
                        () -> typeWithTimeout(node, "proposal vote %s yes --yes", id.hex()))));
    hasLeftovers = false;
    clients.setAlphaTransfersPaused(false);
    return id;
  }

  /**
   * Lets a governor propose a change with these words of 'adn proposal', and lets the others vote.
   * Returns its id.
   */
  Hash proposeAndVote(Change change, List<Object> words) {
    return proposeAndVote(chooseVoters(change.node()).getFirst(), words, Optional.of(change));
  }

  /** Saves the keys of a validator anew, once the chain has decided its change. */
  void markKeysForLaterSaving(String node) {
    rotating.add(node);
  }

  /**
   * Returns when all votes are final and the honest Yes voters are ready, or the time for that is
   * over.
   *
   * @param spareBlocks the Alpha blocks by which the activation is put off
   */
  void proposeUpgradeAndVote(OperationCall upgrade, long spareBlocks) {
    selectChainsOrThrowStalled();
    Stage before = driver.stage();
    List<String> yes = before.supporters(terms(upgrade));
    Predicate<String> isBusy =
        node -> before.open().stream().anyMatch(one -> one.proposer().equals(node));
    String proposer =
        Stream.concat(runningGovernorsByPreference("").stream(), before.signing().stream())
            .min(
                Comparator.comparing(isBusy::test)
                    .thenComparing(node -> !run.homes().roster().isHonest(node))
                    .thenComparing(node -> !yes.contains(node)))
            .orElseThrow();
    Path folder = run.homes().genesis().findUnusedSuccessorFolder(pair);
    NodeHome source = awaitUpToDateMachine(proposer);
    driver.retryUntilSuccess(
        "the new genesis",
        () ->
            driver.typeOrThrowIfFinallyRefused(
                proposer,
                FINAL.or(GovernanceOperations::isWrongUsage),
                () ->
                    run.terminal()
                        .type(
                            "genesis create --from %s --yes --out %s %s",
                            source.path(), folder, genesisOptions(before, terms(upgrade)))));
    GenesisPair genesis = run.homes().loadDraftGenesis(folder);
    PairName target = driver.nextPair();
    if (before.proposed().isEmpty()) {
      driver.record(new Event.GenesisCreated(target, genesis));
    }
    clients.setAlphaTransfersPaused(true);
    Transaction sent;
    try {
      sent =
          sendUntilIncluded(
              proposer,
              Payload.SubmitProposal.class,
              OperatorDriver.hasRefusalCode(GovernanceRejections.OPEN_PROPOSAL)
                  .and(any -> isBusy.test(proposer)),
              () -> submitUpgrade(proposer, upgrade, folder, spareBlocks));
    } catch (MissionFailed failure) {
      throw toMistakeIfHorizonTooShort(failure);
    }
    ProposalTerms terms = ((Payload.SubmitProposal) sent.payload()).terms();
    Submitted proposal =
        new Submitted(
            pair, terms.id(sent.chain(), sent.sender(), sent.sequence()), terms.activationHeight());
    pending.add(proposal);
    subject = Optional.of(proposal.id());
    narrator.onUpgradeSubmitted(
        upgrade, proposal.id(), proposal.activation(), new Scene(run, driver));
    castVotesAndAwaitReadiness(upgrade, proposal, before);
    if (findOpenProposal(proposal).isEmpty()) {
      requireApproved(proposal);
    }
  }

  /**
   * A machine that has slept through the last upgrade would derive that upgrade again, and one that
   * lacks the last change would derive the committee from before it.
   */
  private NodeHome awaitUpToDateMachine(String node) {
    ChainName chain = ChainName.of(pair, ChainKind.ALPHA);
    Hash alpha = run.homes().id(chain).genesis();
    long changed = driver.chains().lastChangeHeight(chain);
    List<NodeHome> found = new ArrayList<>();
    driver.await(
        node,
        "a machine with the present chains and committee",
        () -> {
          NodeHome machine = driver.operatorMachine(node);
          return new ChainPointer(new ReadOnlyDisk(), machine.layout())
                  .readIfIntact()
                  .filter(current -> current.alpha().equals(alpha))
                  .isPresent()
              && (changed == 0 || machine.member().newestHeight() >= changed)
              && found.add(machine);
        });
    return found.getFirst();
  }

  private static Request.Upgrade terms(OperationCall upgrade) {
    return upgrade.upgrade().orElseThrow();
  }

  /**
   * A proposal that got into no block is the scenario's mistake if the horizon left no time to send
   * it.
   */
  private RuntimeException toMistakeIfHorizonTooShort(MissionFailed failure) {
    ChainParameters periods = driver.parametersInForce();
    return periods.horizon()
            >= periods.votingPeriod() + periods.notice() + ScenarioGenesisFiles.MARGIN_BLOCKS
        ? failure
        : NotDone.mistake(
            "The operators %s. They need a 'horizon' of %s blocks more than the voting period and the notice. Raise it."
                .formatted(failure.getMessage(), ScenarioGenesisFiles.MARGIN_BLOCKS));
  }

  private Optional<Stage.Proposal> findOpenProposal(Submitted proposal) {
    return driver.stage().open().stream().filter(one -> one.id().equals(proposal.id())).findFirst();
  }

  /** All vote at the same time, so that no silent node uses up the voting period of the others. */
  private void castVotesAndAwaitReadiness(OperationCall upgrade, Submitted proposal, Stage before) {
    String id = proposal.id().hex();
    List<String> yes = before.supporters(terms(upgrade));
    Predicate<String> isHonest = run.homes().roster()::isHonest;
    if (upgrade.arguments().flag("preflight")) {
      yes.forEach(
          node ->
              driver.retryUntilSuccess(
                  "the preflight of " + node, () -> driver.type(node, "upgrade preflight %s", id)));
    }
    List<String> voters = new ArrayList<>(before.signing());
    voters.removeAll(terms(upgrade).absent());
    BooleanSupplier isOver =
        () ->
            findOpenProposal(proposal).stream()
                .allMatch(
                    one -> height() >= one.created() + driver.parametersInForce().votingPeriod());
    driver.runInParallel(
        voters,
        node -> {
          if (run.scenario().hasSiblings(node)) {
            new ClusterVote(run, driver, node, proposal.id(), isOver)
                .cast(yes.contains(node), upgrade.arguments());
            return;
          }
          boolean isCast = false;
          while (!isCast && !isOver.getAsBoolean()) {
            isCast = tryCastVote(node, id, yes.contains(node), isOver);
          }
        });
    for (String node : yes.stream().filter(isHonest).toList()) {
      driver.await(
          node,
          "the readiness of " + node,
          () ->
              driver
                      .chains()
                      .findIncludedTransaction(node, Payload.AttestReadiness.class)
                      .isPresent()
                  || findOpenProposal(proposal).stream().noneMatch(one -> one.yes().contains(node))
                  || height() >= proposal.activation() - driver.parametersInForce().freeze());
    }
  }

  /**
   * Returns false if a node has not taken its vote within {@link #RETRY_BLOCKS}. A Yes is forced,
   * because a scenario wants it also from a machine with a wrong clock or a full disk.
   */
  private boolean tryCastVote(
      String node, String proposal, boolean agrees, BooleanSupplier isOver) {
    Supplier<Terminal.Outcome> command =
        !agrees && triesYesFirst(node)
            ? withdrawYesAndPrepareNo(node, proposal)
            : () ->
                driver.type(
                    node,
                    "proposal vote %s %s --yes --timeout 0s",
                    proposal,
                    agrees ? List.of("yes", "--force") : "no");
    // Peers may disconnect a Byzantine node before its No reaches them. It stays behind all the
    // same.
    boolean matters = agrees || run.homes().roster().isHonest(node);
    long retryHeight = height() + RETRY_BLOCKS;
    AtomicBoolean taken = new AtomicBoolean();
    BooleanSupplier isCast =
        () ->
            driver.chains().findIncludedTransaction(node, Payload.CastVote.class).isPresent()
                || (taken.get() && !matters);
    driver.retryUntilEffect(
        "a block with the vote of " + node,
        () ->
            isOver.getAsBoolean()
                || isCast.getAsBoolean()
                || (!taken.get() && height() >= retryHeight),
        () -> {
          Terminal.Outcome outcome = command.get().asRecordedVote();
          taken.set(outcome.exitCode() == ExitCode.DONE);
          return outcome;
        });
    return isCast.getAsBoolean();
  }

  /** Half of the No voters with a remote signer first try a Yes. */
  private boolean triesYesFirst(String node) {
    return driver.services().signer(node).isPresent()
        && run.homes().roster().isHonest(node)
        && (run.scenario().seed() + node.hashCode()) % 2 == 0;
  }

  /** Both votes are typed again until the No is in a block, because the signer may be away. */
  private Supplier<Terminal.Outcome> withdrawYesAndPrepareNo(String node, String proposal) {
    SignerHost signer = driver.services().signer(node).orElseThrow();
    Runnable dismissYes =
        () -> {
          Terminal.Outcome yes =
              run.terminal()
                  .type(
                      "proposal vote %s yes --yes --force --timeout 0s --home %s",
                      proposal, driver.operatorMachine(node).path());
          SignerSetup.findRequestId(yes.out() + yes.err()).ifPresent(signer::withdrawRequest);
        };
    dismissYes.run();
    return () -> {
      Terminal.Outcome no = driver.type(node, "proposal vote %s no --yes --timeout 0s", proposal);
      if ((no.out() + no.err()).contains("adn signer withdraw")) {
        dismissYes.run();
      }
      return no;
    };
  }

  /** Returns the options of {@code adn genesis create --from} for an upgrade. */
  private List<Object> genesisOptions(Stage before, Request.Upgrade upgrade) {
    NetworkId network = upgrade.target().orElse(before.network());
    List<String> members =
        Stream.concat(before.membersKeptByUpgrade(upgrade).stream(), upgrade.newcomers().stream())
            .toList();
    List<Object> options = new ArrayList<>(List.of("--network", network));
    BiConsumer<String, List<String>> each =
        (option, nodes) ->
            nodes.forEach(node -> options.addAll(List.of(option, driver.addressOf(node, network))));
    each.accept(
        "--remove",
        before.committee().members().stream().filter(node -> !members.contains(node)).toList());
    each.accept("--governor", upgrade.promoted().stream().filter(members::contains).toList());
    for (String node : upgrade.newcomers()) {
      options.addAll(
          List.of("--public", HomeSetup.formatNamedAddress(node, driver.addressOf(node, network))));
    }
    options.addAll(
        upgrade.inherits()
            ? List.of("--inherit-accounts")
            : run.homes()
                .genesis()
                .accountOptions(
                    network,
                    members.stream().map(node -> run.homes().node(node).node().key()).toList()));
    return options;
  }

  private Terminal.Outcome submitUpgrade(
      String proposer, OperationCall upgrade, Path folder, long spareBlocks) {
    ChainParameters periods = driver.parametersInForce();
    // Proposals are decided in the order in which they were made.
    long earliest =
        driver.stage().open().stream()
            .filter(
                one -> run.homes().findDraftGenesis(one.terms().alphaExpectedHash()).isPresent())
            .mapToLong(one -> one.terms().activationHeight())
            .reduce(height() + periods.votingPeriod() + periods.notice(), Math::max);
    // Another release starts a JVM for a signer's approval, and for two submissions.
    long margin =
        ScenarioGenesisFiles.MARGIN_BLOCKS
            * (run.scenario().deployment().releases().isEmpty() ? 1 : 4);
    long height = Math.min(earliest + margin + spareBlocks, height() + periods.horizon());
    List<Object> options =
        List.of(
            "--params",
            folder,
            "--activation-height",
            height,
            "--min-governors",
            terms(upgrade).minGovernors(),
            "--min-public",
            terms(upgrade).minPublic());
    return driver.type(proposer, "upgrade propose --yes %s", options);
  }

  /** Proposes an upgrade, and returns if the chain has approved it. */
  void proposeAndAwaitUpgrade(OperationCall upgrade) {
    proposeUpgradeAndVote(upgrade, 0);
    Submitted own = pending.getLast();
    pending.forEach(one -> runChainUntilDecided(one, () -> false));
    pending.remove(own);
    requireApproved(own);
  }

  /** Lets the chain decide all proposals, and returns if it has approved one. */
  void awaitActivation() {
    if (pending.isEmpty()) {
      throw new NotDone(OperationOutcome.SKIPPED, "no upgrade awaits its activation");
    }
    pending.forEach(one -> runChainUntilDecided(one, () -> false));
    Submitted decisive =
        pending.stream().filter(this::isApproved).findFirst().orElse(pending.getLast());
    pending.clear();
    requireApproved(decisive);
  }

  private boolean isApproved(Submitted proposal) {
    return driver.chains().findApprovedProposal(proposal.pair()).equals(Optional.of(proposal.id()));
  }

  /** Runs Alpha at full speed until a proposal is closed, or until a condition holds. */
  private void runChainUntilDecided(Submitted proposal, BooleanSupplier enough) {
    BooleanSupplier isOver = () -> findOpenProposal(proposal).isEmpty() || enough.getAsBoolean();
    if (isOver.getAsBoolean()) {
      return;
    }
    new Sentries(run).reconfigureToStayOrFollow(driver);

    clients.setAlphaTransfersPaused(false);
    awaitHeightOrCondition(alpha(proposal.pair()), proposal.activation() - SURGE_BLOCKS, isOver);
    clients.startSurge();
    awaitHeightOrCondition(alpha(proposal.pair()), proposal.activation(), isOver);
  }

  /** Returns if a closed proposal was approved. */
  private void requireApproved(Submitted proposal) {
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
                    queryFirstAnsweringValidator(
                            "/v1/proposals/" + proposal.id().hex(), ProposalJson.class)
                        .filter(one -> one.status() != ProposalStatus.OPEN));
    throw switch (closed.status()) {
      case REJECTED -> new NotDone(OperationOutcome.REJECTED, describeUnmetRules(proposal));
      case LAPSED -> awaitLapseCause(proposal.pair(), Math.min(proposal.activation(), height()));
      case OPEN, APPROVED, WITHDRAWN ->
          new MissionFailed("a node calls the upgrade " + closed.status() + ", against the blocks");
    };
  }

  /** Returns the rules of approval that a node's tally shows as unmet. */
  private String describeUnmetRules(Submitted proposal) {
    return queryFirstAnsweringValidator(
            "/v1/proposals/" + proposal.id().hex() + "/tally", TallyJson.class)
        .stream()
        .flatMap(tally -> tally.rules().stream())
        .filter(rule -> !rule.ok())
        .map(rule -> ", %s has %s of %s".formatted(rule.name(), rule.have(), rule.need()))
        .collect(Collectors.joining("", "too few votes at height " + proposal.activation(), ""));
  }

  /** Returns the activation height of the proposed upgrade, or 0 if none is proposed. */
  long activationHeight() {
    return driver.stage().proposed().map(one -> one.terms().activationHeight()).orElse(0L);
  }

  /**
   * Kills a node as soon as another one has the activation block, and returns once the others have
   * had the time to close the old Delta. Does nothing if no upgrade is proposed.
   */
  void killAtActivation(NodeHome node) {
    long activation = activationHeight();
    if (activation == 0) {
      return;
    }
    ChainName alpha = alpha(driver.stage().pair());
    approachActivation(SURGE_BLOCKS);
    driver.awaitHeight(alpha, activation - 1);
    NodeHome witness =
        driver
            .findRespondingHonestNodes(alpha.pair())
            .filter(other -> !other.equals(node))
            .findFirst()
            .orElse(node);
    BooleanSupplier isRecorded = () -> driver.chains().height(alpha) >= activation;
    // The history learns of a block too late: Delta would have closed by then.
    driver.await(
        "the activation block",
        () ->
            Waiting.until(
                Duration.ofSeconds(2),
                Duration.ofMillis(2),
                () -> isRecorded.getAsBoolean() || witness.member().newestHeight() >= activation));
    driver.kill(node);
    driver.await("the activation block", isRecorded);
    Waiting.until(CLOSING_PATIENCE, () -> !driver.chains().isHandoverStalled());
  }

  /** Runs Alpha at full speed until about so many blocks before the activation height. */
  void approachActivation(long blocks) {
    clients.setAlphaTransfersPaused(false);
    driver.awaitHeight(alpha(driver.stage().pair()), activationHeight() - blocks);
    clients.setAlphaTransfersPaused(true);
  }
}
