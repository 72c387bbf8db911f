package org.alphadelta.chaos.nodes;

import static java.util.Objects.requireNonNull;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.genesis.CertificateStore;
import org.alphadelta.store.signing.SigningOrigin;

/**
 * The operations on one node's machines. Each follows its page in docs/runbooks, and returns once
 * the node has been started again.
 */
record Maintenance(RunContext run, OperatorDriver driver, NodeHome node) {

  private static final int DROP_ATTEMPTS = 5;

  private static final Duration WITNESS_PATIENCE = Duration.ofSeconds(30);

  /** A node leaves barred chains after 15 s without a block. */
  private static final long WATCH_MILLIS = 20_000;

  private Terminal build() {
    return run.terminal().on(node.build());
  }

  private Optional<SignerHost> signer() {
    return driver.services().signer(node.name());
  }

  private boolean isClustered() {
    return driver.stage().isClustered(node.name());
  }

  private boolean ownsSigningState() {
    return node.node().part() != Roster.Part.JOINER && signer().isEmpty() && !isClustered();
  }

  /** Copies the keys to a safe place. That is due again whenever they change. */
  void saveKeys() {
    run.terminal().shell("cp -pRT %s %s", node.path().resolve("keys"), node.beside("saved-keys"));
  }

  private void copyKeys() {
    run.terminal().shell("cp -pRT %s %s", node.beside("saved-keys"), node.path().resolve("keys"));
  }

  void backUp() {
    backUp(node.beside("backup"));
    build().adn("backup verify %s", node.beside("backup"));
  }

  /** The new backup shares files with the one that it replaces. */
  private void backUp(Path backup) {
    Path next = node.beside("next-backup");
    build().adn("backup create %s --home %s", next, node.path());
    run.terminal().shell("rm -rf %s; mv %s %s", backup, next, backup);
  }

  void restore() {
    // Without a witness on its own chains, the runbook lets a late follower name the newest ones.
    boolean crosses = isLastCopy() && Files.exists(followed()) && place() != driver.stage().pair();
    if (!crosses) {
      requireOtherCopy();
    }
    restore(node.beside("backup"));
    if (crosses) {
      driver.record(new Event.NodePlaced(node.name(), driver.stage().pair()));
      new Sentries(run).replace(node.name(), driver);
    }
    // The nodes of mainnet serve nothing from before the upgrade that led to it.
    if (driver.stage().network(driver.stage().place(node.name())) == NetworkId.MAINNET
        && driver.stage().older().size() > 1
        && !isBehindMainnetSentries()) {
      listArchives();
    }
    new Sentries(run).configure(node.name(), driver.stage());
    if (ownsSigningState()) {
      recover();
    }
    resume();
    Stage now = driver.stage();
    // Nothing tells a node with a signer of the handover if its only peers are sentries of mainnet.
    boolean isCutOff = signer().isPresent() && isBehindMainnetSentries();
    if (now.place(node.name()) == now.pair()
        && (Files.exists(followed()) || (signer().isPresent() && blocksSoon(now)) || isCutOff)) {
      driver.bringAbout(
          node.name() + " to follow again", () -> isOn(now.pair()), () -> typeFollow(now));
    }
  }

  private boolean isLastCopy() {
    return driver.isMember(node.name()) && !isClustered() && !hasOtherCopy(place());
  }

  private boolean hasOtherCopy(PairName pair) {
    String own = run.scenario().nodeOf(node.name());
    return driver.stage().running().stream()
        .anyMatch(other -> !other.equals(own) && driver.place(other) == pair);
  }

  /** A validator that lost the only copy of its chains would have to sign their heights again. */
  private void requireOtherCopy() {
    if (isLastCopy()) {
      throw NotDone.mistake(
          "No other node runs the chains of "
              + node.name()
              + ", so their blocks would be lost for good. Let an observer join them first.");
    }
  }

  /** Watches a node on its way to the newest chains. Its peers may refuse it their files. */
  private boolean blocksSoon(Stage now) {
    long endMillis = run.loop().nowMillis() + WATCH_MILLIS;
    BooleanSupplier isBlocked =
        () -> OperatorDriver.conditions(node).anyMatch(ConditionCode.SWAP_BLOCKED.label()::equals);
    driver.await(
        node.name() + " to move on, or to say why not",
        () -> isOn(now.pair()) || isBlocked.getAsBoolean() || run.loop().nowMillis() >= endMillis);
    return isBlocked.getAsBoolean();
  }

  private void restore(Path backup) {
    Terminal build = build();
    driver.wipe(node);
    build.adn("backup restore %s --home %s", backup, node.path());
    copyKeys();
  }

  /** Copies the whole home with its signing state, which the runbook forbids. */
  void copy() {
    driver.stop(node);
    run.terminal()
        .shell("rm -rf %s; cp -a %s %s", node.beside("copy"), node.path(), node.beside("copy"));
    driver.start(node);
  }

  /** Starts the stale copy, which must refuse to sign. The node then gets its newest home back. */
  void tryCopy() {
    driver.awaitWorking(List.of(node.name())); // Only a newer signature makes the copy stale.
    driver.stop(node);
    Path newest = node.beside("newest");
    run.terminal()
        .shell("mv %s %s; cp -a %s %s", node.path(), newest, node.beside("copy"), node.path());
    int first = runToExit();
    int exitCode = first == ExitCode.OTHER_BUILD ? runToExit() : first;
    driver.record(
        new Event.Inspected(
            node.name(),
            "late.refused",
            exitCode == ExitCode.SAFETY_STOP,
            "the stale copy of " + node.name() + " exited with code " + exitCode));
    run.terminal().shell("rm -r %s; mv %s %s", node.path(), newest, node.path());
    driver.start(node);
  }

  private int runToExit() {
    String name = node.name() + "-copy";
    Process process =
        build().start(run.processes(), name, run.log(name), "start --home %s", node.path());
    driver.await(
        "the stale copy of " + node.name() + " to refuse to sign", () -> !process.isAlive());
    return process.exitValue();
  }

  /** Adds the archives to the peers of a node that is to read the chains from before a handover. */
  void listArchives() {
    List<String> peers = new ArrayList<>(run.homes().peers(node.name()));
    if (peers.addAll(
        0,
        driver.services().archives().values().stream()
            .map(one -> "127.0.0.1:" + one.p2pPort())
            .toList())) {
      run.terminal().configure(node.path(), List.of("adn.p2p.peers=" + Json.tree(peers)));
    }
  }

  void loseDisk() {
    driver.seat(node);
    rebuild();
  }

  /** Follows docs/runbooks/left-behind.md. */
  void follow() {
    if (place() == driver.stage().pair()) {
      driver.insist(
          node.name() + " to follow",
          () -> driver.ask(node.name(), any -> true, () -> typeFollow(driver.stage())));
    } else {
      recoverIfBarred(place(), driver.stage().pair(), false);
      cross();
    }
  }

  /** Takes a node that runs older chains to the newest ones. */
  void cross() {
    Stage next = driver.stage();
    if (isClustered() && next.network() == NetworkId.MAINNET) {
      endCluster();
    }
    run.terminal().shell("touch %s", followed());
    driver.insist(node.name() + " to follow", () -> typeFollow(next));
    driver.record(new Event.NodePlaced(node.name(), next.pair()));
    new Sentries(run).replace(node.name(), driver);
    if (next.network() == NetworkId.MAINNET && signer().isPresent()) {
      // The mainnet build opens no port before its signer has attested the genesis.
      driver.await(
          "the takeover of " + node.name(),
          () -> {
            signer().get().approveAll();
            return isOn(next.pair());
          });
    }
  }

  private Terminal.Outcome typeFollow(Stage next) {
    signer().ifPresent(SignerHost::approveAll);
    List<String> options = new ArrayList<>();
    driver
        .choose(others(next.pair()))
        .ifPresent(other -> options.addAll(List.of("--node", other.rest().toString())));
    if (next.network() == NetworkId.MAINNET
        && driver.chains().height(ChainName.of(next.pair(), ChainKind.ALPHA)) > 0) {
      options.add("--skip-closing");
    }
    return driver.type(node.name(), "upgrade follow %s --timeout 5s --yes", options);
  }

  private Stream<NodeHome> others(PairName pair) {
    return driver.witnesses(pair).filter(other -> !other.node().key().equals(node.node().key()));
  }

  private boolean isOn(PairName pair) {
    return node.member()
        .status()
        .flatMap(StatusJson::pair)
        .flatMap(running -> run.homes().chain(running.alpha()))
        .filter(chain -> chain.pair() == pair)
        .isPresent();
  }

  /** Exists once the validator has followed an upgrade late. Older backups lack that choice. */
  private Path followed() {
    return node.beside("followed");
  }

  /** A cluster hands over on one machine, which here is its first. */
  void endCluster() {
    driver.seat(node);
    driver.machines(node.name()).stream().skip(1).forEach(driver::stop);
    run.terminal().shell("rm -f %s/cluster.key", node.beside("saved-keys"));
  }

  void rebuild() {
    requireOtherCopy();
    replaceHome();
    resume();
  }

  private Path pins() {
    return run.homes().pins(driver.stage().place(node.name()));
  }

  /** Gives the node a new home, and leaves it stopped. */
  void replaceHome() {
    driver.wipe(node);
    signer().filter(SignerHost::isLocal).ifPresent(this::recover);
    if (isClustered()) {
      NodeHome holder = driver.holder(node.name());
      NodeHome other = holder.equals(node) ? driver.machines(node.name()).get(1) : holder;
      driver.insist(
          "a new home for " + node.name(),
          () -> driver.services().cluster(node.name()).add(node, other));
    } else {
      Stage now = driver.stage();
      init(run.homes().pins(now.place(node.name())), now.network(now.place(node.name())));
    }
    // Sentries and their validator know each other by their node keys.
    if (new Sentries(run).configure(node.name(), driver.stage()) || ownsSigningState()) {
      copyKeys();
    }
    if (ownsSigningState()) {
      recover();
    }
    saveKeys();
    run.homes().rebuilt(node);
    signer().ifPresent(this::supplyCertificate);
    signer().ifPresent(SignerHost::serve);
  }

  /** A new home has no certificate for a signer that has missed the upgrade to its chains. */
  private void supplyCertificate(SignerHost host) {
    GenesisPair pair = requireNonNull(run.homes().pairs().get(driver.stage().place(node.name())));
    List<PublicKey> keys = run.homes().roster().find(node.name()).orElseThrow().keys();
    if (host.origin().hasStates(pair.id()) || keys.stream().noneMatch(pair.committee()::contains)) {
      return;
    }
    run.homes().nodes().stream()
        .map(other -> new CertificateStore(new FileDisk(), other.layout()))
        .flatMap(
            store ->
                store.all().stream()
                    .filter(one -> UpgradeCertificates.successor(one.terms()).equals(pair.id()))
                    .map(store::path))
        .findFirst()
        .ifPresent(host::approveCertificate);
  }

  private void init(Path pins, NetworkId network) {
    List<String> options = new ArrayList<>(List.of("--pins", pins.toString()));
    signer()
        .ifPresent(
            host ->
                options.addAll(
                    List.of(
                        "--signer",
                        host.linkKey(),
                        "--validator-key",
                        node.node().key().hex(),
                        "--set",
                        "adn.signer.host=127.0.0.1",
                        "--set",
                        host.port(node))));
    // The other validators may all be private, and a node without a genesis accepts no dial.
    if (!run.scenario().deployment().sentries().containsKey(node.name())) {
      Stream.concat(run.scenario().deployment().allSentries().stream(), lastKeepers())
          .filter(peer -> !peer.equals(node.name()))
          .distinct()
          .forEach(peer -> options.addAll(List.of("--peer", run.homes().address(peer).toString())));
    }
    run.homes().init(node.name(), network, options);
  }

  /** Returns the joiners that have the blocks, if no other validator of these chains runs. */
  private Stream<String> lastKeepers() {
    Stage now = driver.stage();
    return now.signing(place()).stream().allMatch(node.name()::equals)
        ? now.running().stream()
            .filter(
                one ->
                    now.place(one) == place()
                        && run.homes().node(one).node().part() == Roster.Part.JOINER)
        : Stream.empty();
  }

  /** Follows docs/runbooks/full-disk.md. A node that still needs its old chains runs on first. */
  void drop() {
    for (NodeHome machine : driver.machines(node.name())) {
      Terminal.Outcome outcome = tryDrop(machine);
      for (int i = 1; i < DROP_ATTEMPTS && outcome.exitCode() == ExitCode.NO; i++) {
        outcome = tryDrop(machine);
      }
      outcome.orThrow();
    }
  }

  private Terminal.Outcome tryDrop(NodeHome machine) {
    driver.awaitWorking(List.of(node.name()));
    driver.stop(machine);
    Terminal.Outcome outcome = build().type("block drop --home %s --yes", machine.path());
    if (outcome.exitCode() == ExitCode.DONE) {
      PairName kept = driver.place(node.name());
      driver.tell(machine, process -> process.record().dropped(kept));
    }
    driver.start(machine);
    return outcome;
  }

  void loseSigner() {
    SignerHost host = signer().orElseThrow();
    recover(host);
    host.serve();
  }

  void move() {
    driver.stop(node);
    if (isClustered()) {
      rebuild();
      return;
    }
    Path backup = node.beside("move");
    if (ownsSigningState()) {
      moveWithTicket(backup);
    } else {
      backUp(backup);
      restore(backup);
      signer().filter(SignerHost::isLocal).ifPresent(any -> loseSigner());
    }
    resume();
  }

  /** The new machine has the old one's path and address, so the old home is set aside first. */
  private void moveWithTicket(Path backup) {
    Terminal build = build();
    Path old = node.beside("old");
    run.terminal().shell("rm -rf %s %s; mv %s %s", old, backup, node.path(), old);
    String ticket = build.adn("backup ticket --home %s", node.path()).path("ticket").asText();
    copyKeys();
    build.adn("backup create %s --home %s --move-to %s --yes", backup, old, ticket);
    String next =
        build.adn("backup restore %s --home %s", backup, node.path()).path("next").asText();
    // A restore that is repeated after a power cut may have used up its ticket.
    if (next.contains("signer recover") && run.computers().hasRepeatedRestore(node.path())) {
      recover();
    }
  }

  /** Starts the node. A cluster's machine then gets the seat, to show that it can sign. */
  private void resume() {
    driver.start(node);
    if (isClustered()) {
      driver.awaitWorking(List.of(node.name()));
      driver.seat(node);
    }
  }

  void recover() {
    recover(this::place);
  }

  private PairName place() {
    return driver.place(run.scenario().nodeOf(node.name()));
  }

  /** An upgrade may activate between two attempts, so each one asks for the chains. */
  private void recover(Supplier<PairName> pair) {
    driver.insist(
        "the recovery of " + node.name(),
        () -> build().type("signer recover --home %s %s --yes", node.path(), evidence(pair.get())));
  }

  private void recover(SignerHost host) {
    host.loseDisk();
    recover(host, this::place);
  }

  private void recover(SignerHost host, Supplier<PairName> pair) {
    driver.insist(
        "the recovery of the signer of " + node.name(),
        () -> host.recover(pins(), evidence(pair.get())));
  }

  /**
   * Follows "If the new chains are barred" in docs/runbooks/lost-disk.md, if the validator's last
   * recovery did not come before the upgrade of {@code source}.
   */
  void recoverIfBarred(PairName source, PairName target, boolean wasAlone) {
    GenesisPairId id = requireNonNull(run.homes().pairs().get(target)).id();
    if (signer()
        .map(SignerHost::origin)
        .or(
            () ->
                node.layout()
                    .validatorId()
                    .map(own -> new SigningOrigin(new FileDisk(), node.layout(), own)))
        .filter(
            origin ->
                (wasAlone && origin.sinceMillis() > 0)
                    || driver.chains().wasUpgradedBefore(source, origin.sinceMillis()))
        .filter(origin -> !origin.hasStates(id))
        .isEmpty()) {
      return;
    }
    if (signer().isPresent()) {
      if (wasAlone) { // no node can run the new chains, so the signer must have seen their
        // certificate
        var shown = new CertificateStore(new FileDisk(), signer().get().origin().home());
        driver.await(
            "the refusal of the signer of " + node.name(),
            () ->
                shown.all().stream()
                    .anyMatch(one -> UpgradeCertificates.successor(one.terms()).equals(id)));
      }
      signer().get().stop();
      recover(signer().get(), () -> target);
      signer().get().serve();
      return;
    }
    List<NodeHome> machines = driver.machines(node.name());
    machines.reversed().forEach(driver::stop);
    if (isClustered()) {
      build().type("cluster recover --restored --home %s", node.path());
    }
    recover(() -> target);
    machines.forEach(driver::start);
  }

  /**
   * Names another validator. If the chains wait for this one, no position is provably safe, and the
   * operator accepts the risk.
   */
  private List<String> evidence(PairName pair) {
    List<String> options =
        new ArrayList<>(
            driver.canDecide(pair, run.scenario().nodeOf(node.name()))
                ? List.of()
                : List.of("--accept-double-signing"));
    awaitWitness(pair)
        .ifPresent(other -> options.addAll(List.of("--node", other.rest().toString())));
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
        () -> !hasOtherCopy(pair) || others(pair).map(runs).anyMatch(Optional::isPresent));
    return driver.choose(others(pair).filter(other -> runs.apply(other).equals(id)));
  }

  private boolean isBehindMainnetSentries() {
    return driver.stage().network(place()) == NetworkId.MAINNET
        && driver.stage().deployment().sentries().containsKey(node.name());
  }
}
