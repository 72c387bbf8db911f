package org.alphadelta.harness;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;
import com.google.common.collect.Streams;
import com.google.common.base.Strings;
import com.google.common.base.Splitter;
import java.time.Duration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.net.URI;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.IntStream;
import java.util.function.IntConsumer;
import java.util.function.Function;
import java.util.List;

/** Real members of etcd on loopback, with the settings that {@code adn cluster etcd} writes. */
public final class EtcdCluster implements Etcd {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(200);

  private final Terminal terminal;
  private final Processes processes;
  private final Path folder;
  private final List<String> names;
  private final Function<String, Path> logs;

  /**
   * Starts nothing yet.
   *
   * @param folder written by {@link #writeSettings} with the same names, which the processes get too
   * @param logs returns the log file of a process
   */
  public EtcdCluster(Terminal terminal, Processes processes, Path folder, List<String> names, Function<String, Path> logs) {
    this.terminal = terminal;
    this.processes = processes;
    this.folder = folder;
    this.names = List.copyOf(names);
    this.logs = logs;
  }

  public static boolean isInstalled() {
    return Stream.of("etcd", "etcdctl").allMatch(program ->
        Splitter.on(':').splitToStream(Strings.nullToEmpty(System.getenv("PATH"))).anyMatch(one -> Files.isExecutable(Path.of(one, program))));
  }

  /** Gives each member two free ports, searching from {@code nearPort}. */
  public static void writeSettings(Terminal terminal, Path folder, List<String> names, int nearPort) {
    List<String> members = names.stream().map(name -> name + "=127.0.0.1:" + reserveAdjacentPorts(nearPort)).toList();
    terminal.adn("cluster etcd --out %s %s", folder, members);
  }

  private static int reserveAdjacentPorts(int nearPort) {
    List<Integer> pair;
    do {
      pair = Ports.free(2, nearPort);
    } while (pair.getLast() != pair.getFirst() + 1);
    return pair.getFirst();
  }

  /** Starts all members, and waits until they have a leader. */
  public void startAll() {
    IntStream.range(0, names.size()).forEach(this::start);
    try (Register etcd = EtcdRegister.connect(EtcdAccess.read(folder))) {
      if (!Waiting.until(PATIENCE, POLL, () -> etcd.inspect().healthy() == names.size())) {
        throw new MissionFailed("etcd has not started; see " + logs.apply(names.getFirst()));
      }
    }
  }

  @Override
  public void start(int member) {
    String name = names.get(member);
    String script = "cd " + SystemCommand.quoted(List.of(folder.resolve(name).toString())) + " && exec etcd --config-file etcd.yml";
    terminal.logWithoutRunning("(" + script + ") &");
    processes.start(name, List.of("sh", "-c", script), logs.apply(name));
  }

  @Override
  public void kill(int member) {
    String name = names.get(member);
    processes.pid(name).ifPresent(pid -> terminal.logWithoutRunning("kill -9 " + pid + "   # " + name));
    processes.kill(name);
  }

  @Override
  public void setFrozen(int member, boolean frozen) {
    processes.newest(names.get(member)).filter(Process::isAlive).ifPresent(process -> processes.freeze(process, frozen));
  }

  @Override
  public Runnable takeSnapshot() {
    Path file = folder.resolve("snapshot.db");
    List<URI> endpoints = EtcdAccess.read(folder).endpoints();
    terminal.shell("cd %s && etcdctl --endpoints %s --cacert ca.pem --cert client.pem --key client.key snapshot save %s", folder, endpoints.getFirst(), file);
    List<String> peers = endpoints.stream().map(one -> "https://127.0.0.1:" + (one.getPort() + 1)).toList();
    String all = Streams.zip(names.stream(), peers.stream(), (name, peer) -> name + "=" + peer).collect(Collectors.joining(","));
    return () -> replaceData(member ->
        terminal.shell("etcdctl snapshot restore %s --name %s --initial-cluster %s --initial-advertise-peer-urls %s --data-dir %s",
            file, names.get(member), all, peers.get(member), dataOf(member)));
  }

  @Override
  public void wipe() { replaceData(member -> {}); }

  private void replaceData(IntConsumer refill) {
    for (int member = 0; member < names.size(); member++) {
      kill(member);
      terminal.shell("rm -r %s", dataOf(member));
      refill.accept(member);
    }
    startAll();
  }

  private Path dataOf(int member) { return folder.resolve(names.get(member)).resolve("data"); }
}
