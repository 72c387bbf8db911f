package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.TestVolumes;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.OtherBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.app.disk.EndingDisk;
import org.alphadelta.chaos.GenesisPeer;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.read.StoredJournalAnchor;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Upgrades a testnet validator to mainnet with real processes and no manual file edits. The
 * network-upgrades build exits, the mainnet build takes over its home, and an archive node serves
 * the old chains.
 */
@NotInMainnetBuild
public class MainnetHandoverIT {
  private static final int SAFETY_STOP = 10;
  private static final int WRONG_BUILD = 11;
  private static final int OTHER_BUILD = 20;

  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private static Path directory;

  /** The home as the network-upgrades build left it. Every test works on a copy. */
  private static Path handedOver = Path.of("");

  private static Path mainnet = Path.of("");
  private static String proposal = "";
  private static long activation;
  private static Optional<KeyPair> validator = Optional.empty();

  @BeforeAll
  static void handOver() throws IOException {
    mainnet = compileMainnet(directory);
    handedOver = directory.resolve("v1");
    JsonNode approved = approve();
    proposal = approved.path("proposal_id").asString();
    activation = approved.path("activation_height").asLong();
    validator = Optional.of(SoleValidator.of(handedOver).key());
  }

  /** Compiles the only class in which a mainnet build differs from the build under test. */
  public static Path compileMainnet(Path parent) throws IOException {
    Path classes = Files.createDirectory(parent.resolve("mainnet"));
    Files.writeString(classes.resolve("adn-build.properties"), "build=mainnet\nversion=1\n");
    String source = System.getProperty("adn.basedir") + "/src/inert/java/org/alphadelta/app";
    List<String> options =
        List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", "" + classes);
    List<String> arguments = new ArrayList<>(options);
    arguments.add(source + "/Upgrades.java");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return classes;
  }

  private static Path copy(String name) {
    Path home = directory.resolve(name);
    Directories.copy(handedOver, home);
    return home;
  }

  @Test
  @Tag("full")
  void aTestnetValidatorGoesOnAsMainnetWithItsOldChainInAnArchive() throws IOException {
    Path home = copy("goes-on");
    JsonNode info = JSON.readTree(home.resolve("upgrade-info.json").toFile());
    assertThat(info.path("build").asString()).isEqualTo("mainnet");
    assertThat(upgrades("start", "--home", home.toString()).exitCode()).isEqualTo(OTHER_BUILD);
    SoleValidator asked = SoleValidator.of(home);
    try (Adn.RunningNode node = testnet(home, "early", "--archive")) {
      asked.until(node, "/testnet/alpha/block/" + activation, a -> a.status() == 200);
    }
    List<HashChain> last = anchor(home).newest();
    asked.indexAccounts();
    try (Adn.RunningNode node = mainnet(home, "mainnet")) {
      asked.until(node, "/network/delta/height/latest", a -> a.body().path("height").asInt() > 0);
      JsonNode hash = asked.get(node, "/network/genesis/hash?chain=alpha").body();
      assertThat(hash.path("genesis_hash").asString())
          .isEqualTo(info.path("target").path("alpha").asString());
      JsonNode first =
          asked.get(node, "/v1/journal/streams/node/events?from=1&limit=1").body().at("/events/0");
      assertThat(last).isNotEmpty();
      assertThat(first.path("payload").asString())
          .isEqualTo(new NodeEvent.JournalBegan(last).canonical().hex());
      theFeedCrossesTheHandover(asked, node);
      node.kill();
    }
    assertThat(upgrades("start", "--home", home.toString()).exitCode()).isEqualTo(OTHER_BUILD);
    assertThat(upgrades("start", "--archive", "--home", home.toString()).exitCode())
        .as("mainnet is no archive")
        .isEqualTo(WRONG_BUILD);
    // An operator may bring the pin file up to date.
    Files.delete(new HomeLayout(home).pins());
    HomeSetup.copyPins(directory.resolve("genesis1"), home);
    try (Adn.RunningNode again = mainnet(home, "mainnet-again")) {
      asked.until(again, "/mainnet/alpha/height/latest", a -> a.status() == 200);
      theFeedCrossesTheHandover(asked, again);
    }
    assertThat(anchor(home).journal()).as("the name of the new journal").isPresent();
    assertThat(anchor(home).before()).isEmpty();
    Adn.Outcome verified =
        Adn.process(Optional.of(mainnet), "journal", "verify", "--home", home.toString());
    assertThat(verified.exitCode()).as(verified.out() + verified.err()).isZero();

    Path archive = home.resolve("archive");
    assertThat(
            OtherBuild.run(
                    BuildInfo.Kind.MAINNET, "start", "--archive", "--home", archive.toString())
                .exitCode())
        .isEqualTo(WRONG_BUILD);
    Adn.Outcome asNode = upgrades("start", "--home", archive.toString());
    assertThat(asNode.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(asNode.err()).contains("--archive").doesNotContain("validator.key");
    assertThat(upgrades("proposal", "list", "--home", archive.toString()).err())
        .contains("no archive is running");
    try (Adn.RunningNode node = testnet(archive, "archive", "--archive")) {
      asked.until(node, "/testnet/alpha/block/" + activation, a -> a.status() == 200);
      assertThat(asked.get(node, "/v1/proposals/" + proposal).status()).isEqualTo(200);
      aLateComerGetsTheOldChainFrom(node, archive);
    }
  }

  /**
   * Checks that a late joiner gets the old chain from the archive node, which is the only node that
   * still has it.
   */
  private void aLateComerGetsTheOldChainFrom(Adn.RunningNode archive, Path pinned) {
    Path late = directory.resolve("late");
    SoleValidator.initialize(
        late, NetworkId.TESTNET, "--observer", "--peer", "127.0.0.1:" + archive.p2pPort());
    HomeSetup.copyPins(pinned.resolve("config"), late);
    try (Adn.RunningNode joiner = testnet(late, "late")) {
      SoleValidator.of(late)
          .until(joiner, "/testnet/alpha/block/" + activation, a -> a.status() == 200);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("full")
  void theHandoverKeepsTheNativeEngineThoughTheTemporaryFolderIsUseless(@TempDir Path own) {
    Path home;
    // Only a handover that inherits accounts opens a store.
    try (SoleValidator sole = SoleValidator.inheriting(own, NetworkId.TESTNET)) {
      home = sole.home();
      Adn.RunningNode node = sole.started(testnet(home, "inherited"));
      sole.runTo(sole.approve().path("activation_height").asLong());
      assertThat(node.awaitEnd()).as(node.log()).isEqualTo(OTHER_BUILD);
    }
    try (Adn.RunningNode node = mainnet(home, "no-tmp", "-Djava.io.tmpdir=/proc")) {
      SoleValidator.of(home).until(node, "/mainnet/alpha/height/latest", a -> a.status() == 200);
      assertThat(node.log()).doesNotContain("storage.java-engine");
    }
  }

  /** The lock file names a living process, as it does while a node changes its program. */
  @Test
  @Timeout(90)
  void aWatchWaitsUntilTheMainnetBuildRuns() throws Exception {
    HomeLayout home = new HomeLayout(copy("watched"));
    String[] watch = {"upgrade", "status", "--watch", "--home", home.root().toString()};
    String[] status = {"status", "--home", home.root().toString()};
    assertThat(upgrades(status).out()).contains("stopped");
    assertThat(upgrades(watch).out()).contains("Handed over");

    Process between = new ProcessBuilder("sleep", "300").start();
    try {
      Files.writeString(home.lockFile(), between.pid() + "\n");
      Files.setLastModifiedTime(home.currentPairFile(), FileTime.from(Instant.now()));
      var watched = CompletableFuture.supplyAsync(() -> upgrades(watch));
      assertThat(upgrades(status).out()).contains("handing over").doesNotContain("adn start");
      assertThat(upgrades("proposal", "list", "--home", home.root().toString()).err())
          .doesNotContain("adn start");

      try (Adn.RunningNode node = mainnet(home.root(), "watched")) {
        assertThat(watched.get().exitCode()).as(watched.get().err()).isZero();
        assertThat(watched.get().out()).contains("has taken over");
        assertThat(watched.get().err()).containsOnlyOnce("waiting for the mainnet build");

        // A mount point stays behind when its chains move to the archive.
        Files.createDirectories(
            home.pair(new ChainPointer(new FileDisk(), home.archive()).read().orElseThrow()));
        assertThat(upgrades(watch).out()).contains("has taken over");
      }
    } finally {
      between.destroy();
    }
  }

  @Test
  @Timeout(90)
  void aWatchTakesNeitherAnArchiveNorAnOldProcessIdForAHandover() throws Exception {
    HomeLayout home = new HomeLayout(copy("not-handing-over"));
    String[] watch = {"upgrade", "status", "--watch", "--home", home.root().toString()};
    Files.setLastModifiedTime(
        home.currentPairFile(), FileTime.from(Instant.now().minusSeconds(600)));
    Files.writeString(home.lockFile(), "1\n");
    assertThat(upgrades(watch).out()).contains("Handed over");

    // The clock has been set back since the handover.
    Files.setLastModifiedTime(
        home.currentPairFile(), FileTime.from(Instant.now().plusSeconds(3600)));
    assertThat(upgrades("status", "--home", home.root().toString()).out()).contains("stopped");
    try (Adn.RunningNode node = testnet(home.root(), "watched-archive", "--archive")) {
      SoleValidator.of(home.root()).until(node, "/v1/upgrades", a -> a.status() == 200);
      assertThat(
              SoleValidator.of(home.root())
                  .get(node, "/network/genesis/hash")
                  .body()
                  .path("network")
                  .asString())
          .as("what the keeper of another archive asks")
          .isEqualTo("testnet");
      Adn.Outcome watched = upgrades(watch);
      assertThat(watched.exitCode()).as(watched.err()).isZero();
      assertThat(watched.out()).contains("Handed over");
    }
  }

  @Test
  void theJavaEngineIsRefusedBeforeTheHandover() {
    HomeLayout home = new HomeLayout(copy("java-engine"));
    List<String> start = List.of("start", "--home", home.root().toString());
    Launch launch =
        Launch.ofBuiltJar()
            .withClassPathPrefix(mainnet)
            .withOptions(List.of("-D" + LevelEngine.PROPERTY + "=off"));

    Adn.Outcome refused = Adn.run(launch.adn(start, false), "start");

    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).contains(LevelEngine.PROPERTY);
    assertThat(home.archive().chains()).doesNotExist();
  }

  @Test
  void aRivalCertificateOfTestnetKeysNeverKeepsMainnetFromStarting() throws IOException {
    HomeLayout home = new HomeLayout(copy("rival"));
    CertificateStore inUse = new CertificateStore(new FileDisk(), home);
    CertificateStore evidence = CertificateStore.ofEvidence(new FileDisk(), home);
    UpgradeCertificate real = inUse.readAll().getFirst();
    Header other = Records.with(real.activation(), "timeMillis", 1L);
    UpgradeCertificate rival =
        Records.with(
            Records.with(real, "activation", other),
            "commit",
            TestChains.commit(other, validator.orElseThrow()));
    SoleValidator asked = SoleValidator.of(home.root());

    GenesisPeer.Conduct lying =
        (message, node) -> {
          if (message instanceof GenesisMessage.CertificatesRequest) {
            node.send(new GenesisMessage.Certificates(List.of(rival)));
          }
        };

    try (GenesisPeer byzantine =
        new GenesisPeer(
            InetAddress.getLoopbackAddress(), UpgradeCertificates.successor(real.terms()), lying)) {
      Files.writeString(
          home.config(),
          "\nadn.p2p.peers = [\"" + byzantine.address() + "\"]\n",
          StandardOpenOption.APPEND);
      try (Adn.RunningNode node = mainnet(home.root(), "rival")) {
        await()
            .atMost(SoleValidator.PATIENCE)
            .untilAsserted(() -> assertThat(node.log()).contains(Trust.OWN_CONTRADICTED));
      }
    }
    assertThat(evidence.readAll()).containsExactly(rival);
    assertThat(inUse.readAll()).containsExactly(real);

    inUse.save(rival); // as if it had arrived before the node reached the activation block
    try (Adn.RunningNode again = asked.started(mainnet(home.root(), "rival-again"))) {
      asked.awaitAlphaBlocks(2);
      asked.until(
          again,
          "/v1/journal/explain/upgrade",
          told -> told.body().toString().contains("was handed over to the build"));
      assertThat(upgrades("upgrade", "status", "--node", again.rest()).out()).contains(proposal);
      assertThat(asked.get(again, "/network/genesis/certificate").body().path("upgrades"))
          .singleElement()
          .satisfies(
              served ->
                  assertThat(served.path("canonical").asString())
                      .isEqualTo(real.canonical().hex()));
    }
  }

  @Test
  void aHomeThatWasHandedOverVerifiesAndGetsTheCacheOfTestnetBack() throws IOException {
    Path home = copy("verified");
    Adn.Outcome verified = upgrades("journal", "verify", "--home", home.toString());
    assertThat(verified.exitCode()).as(verified.out() + verified.err()).isZero();
    Adn.Outcome withoutUpgradeCode =
        Adn.process(Optional.of(mainnet), "journal", "verify", "--home", home.toString());
    assertThat(withoutUpgradeCode.exitCode()).as(withoutUpgradeCode.out()).isZero();
    assertThat(withoutUpgradeCode.out()).contains("unchecked succession 1");

    HomeLayout layout = new HomeLayout(home);
    Files.delete(layout.genesisCache());
    GenesisFiles.read(new FileDisk(), layout).repairFaults(new FileDisk());
    assertThat(
            new MainnetHandover(new FileDisk(), layout, Ed25519.verifier())
                .readCachedPairId()
                .map(GenesisPairId::network))
        .contains(NetworkId.TESTNET);
  }

  @Test
  void aHandoverThatEndsEarlyIsFinishedByTheNextStart() throws IOException {
    finishesAfterEvery(3);
  }

  @Test
  @Tag("full")
  void aHandoverThatEndsAnywhereIsFinishedByTheNextStart() throws IOException {
    finishesAfterEvery(1);
  }

  /** Ends a handover after every {@code nth} change of the disk. */
  private static void finishesAfterEvery(int nth) throws IOException {
    Path whole = copy("whole-" + nth);
    EndingDisk counted = new EndingDisk(Integer.MAX_VALUE);
    takeOver(counted.disk, whole);
    Map<String, Hash> expected = content(whole);
    assertThat(counted.changes()).isGreaterThan(20);
    assertThat(whole.resolve("mempool")).as("transactions of the ended chains").isEmptyDirectory();
    assertThat(new HomeLayout(whole).archive().mempools()).isNotEmptyDirectory();

    for (int last = 0; last < counted.changes(); last += nth) {
      Path home = copy("ends-" + nth + "-" + last);
      EndingDisk disk = new EndingDisk(last);
      assertThatThrownBy(() -> takeOver(disk.disk, home)).isInstanceOf(DiskFailure.class);
      takeOver(new FileDisk(), home);
      assertThat(content(home)).as("ended after change " + last).isEqualTo(expected);
      assertThat(StoredJournalAnchor.read(new HomeLayout(home)))
          .isEqualTo(StoredJournalAnchor.read(new HomeLayout(whole)));
    }
  }

  @Test
  @Tag("full")
  void mainnetInheritsItsAccountsWhereverTheHandoverEnds() throws IOException {
    try (SoleValidator sole =
        SoleValidator.inheriting(directory.resolve("heir"), NetworkId.TESTNET)) {
      Adn.RunningNode old = sole.started(testnet(sole.home(), "heir-testnet"));
      sole.runTo(sole.approve().path("activation_height").asLong());
      assertThat(old.awaitEnd()).as(old.log()).isEqualTo(OTHER_BUILD);
      Optional<KeyPair> key = Optional.of(sole.key());
      boolean finished = false;
      for (int last = 0; !finished; last++) {
        HomeLayout home = new HomeLayout(directory.resolve("heir-" + last));
        Directories.copy(sole.home(), home.root());
        try {
          takeOver(new EndingDisk(last).disk, home.root(), key);
          finished = true;
        } catch (DiskFailure ended) {
          takeOver(new FileDisk(), home.root(), key);
        }
        GenesisPairId pair = MainnetHandover.findMainnetPair(new FileDisk(), home).orElseThrow();
        assertThat(ChainKind.values())
            .as("ended after change " + last)
            .allMatch(
                kind -> new InheritedStores(new FileDisk(), home).hasFinishedStore(pair, kind));
      }

      Address own = new Address(NetworkId.MAINNET, key.get().publicKey());
      try (Adn.RunningNode node = mainnet(sole.home(), "heir-mainnet")) {
        sole.until(node, "/mainnet/delta/block/1", a -> a.status() == 200);
        JsonNode account =
            sole.get(node, "/mainnet/program/credits.alpha/mapping/account/" + own).body();
        assertThat(account.at("/value/next_sequence").asLong())
            .as("proposal, vote and readiness")
            .isEqualTo(3);
      }
    }
  }

  @Test
  void aHomeOnSeveralVolumesGoesOnAsMainnet() throws IOException {
    Path home = copy("volumes");
    HomeLayout layout = new HomeLayout(home);
    try (TestVolumes volumes = new TestVolumes()) {
      for (Path folder : List.of(layout.chains(), layout.journal(), layout.signing())) {
        volumes.mount(folder, "size=2g");
      }
      volumes.bind(home.resolve("config"), "ro");
      try (TestVolumes small = new TestVolumes()) {
        small.mount(layout.archive().root(), "size=1m");
        assertThatThrownBy(() -> takeOver(new FileDisk(), home))
            .isInstanceOfSatisfying(
                OperatorError.class,
                error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NO_ROOM));
      }
      volumes.mount(layout.archive().root(), "size=2g");

      SoleValidator asked = SoleValidator.of(home);
      try (Adn.RunningNode node = mainnet(home, "volumes")) {
        asked.until(node, "/mainnet/alpha/height/latest", a -> a.status() == 200);
      }
      try (Adn.RunningNode node = testnet(layout.archive().root(), "volumes-old", "--archive")) {
        asked.until(node, "/testnet/alpha/block/" + activation, a -> a.status() == 200);
      }
    }
  }

  /** Links make the handover copy its files, as mount points do. */
  @Test
  @Tag("full")
  void aHandoverThatCopiesAndEndsAnywhereIsFinishedByTheNextStart() throws IOException {
    Path whole = linked("linked");
    EndingDisk counted = new EndingDisk(Integer.MAX_VALUE);
    takeOver(counted.disk, whole);

    for (int last = 0; last < counted.changes(); last++) {
      Path home = linked("linked-" + last);
      EndingDisk disk = new EndingDisk(last);
      assertThatThrownBy(() -> takeOver(disk.disk, home)).isInstanceOf(DiskFailure.class);
      takeOver(new FileDisk(), home);
      assertThat(content(home)).as("ended after change " + last).isEqualTo(content(whole));
      assertThat(anchor(home)).isEqualTo(anchor(whole));
      assertThat(new HomeLayout(home).journal()).isSymbolicLink().isEmptyDirectory();
    }
  }

  /** Returns a copy of the home whose journal and old Alpha blocks are links. */
  private static Path linked(String name) throws IOException {
    HomeLayout home = new HomeLayout(copy(name));
    GenesisPairId old =
        new MainnetHandover(new FileDisk(), home, Ed25519.verifier())
            .findPairForArchiveMode()
            .orElseThrow();
    TestVolumes.link(home.journal(), directory.resolve(name + "-journal"));
    TestVolumes.link(home.blocks(old, ChainKind.ALPHA), directory.resolve(name + "-blocks"));
    return home.root();
  }

  @Test
  void aHandoverThatEndedBeforeItMovedThePointerIsFinishedByTheOldBuild() throws IOException {
    Path home = copy("old-pointer");
    HomeLayout layout = new HomeLayout(home);
    ChainPointer pointer = new ChainPointer(new FileDisk(), layout);
    Optional<GenesisPairId> successor = pointer.read();
    ChainDirectory.readAllPairs(new FileDisk(), layout).stream()
        .map(GenesisPair::id)
        .filter(pair -> !successor.equals(Optional.of(pair)))
        .forEach(pointer::pointAt);

    assertThat(OtherBuild.run(BuildInfo.Kind.MAINNET, "start", "--home", "" + home).exitCode())
        .isEqualTo(WRONG_BUILD);
    try (Adn.RunningNode node = testnet(home, "old-pointer")) {
      assertThat(node.awaitEnd()).as(node.log()).isEqualTo(OTHER_BUILD);
    }

    assertThat(pointer.read()).isEqualTo(successor);
  }

  @Test
  void theArchiveGetsTheFilesThatTheConfigurationIncludes() throws IOException {
    HomeLayout home = new HomeLayout(copy("includes"));
    Files.writeString(home.config().resolveSibling("local.conf"), "adn.rest.port = 0");
    Files.writeString(home.config(), "include file(\"local.conf\")", StandardOpenOption.APPEND);
    takeOver(new FileDisk(), home.root());
    assertThat(home.archive().config().resolveSibling("local.conf")).exists();
  }

  @Test
  void onlyWhatCertificatesProveFromThePinsIsTakenOver() throws IOException {
    Path home = copy("unproven");
    HomeLayout layout = new HomeLayout(home);
    HomeTree before = HomeTree.of(home);
    GenesisPairId pair = MainnetHandover.findMainnetPair(new FileDisk(), layout).orElseThrow();
    MainnetHandover handover = new MainnetHandover(new FileDisk(), layout, Ed25519.verifier());
    Pins pins = pins(home);
    SortedSet<PublicKey> others = new TreeSet<>(pins.governors());
    others.add(KeyPair.generate(new SecureRandom()).publicKey());

    assertThatThrownBy(
            () ->
                handover.verifyAndArchiveOldChains(
                    new Pins(pins.network(), pins.generation(), others),
                    pair,
                    validator.map(ValidatorKeys::of),
                    Retention.STANDARD,
                    0))
        .isInstanceOf(StoreDamage.class)
        .hasMessageContaining("no chain of upgrade certificates");
    assertThat(HomeTree.of(home)).isEqualTo(before);

    for (String name : new FileDisk().list(layout.certificates())) {
      Files.delete(layout.certificates().resolve(name));
    }
    // An empty folder may be the mount point of a late volume.
    assertThat(
            OtherBuild.run(BuildInfo.Kind.MAINNET, "start", "--home", home.toString()).exitCode())
        .isEqualTo(ExitCode.NOT_READY);
    Files.delete(layout.certificates());
    Adn.Outcome refused =
        OtherBuild.run(BuildInfo.Kind.MAINNET, "start", "--home", home.toString());
    assertThat(refused.exitCode()).isEqualTo(SAFETY_STOP);
    assertThat(refused.complaints())
        .singleElement()
        .asString()
        .contains("no chain of upgrade certificates");
  }

  /** Takes over the home, as the mainnet build does when it starts. */
  private static void takeOver(Disk disk, Path home) {
    takeOver(disk, home, validator);
  }

  private static void takeOver(Disk disk, Path home, Optional<KeyPair> key) {
    HomeLayout layout = new HomeLayout(home);
    GenesisPairId pair = MainnetHandover.findMainnetPair(disk, layout).orElseThrow();
    StartCheck.run(new FileDisk(), layout);
    new MainnetHandover(disk, layout, Ed25519.verifier())
        .verifyAndArchiveOldChains(
            pins(home), pair, key.map(ValidatorKeys::of), Retention.STANDARD, 0);
  }

  private static JournalAnchor anchor(Path home) {
    return JournalAnchor.CODEC
        .decode(JournalAnchorFile.read(new HomeLayout(home)).orElseThrow())
        .orThrow();
  }

  private static Pins pins(Path home) {
    try {
      return PinFile.read(home.resolve("config").resolve("pins.json"));
    } catch (ConfigException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the hashes of a home's files. It skips quarantined files, and journal anchor files
   * because they contain a write counter.
   */
  private static Map<String, Hash> content(Path home) {
    Map<String, Hash> files = new TreeMap<>(HomeTree.of(home).files());
    files
        .keySet()
        .removeIf(
            name ->
                name.endsWith("journal.anchor")
                    || name.endsWith("claim")
                    || name.contains("quarantine"));
    return files;
  }

  /**
   * Runs a testnet with one governor until it approves mainnet and exits with code 20. Returns the
   * proposal.
   */
  private static JsonNode approve() throws IOException {
    // Accounts outside the genesis, which a late joiner must also get from the archive.
    Path accounts =
        Files.writeString(
            directory.resolve("accounts"), new Address(NetworkId.TESTNET, Actors.v(1)) + "=1");
    List<String> options = new ArrayList<>(ChainTiming.ON_DEMAND.options(NetworkId.TESTNET));
    options.addAll(List.of("--accounts", accounts.toString()));
    try (SoleValidator sole = SoleValidator.create(directory, NetworkId.TESTNET, options)) {
      Adn.RunningNode node = sole.started(testnet(sole.home(), "testnet"));
      JsonNode proposed = sole.approve();
      sole.runTo(proposed.path("activation_height").asLong());
      assertThat(node.awaitEnd()).as(node.log()).isEqualTo(OTHER_BUILD);
      return proposed;
    }
  }

  private static void command(Object... arguments) {
    SoleValidator.command(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
  }

  /** Starts a node of the mainnet build. */
  private static Adn.RunningNode mainnet(Path home, String log, String... options) {
    Path upgrades = mainnet.resolve("org/alphadelta/app/Upgrades.class");
    return Adn.RunningNode.start(
        OtherBuild.class.getName(),
        Lists.asList(
            "-D" + OtherBuild.PROPERTY + "=MAINNET",
            "-D" + OtherBuild.UPGRADES + "=" + upgrades,
            options),
        home,
        directory.resolve(log + ".log"));
  }

  /** Starts a node of the network-upgrades build. */
  private static Adn.RunningNode testnet(Path home, String log, String... more) {
    return Adn.RunningNode.start(
        OtherBuild.class.getName(),
        List.of("-D" + OtherBuild.PROPERTY + "=NETWORK_UPGRADES"),
        home,
        directory.resolve(log + ".log"),
        more);
  }

  private static Adn.Outcome upgrades(String... arguments) {
    return OtherBuild.run(BuildInfo.Kind.NETWORK_UPGRADES, arguments);
  }

  private static void theFeedCrossesTheHandover(SoleValidator asked, Adn.RunningNode node) {
    JsonNode block = asked.get(node, "/testnet/alpha/block/1").body();
    PublicKey payer = Address.parse(NetworkId.TESTNET, block.findValue("sender").asString()).key();
    String feed = "/testnet/account/" + new Address(NetworkId.TESTNET, payer) + "/transfers";
    JsonNode old = asked.until(node, feed, a -> a.status() != 503).body();
    assertThat(old.findValuesAsString("type"))
        .as(old.toString())
        .containsSubsequence("balance", "transfer", "upgrade");
    JsonNode next = asked.get(node, feed + "?cursor=" + old.path("cursor").asString()).body();
    assertThat(next.at("/entries/0/chain/network").asString()).isEqualTo("mainnet");
    JsonNode found =
        asked.get(node, "/network/alpha/transaction/" + old.findValue("id").asString()).body();
    assertThat(found.at("/chain/network").asString()).isEqualTo("testnet");
    Path pins = new HomeLayout(handedOver).pins();
    new Cli()
        .type("tx show %s --node %s", old.findValue("id").asString(), node.rest())
        .exitsWith(0);
    assertThat(
            new Cli()
                .type(
                    "account history %s --chain alpha --node %s --pins %s",
                    new Address(NetworkId.TESTNET, payer), node.rest(), pins)
                .exitsWith(0)
                .out())
        .contains(old.findValue("id").asString(), "mainnet g0 alpha");
  }
}
