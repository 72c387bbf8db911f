package org.alphadelta.chaos.operations;

import static java.util.Objects.requireNonNull;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.Cluster;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;

/** The steps of docs/runbooks that several operations take on one node's machines. */
record Maintenance(RunContext run, OperatorDriver driver, NodeHome node) {

  private static final Pattern WATERMARK =
      Pattern.compile("will continue on .* (alpha|delta) \\w+ after height (\\d+)");

  private static final Duration WITNESS_PATIENCE = Duration.ofSeconds(30);

  /**
   * Returns whether operators can work on a node's home. A cluster needs its other machines for
   * that.
   */
  static boolean canWorkOnHome(String node, Stage now) {
    return now.places().containsKey(node) && findStoppedClusterObstacle(node, now).isEmpty();
  }

  static Optional<String> findStoppedClusterObstacle(String node, Stage now) {
    return now.committee().clustered().contains(node)
        ? now.describeIfStopped(node)
        : Optional.empty();
  }

  private Terminal terminalForNodeBuild() {
    return run.terminal().withBuildFor(node.requiredBuildNetwork());
  }

  Optional<SignerHost> signer() {
    return driver.services().signer(node.name());
  }

  private Optional<Cluster> cluster() {
    return driver.services().cluster(node.name());
  }

  boolean ownsSigningState() {
    return node.node().part() != Roster.Part.JOINER && driver.stage().signsByItself(node.name());
  }

  /** Copies the keys to a safe place. That is due again whenever they change. */
  void saveKeys() {
    run.terminal()
        .shell("cp -pRT %s %s", node.path().resolve("keys"), node.siblingPath("saved-keys"));
    if (hasBuiltInSigner()) {
      Path signer = node.layout().builtInSigner();
      run.terminal()
          .shell(
              "mkdir -p -m 700 %s; cp -pR %s %s %s",
              savedSigner(), signer.resolve("keys"), signer.resolve("signer.conf"), savedSigner());
    }
  }

  private boolean hasBuiltInSigner() {
    return driver.stage().hasBuiltInSigners(node.name());
  }

  private Path savedSigner() {
    return node.siblingPath("saved-signer");
  }

  void restoreKeys() {
    run.terminal()
        .shell("cp -pRT %s %s", node.siblingPath("saved-keys"), node.path().resolve("keys"));
    if (hasBuiltInSigner()) {
      run.terminal().shell("cp -pRT %s %s", savedSigner(), node.layout().builtInSigner());
    }
  }

  /** Gives a new node the pin file of some chains, and starts it. */
  void startNew(PairName pinned, Path pins) {
    run.homes().configureNewcomer(node.name(), driver.stage().network(pinned), driver.stage());
    run.homes().copyPins(node, pins);
    saveKeysAndStart();
  }

  void saveKeysAndStart() {
    saveKeys();
    driver.machines(node.name()).forEach(driver::start);
  }

  /** The new backup shares files with the one that it replaces. */
  void backUp(Path backup) {
    Path next = node.siblingPath("next-backup");
    terminalForNodeBuild().adn("backup create %s --home %s", next, node.path());
    run.terminal().shell("rm -rf %s; mv %s %s", backup, next, backup);
  }

  boolean isOnlyNodeOfItsChains() {
    return driver.isMember(node.name())
        && driver.machines(node.name()).size() == 1
        && !hasOtherRunningNode(currentPair());
  }

  private boolean hasOtherRunningNode(PairName pair) {
    String own = run.scenario().nodeOf(node.name());
    return driver.stage().running().stream()
        .anyMatch(other -> !other.equals(own) && driver.pairOf(other) == pair);
  }

  void wipeAndRestore(Path backup) {
    Terminal build = terminalForNodeBuild();
    driver.killAndDeleteHome(node);
    build.adn("backup restore %s --home %s", backup, node.path());
    restoreKeys();
    cluster().ifPresent(cluster -> cluster.listMachines(node));
  }

  /** Adds the archives to the peers of a node that is to read the chains from before a handover. */
  void addArchivePeers() {
    List<String> peers = new ArrayList<>(run.homes().peers(node.name()));
    if (peers.addAll(
        0,
        driver.services().archives().values().stream()
            .map(one -> "127.0.0.1:" + one.p2pPort())
            .toList())) {
      run.homes().configurePeers(node, peers);
    }
  }

  /** Takes a node that runs older chains to the newest ones. */
  void followUpgrade() {
    Stage next = driver.stage();

    run.terminal().shell("touch %s", followedMarker());
    driver.retryUntilSuccess(node.name() + " to follow", () -> typeFollow(next));
    driver.record(new Event.NodePlaced(node.name(), next.pair()));
    new Sentries(run).rebuildSentriesOf(node.name(), driver);
    if (next.network() == NetworkId.MAINNET && signer().isPresent()) {
      // The mainnet build opens no port before its signer has attested the genesis.
      driver.await(
          "the mainnet build of " + node.name(),
          () -> {
            signer().get().approveAll();
            return isOn(next.pair());
          });
    }
  }

  Terminal.Outcome typeFollow(Stage next) {
    signer().ifPresent(SignerHost::approveAll);
    List<String> options = new ArrayList<>();
    driver
        .chooseNextAfterRefusals(otherWitnesses(next.pair()))
        .ifPresent(other -> options.addAll(List.of("--node", other.restUri().toString())));
    if (next.network() == NetworkId.MAINNET
        && driver.chains().height(ChainName.of(next.pair(), ChainKind.ALPHA)) > 0) {
      options.add("--skip-closing");
    }
    return driver.type(node.name(), "upgrade follow %s --timeout 5s --yes", options);
  }

  private Stream<NodeHome> otherWitnesses(PairName pair) {
    return driver
        .findRespondingHonestNodes(pair)
        .filter(other -> !other.node().key().equals(node.node().key()));
  }

  boolean isOn(PairName pair) {
    return node.member()
        .status()
        .flatMap(StatusJson::pair)
        .flatMap(running -> run.homes().findChain(running.alpha()))
        .filter(chain -> chain.pair() == pair)
        .isPresent();
  }

  /** Exists once the validator has followed an upgrade late. Older backups lack that choice. */
  private Path followedMarker() {
    return node.siblingPath("followed");
  }

  boolean hasFollowedUpgradeLate() {
    return Files.exists(followedMarker());
  }

  void replaceHomeAndStart(boolean hasOldPins) {
    runDiskLossRecovery(
        () -> {
          replaceHome(hasOldPins && ownsSigningState() && driver.isMember(node.name()));
          driver.start(node);
          for (String sibling : run.scenario().siblingsOf(node.name())) {
            driver.awaitNewBlocksOn(List.of(node.name()));
            driver.restart(run.homes().node(sibling));
          }
        });
  }

  /**
   * Does work that begins with the loss of the node's disk, and ends with its start. If no other
   * node runs a validator's chains, the runbooks promise nothing. The operators still try, because
   * nodes that have left those chains may serve their blocks, but a failure is then the scenario's
   * mistake.
   */
  void runDiskLossRecovery(Runnable work) {
    if (!isOnlyNodeOfItsChains()) {
      work.run();
      return;
    }
    try {
      work.run();
      driver.awaitNewBlocksOn(List.of(node.name()));
    } catch (MissionFailed failure) {
      throw NotDone.mistake(
          "%s did not recover, and no other node runs its chains: %s. Let an observer join them first."
              .formatted(node.name(), failure.getMessage()));
    }
  }

  /** Until the old Delta has closed, no node runs mainnet, so its pin file verifies nothing. */
  private PairName choosePinnedPair(boolean hasOldPins) {
    Stage now = driver.stage();
    if (hasOldPins) {
      return now.foundingPair();
    }
    return isNeededForClosingBlock()
        ? Collections.max(now.older().keySet())
        : now.pairOf(node.name());
  }

  /** Only validators vote. A sentry or an observer with the old pin file would stay behind. */
  private boolean isNeededForClosingBlock() {
    return driver.chains().isHandoverStalled()
        && currentPair() == driver.stage().pair()
        && driver.isMember(run.scenario().nodeOf(node.name()));
  }

  /** Gives the node a new home, and leaves it stopped. */
  void replaceHome() {
    replaceHome(false);
  }

  private void replaceHome(boolean hasOldPins) {
    driver.killAndDeleteHome(node);
    signer().filter(SignerHost::isLocal).ifPresent(this::wipeAndRecoverSigner);
    if (cluster().isPresent()) {
      cluster().get().replaceFirstMachine();
    } else {
      PairName pinned = choosePinnedPair(hasOldPins);
      initHome(run.homes().pinFile(pinned), driver.stage().network(pinned));
    }
    // Sentries and their validator know each other by their node keys.
    if (cluster().isPresent()) {
      new Sentries(run).admitMachinesOf(node.name(), driver);
    } else if (new Sentries(run).configure(node.name(), driver.stage()) || ownsSigningState()) {
      restoreKeys();
    }
    if (ownsSigningState()) {
      recoverSigningState();
    }
    saveKeys();
    run.homes().markRebuilt(node);
    signer()
        .filter(any -> !driver.stage().usesEtcd(node.name()))
        .ifPresent(this::approveMissedUpgradeCertificate);
    signer().ifPresent(SignerHost::startOrRestart);
  }

  /** A new home has no certificate for a signer that has missed the upgrade to its chains. */
  private void approveMissedUpgradeCertificate(SignerHost host) {
    GenesisPair pair = requireNonNull(run.homes().pairs().get(driver.stage().pairOf(node.name())));
    List<PublicKey> keys = run.homes().roster().find(node.name()).orElseThrow().keys();
    if (host.directory().readChains().has(pair.id())
        || keys.stream().noneMatch(pair.committee()::contains)) {
      return;
    }
    run.homes().nodes().stream()
        .map(other -> new CertificateStore(new FileDisk(), other.layout()))
        .flatMap(
            store ->
                store.readAll().stream()
                    .filter(one -> UpgradeCertificates.successor(one.terms()).equals(pair.id()))
                    .map(store::path))
        .findFirst()
        .ifPresent(host::approveCertificate);
  }

  private void initHome(Path pins, NetworkId network) {
    List<String> options = new ArrayList<>(List.of("--pins", pins.toString()));
    signer()
        .ifPresent(
            host ->
                options.addAll(
                    List.of(
                        "--signer",
                        host.readLinkKey(),
                        "--validator-key",
                        node.node().key().hex(),
                        "--set",
                        "adn.signer.host=127.0.0.1",
                        "--set",
                        host.formatPortSetting(node))));
    // The other validators may all be private, and a node without a genesis accepts no dial.
    if (!run.scenario().deployment().sentries().containsKey(node.name())) {
      Stream.concat(run.scenario().deployment().allSentries().stream(), fallbackObserverPeers())
          .filter(peer -> !peer.equals(node.name()))
          .distinct()
          .forEach(peer -> options.addAll(List.of("--peer", run.homes().address(peer).toString())));
    }
    run.homes().runAdnInit(node.name(), network, options);
  }

  /** Returns the joiners that have the blocks, if no other validator of these chains runs. */
  private Stream<String> fallbackObserverPeers() {
    Stage now = driver.stage();
    return now.signing(currentPair()).stream().allMatch(node.name()::equals)
        ? now.running().stream()
            .filter(
                one ->
                    now.pairOf(one) == currentPair()
                        && run.homes().node(one).node().part() == Roster.Part.JOINER)
        : Stream.empty();
  }

  /** Destroys the disk of the node's signer, and recovers the signer from its saved keys. */
  void rebuildSignerAfterDiskLoss() {
    SignerHost host = signer().orElseThrow();
    if (driver.stage().hasRedundantSigners(node.name())) {
      host.wipeFirstSigner();
      driver.retryUntilSuccess("a new signer for " + node.name(), host::addFirstSigner);
    } else {
      wipeAndRecoverSigner(host);
    }
    host.startOrRestart();
  }

  /** Does work while no signer of the validator runs. Built-in signers die with their machines. */
  void runWithSignersDown(Runnable work) {
    List<NodeHome> machines = hasBuiltInSigner() ? driver.machines(node.name()) : List.of();
    machines.forEach(driver::kill);
    signer().ifPresent(SignerHost::stop);
    work.run();
    signer().ifPresent(SignerHost::startOrRestart);
    machines.forEach(driver::start);
  }

  /** Recovers the state at each of the validator's signers, remote or built in. */
  void recoverSigners() {
    recoverSigners(this::currentPair);
  }

  private void recoverSigners(Supplier<PairName> pair) {
    runWithSignersDown(
        () ->
            signer()
                .ifPresentOrElse(
                    host -> recoverSigningState(host, pair),
                    () ->
                        driver
                            .machines(node.name())
                            .forEach(
                                machine ->
                                    new Maintenance(run, driver, machine)
                                        .recoverSigningState(pair))));
  }

  void recoverSigningState() {
    Terminal.Outcome recovered = recoverSigningState(this::currentPair);
    if (isOnlyNodeOfItsChains()) {
      requireSafeWatermarks(recovered);
    }
  }

  /**
   * Without a witness, a recovery continues where the home's records end. The runbook lets the
   * operator compare those heights first.
   */
  private void requireSafeWatermarks(Terminal.Outcome recovered) {
    for (MatchResult line :
        WATERMARK.matcher(recovered.out() + recovered.err()).results().toList()) {
      ChainName chain =
          ChainName.of(currentPair(), Labeled.of(ChainKind.class, line.group(1)).orElseThrow());
      long signed = driver.lastSignedHeight(chain, node.name());
      if (signed > Long.parseLong(line.group(2))) {
        throw new MissionFailed(
            "'signer recover' lets it sign %s after height %s, but it has signed height %s"
                .formatted(chain.words(), line.group(2), signed));
      }
    }
  }

  private PairName currentPair() {
    return driver.pairOf(run.scenario().nodeOf(node.name()));
  }

  /** An upgrade may activate between two attempts, so each one asks for the chains. */
  private Terminal.Outcome recoverSigningState(Supplier<PairName> pair) {
    List<Terminal.Outcome> attempts = new ArrayList<>();
    driver.retryUntilSuccess(
        "the recovery of " + node.name(),
        () -> {
          attempts.add(
              terminalForNodeBuild()
                  .type(
                      "signer recover --home %s %s --yes",
                      node.path(), awaitWitnessAndBuildOptions(pair.get())));
          return requireValidatorNotReplaced(attempts.getLast());
        });
    return attempts.getLast();
  }

  private void wipeAndRecoverSigner(SignerHost host) {
    host.wipeAndRestoreKeys();
    if (cluster().isPresent() && driver.stage().network(currentPair()) == NetworkId.MAINNET) {
      driver.machines(run.scenario().nodeOf(node.name())).forEach(this::pinMainnet);
    }
    recoverSigningState(host, this::currentPair);
  }

  /**
   * A new signer cannot lead a machine without chains to mainnet
   * (docs/tasks/run-a-clustered-validator.md).
   */
  private void pinMainnet(NodeHome machine) {
    boolean runsOtherBuild = machine.requiredBuildNetwork() != NetworkId.MAINNET;
    run.homes().copyPins(machine, run.homes().pinFile(currentPair()));
    run.terminal().configure(machine.path(), List.of("adn.network = mainnet"));
    if (runsOtherBuild && machine.member().status().isPresent()) {
      driver.signalAndAwaitExit(machine, SupervisedNode::stop);
      driver.start(machine);
    }
  }

  private void recoverSigningState(SignerHost host, Supplier<PairName> pair) {
    for (Path directory : host.listDirectories()) {
      driver.retryUntilSuccess(
          "the recovery of the signer of " + node.name(),
          () ->
              requireValidatorNotReplaced(
                  host.recover(
                      directory,
                      run.homes().pinFile(choosePinnedPair(false)),
                      awaitWitnessAndBuildOptions(pair.get()))));
    }
  }

  /**
   * No second attempt helps once the command has found that another key has taken the validator's
   * place.
   */
  private Terminal.Outcome requireValidatorNotReplaced(Terminal.Outcome recovery) {
    boolean isReplaced =
        !driver.isMember(node.name())
            && run.scenario().operations().stream()
                .flatMap(one -> one.change().stream())
                .anyMatch(change -> change.replaces(node.name()));
    if (isReplaced && recovery.err().contains("has replaced you")) {
      throw NotDone.mistake(recovery.complaint() + " Name the node that has taken its place.");
    }
    return recovery;
  }

  /**
   * Follows "If signing is disabled on the new chains" in docs/runbooks/lost-disk.md, if the
   * validator's last recovery did not come before the upgrade of {@code source}.
   */
  void recoverSigningIfDisabledOnTarget(PairName source, PairName target, boolean wasAlone) {
    GenesisPairId id = requireNonNull(run.homes().pairs().get(target)).id();
    Optional<SignerHome> directory = signer().map(SignerHost::directory);
    HomeLayout owner = directory.map(SignerHome::layout).orElse(node.layout());
    if (driver.stage().usesEtcd(node.name())) {
      // An etcd is only lost while no upgrade is under way.
      if (wasAlone && driver.services().etcd(node.name()).orElseThrow().wasLost()) {
        awaitCertificateAndRecoverSigners(id, target);
      }
      return;
    }
    if (directory
        .map(home -> home.readState().history())
        .or(
            () ->
                owner
                    .validatorId()
                    .map(own -> HomeFiles.homeSigning(new FileDisk(), owner, own).readHistory()))
        .filter(
            history ->
                (wasAlone && history.recoveryCutoffMillis() > 0)
                    || driver.chains().wasUpgradedBefore(source, history.recoveryCutoffMillis()))
        .filter(
            history ->
                !Files.exists(owner.signState(id.chain(ChainKind.DELTA), history.validator())))
        .isEmpty()) {
      return;
    }
    if (directory.isEmpty()) {
      driver.stop(node);
      recoverSigningState(() -> target);
      driver.start(node);
    } else if (wasAlone) {
      awaitCertificateAndRecoverSigners(id, target);
    } else {
      recoverSigners(() -> target);
    }
  }

  /**
   * No node can run the new chains of a sole validator, so a signer must have seen their
   * certificate.
   */
  private void awaitCertificateAndRecoverSigners(GenesisPairId id, PairName target) {
    List<Path> directories =
        signer()
            .map(SignerHost::listDirectories)
            .orElseGet(
                () ->
                    Json.mapList(
                        driver.machines(node.name()), one -> one.layout().builtInSigner()));
    driver.await(
        "the refusal of the signer of " + node.name(),
        () ->
            directories.stream()
                .flatMap(
                    one ->
                        new CertificateStore(new FileDisk(), new HomeLayout(one))
                            .readAll().stream())
                .anyMatch(one -> UpgradeCertificates.successor(one.terms()).equals(id)));
    recoverSigners(() -> target);
  }

  /**
   * Names another validator. If the chains wait for this one, no position is provably safe, and the
   * operator accepts the risk.
   */
  private List<String> awaitWitnessAndBuildOptions(PairName pair) {
    List<String> options =
        new ArrayList<>(
            driver.hasQuorumWithout(pair, run.scenario().nodeOf(node.name()))
                    && !isNeededForClosingBlock()
                ? List.of()
                : List.of("--accept-double-signing"));
    awaitWitness(pair)
        .ifPresent(other -> options.addAll(List.of("--node", other.restUri().toString())));
    // A private node cannot dial an archive for the genesis of an earlier upgrade.
    if (isBehindMainnetSentries() && driver.stage().older().size() > 1) {
      driver
          .services()
          .archives()
          .values()
          .forEach(archive -> options.addAll(List.of("--node", archive.node().toString())));
    }
    return options;
  }

  /**
   * Chooses another node that runs these chains. If a fault has taken them all down, the operator
   * waits, because a recovery without a node would sign heights again.
   */
  private Optional<NodeHome> awaitWitness(PairName pair) {
    Optional<GenesisPairId> id = Optional.of(requireNonNull(run.homes().pairs().get(pair)).id());
    Function<NodeHome, Optional<GenesisPairId>> runs =
        other -> other.member().status().flatMap(StatusJson::pair).map(PairJson::id);
    Waiting.until(
        WITNESS_PATIENCE,
        () ->
            !hasOtherRunningNode(pair)
                || otherWitnesses(pair).map(runs).anyMatch(Optional::isPresent));
    return driver.chooseNextAfterRefusals(
        otherWitnesses(pair)
            .filter(other -> isNeededForClosingBlock() || runs.apply(other).equals(id)));
  }

  boolean isBehindMainnetSentries() {
    return driver.stage().network(currentPair()) == NetworkId.MAINNET
        && driver.stage().deployment().sentries().containsKey(node.name());
  }
}
