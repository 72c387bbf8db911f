package org.alphadelta.chaos.nodes;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** What runs beside the nodes: signers, etcd, and archives after a handover. */
public final class Services implements AutoCloseable {

  private final RunContext run;
  private final Map<String, SignerHost> signers = new HashMap<>();
  private final Map<String, Cluster> clusters = new HashMap<>();

  private final Map<String, ClusterEtcd> etcds = new HashMap<>();
  private final Map<String, ClusterPorts> clusterPorts = new HashMap<>();
  private final Map<String, LiveMember> archives = new LinkedHashMap<>();
  private final ListMultimap<String, Process> archiveProcesses = ArrayListMultimap.create();
  private final Set<String> unpowered = new HashSet<>();
  private Optional<Thread> lastWork = Optional.empty();

  public Services(RunContext run) {
    this.run = run;
  }

  /** Gives the founders their signers and clusters, before any node starts. */
  public void setUpSignersAndClusters() throws IOException {
    Stage first = run.scenario().firstStage();
    for (String node : first.committee().members()) {
      if (first.hasSigner(node)) {
        signers.put(node, new SignerHost(run, run.homes().node(node)));
      }
      List<NodeHome> machines =
          first.deployment().machinesOf(node, first.committee()).stream()
              .map(run.homes()::node)
              .toList();
      if (first.isClustered(node)) {
        clusterPorts.put(node, new ClusterPorts(run.scenario(), machines));
        if (first.usesEtcd(node)) {
          etcds.put(node, new ClusterEtcd(run, machines));
        }
        Cluster cluster = new Cluster(run, machines, clusterPorts(node), signer(node));
        clusters.put(node, cluster);
        cluster.initAndAddMachines(etcd(node));
      }
    }
    signers.values().forEach(SignerHost::startOrRestart);
  }

  /** Does blocking work for the loop's thread, after all earlier such work. */
  void runInBackground(Runnable work) {
    Optional<Thread> earlier = lastWork;
    lastWork =
        Optional.of(
            run.loop()
                .runInBackground(
                    "fault of a service",
                    () -> {
                      earlier.ifPresent(Uninterruptibles::joinUninterruptibly);
                      work.run();
                    }));
  }

  public Optional<SignerHost> signer(String node) {
    return Optional.ofNullable(signers.get(node));
  }

  public Optional<Cluster> cluster(String node) {
    return Optional.ofNullable(clusters.get(node));
  }

  public Optional<ClusterEtcd> etcd(String node) {
    return Optional.ofNullable(etcds.get(node));
  }

  ClusterPorts clusterPorts(String node) {
    return Objects.requireNonNull(clusterPorts.get(node), node);
  }

  /**
   * Starts a node's archive once it is complete, as {@code adn-archive.path} does, unless enough
   * archives with all chains run.
   */
  public synchronized void startArchiveIfNeeded(NodeHome node) {
    Path home = node.layout().archive().root();
    if (archives.containsKey(node.name()) && unpowered.remove(node.name())) {
      startArchive(node, Objects.requireNonNull(archives.get(node.name())));
    }
    if (archives.containsKey(node.name())
        || !Files.exists(home.resolve("chains/current"))
        || archives.keySet().stream().filter(this::hasFirstChains).count()
            >= run.scenario().deployment().archives()
        || isDropped(node.layout().archive())) {
      return;
    }
    List<Integer> ports = Ports.free(2, node.member().p2pPort());
    LiveMember archive =
        LiveMember.of(node.name() + "-archive", home, ports.getFirst(), ports.getLast(), "");
    archives.put(node.name(), archive);
    if (Simulation.isActive()) {
      Simulation.registerPeerPortDelay(archive.p2pPort(), run.scenario().deployment().linkDelay());
    }
    unpowered.remove(node.name());
    startArchive(node, archive);
  }

  /** Notes that a power cut has ended a node's archive, which comes back on the same ports. */
  synchronized void onArchivePowerLoss(String node) {
    unpowered.add(node);
  }

  private void startArchive(NodeHome node, LiveMember archive) {
    Path home = archive.home();
    // All archives share one host, so late nodes cannot find them at the usual port.
    String peers =
        run.homes().nodes().stream()
            .filter(
                other ->
                    !run.scenario()
                        .deployment()
                        .sentries()
                        .containsKey(run.scenario().nodeOf(other.name())))
            .map(other -> "127.0.0.1:" + other.member().p2pPort())
            .collect(Collectors.joining(","));
    Process process =
        run.terminal()
            .with("ADN_P2P_PORT", archive.p2pPort())
            .with("ADN_REST_PORT", archive.restPort())
            .with("ADN_P2P_PEERS", peers)
            .start(
                run.processes(),
                archive.name(),
                run.logFile(archive.name()),
                "start --archive --home %s",
                home);
    run.computers().attachProcessToHomeComputer(home, process);
    archiveProcesses.put(node.name(), process);
  }

  /** Returns the exit code of each archive process of a machine that has ended. */
  public synchronized List<Integer> listArchiveExits(String machine) {
    return archiveProcesses.get(machine).stream()
        .filter(process -> !process.isAlive())
        .map(Process::exitValue)
        .toList();
  }

  /** A node that has dropped its first chains, or joined later ones, cannot serve everybody. */
  private boolean hasFirstChains(String machine) {
    HomeLayout archive = run.homes().node(machine).layout().archive();
    GenesisPairId first = run.homes().pair(PairName.SOURCE);
    return Files.exists(archive.genesis(first)) && !Files.exists(archive.droppedMarker(first));
  }

  private static boolean isDropped(HomeLayout archive) {
    return new ChainPointer(new FileDisk(), archive)
        .read()
        .map(archive::droppedMarker)
        .filter(Files::exists)
        .isPresent();
  }

  synchronized void killArchive(String node) {
    Optional.ofNullable(archives.remove(node))
        .map(LiveMember::name)
        .ifPresent(run.processes()::kill);
  }

  @Override
  public void close() {
    lastWork.ifPresent(Uninterruptibles::joinUninterruptibly);

    clusterPorts.values().forEach(ClusterPorts::close);
    signers.values().forEach(SignerHost::closeRelays);
  }

  public synchronized Map<String, LiveMember> archives() {
    return new TreeMap<>(archives);
  }

  /** Lets all processes outlive the run, until those in {@code processes.json} are stopped. */
  public void leaveRunning() {

    run.processes().leaveRunning();
  }
}
