package org.alphadelta.bench;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.app.Main;
import org.alphadelta.bench.load.Load;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.load.Via;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Trains the JVM's ahead-of-time (AOT) cache for a node. The cache holds loaded and linked classes
 * (JEP 483) and method profiles (JEP 515), so a node starts sooner and compiles its hot code at
 * once. One validator of a throwaway network on the loopback address records both under load.
 */
final class Training {
  /** With three validators every vote is needed, so the slow recording one cannot fall behind. */
  private static final int VALIDATORS = 3;

  private static final int SENDERS = 1_000;
  private static final int ACCOUNTS = 10_000;
  private static final int SECONDS_PER_LOAD = 6;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final List<Load> LOADS =
      List.of(
          new Load(50, Via.REST),
          new Load(50, Via.BATCH, /* isRemote= */ true, /* waits= */ true),
          new Load(SENDERS, Via.BATCH, /* isRemote= */ false, /* waits= */ true),
          new Load(1, Via.REST, /* isRemote= */ false, /* waits= */ true));

  /**
   * The cache notes which methods were queued for the optimizing compiler. These options queue a
   * method early, however long the queue is, so that seconds of training stand for minutes of load.
   */
  private static final List<String> RECORDING =
      List.of(
          "-XX:AOTMode=record",
          "-XX:TieredStopAtLevel=4",
          "-XX:CompileThresholdScaling=0.1",
          "-XX:Tier4InvocationThreshold=1500", // a tenth of a node's own gives too short profiles
          "-XX:Tier3DelayOn=100000",
          "-XX:Tier3LoadFeedback=100000",
          "-XX:Tier4LoadFeedback=100000");

  /** The cache gets no machine code, which could crash a node on another kind of processor. */
  private static final List<String> ASSEMBLY =
      List.of(
          "-XX:AOTMode=create",
          "-XX:TieredStopAtLevel=4",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTAdapterCaching");

  private final Launch launch = Launch.ofBuiltJar();
  private final Consumer<String> progress;

  Training(Consumer<String> progress) {
    this.progress = progress;
  }

  /**
   * Gives a benchmark's nodes the cache that an operator's node has, by training it if needed. If
   * that fails, the benchmark runs without a cache and says so.
   */
  void beforeBenchmark() {
    Optional<Path> cache = Launch.aotCache(System.getProperties());
    try {
      if (cache.isPresent()) {
        update(cache.get());
      }
    } catch (IOException | IllegalStateException e) {
      progress.accept("The nodes run without an AOT cache, because its training failed: " + e);
    }
  }

  /**
   * Trains a cache into this file, unless the JVM accepts the file as it is. Concurrent callers
   * wait for one training, and a starting node never sees a part of the file.
   *
   * @throws IOException if the folder is not writable or the throwaway network fails
   * @throws IllegalStateException if the JVM cannot assemble the cache
   */
  void update(Path cache) throws IOException {
    if (isAccepted(cache)) {
      return;
    }
    Path draft = Path.of(cache + ".new");
    try (FileChannel file =
            FileChannel.open(
                Path.of(cache + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = file.lock();
        TemporaryFolder folder = TemporaryFolder.create()) {
      if (isAccepted(cache)) {
        return;
      }
      progress.accept("Training the AOT cache " + cache + ". This takes about a minute.");
      Files.deleteIfExists(cache);
      String recording = "-XX:AOTConfiguration=" + folder.path().resolve("recording");
      recordProfile(folder.path(), recording);
      try {
        runJvm(concat(ASSEMBLY, recording, "-XX:AOTCache=" + draft));
        try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
          written.force(true); // A start does not verify the cache's checksum.
        }
        Files.move(draft, cache, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    }
  }

  private boolean isAccepted(Path cache) {
    if (!launch.isCurrent(cache)) {
      return false;
    }
    try {
      runJvm(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache, "-XX:+VerifySharedSpaces"));
      return true;
    } catch (IllegalStateException refused) {
      return false;
    }
  }

  private void recordProfile(Path folder, String recording) throws IOException {
    List<KeyPair> senders = Senders.accounts(SENDERS);
    List<PublicKey> accounts = Senders.padded(senders, ACCOUNTS);
    NetworkId kind =
        OtherBuilds.isNeededFor(NetworkId.DEVNET) ? NetworkId.MAINNET : NetworkId.DEVNET;
    List<String> timing = LiveNetwork.withoutPause(LoadedNetwork.BLOCK_INTERVAL_MILLIS);
    try (TrainingEtcd etcd = new TrainingEtcd();
        LiveNetwork network = LiveNetwork.found(folder, kind, VALIDATORS, accounts, timing)) {
      LiveMember recorder = network.members().getFirst();
      moveSigningState(recorder, kind, new EtcdAccess(folder, List.of(etcd.endpoint())));
      network.start(recorder, Main.class, concat(RECORDING, recording));
      network.members().stream().skip(1).forEach(network::start);
      LoadedNetwork.awaitBlocks(network, network.members(), START_TIMEOUT);
      LoadedNetwork loaded =
          new LoadedNetwork(
              network,
              network.members(),
              network.members(),
              new Senders(network.pair().chain(ChainKind.ALPHA), senders, VALIDATORS));
      for (Load load : LOADS) {
        loaded.exercise(load, SECONDS_PER_LOAD);
      }
    }
  }

  /**
   * Makes the recorder sign like a machine of a cluster, which runs nearly all the code of a lone
   * validator too. It gets no siblings, because every node would then load Akka Cluster at its
   * start.
   */
  private static void moveSigningState(LiveMember recorder, NetworkId kind, EtcdAccess etcd)
      throws IOException {
    HomeLayout home = new HomeLayout(recorder.home());
    new SignerSetup(home.builtInSigner(), OperatorCommands::json)
        .run("init", "--network", kind.label(), "--from", home.root().toString(), "--yes");
    Files.writeString(
        etcd.folder().resolve(EtcdAccess.ENDPOINTS), etcd.endpoints().getFirst() + "\n");
    new StateSharing(SignerHome.of(home.builtInSigner())).moveToEtcd(etcd, recorder.name());
    Files.writeString(
        home.config(), RemoteSignerKeys.BUILT_IN.key() + " = true\n", StandardOpenOption.APPEND);
  }

  /** Runs {@code adn version} with a node's options and class path, and with these options. */
  private void runJvm(List<String> options) {
    SystemCommand.run(launch.withOptions(options).adn(List.of("version"), false));
  }

  private static List<String> concat(List<String> options, String... more) {
    List<String> all = new ArrayList<>(options);
    all.addAll(List.of(more));
    return all;
  }
}
