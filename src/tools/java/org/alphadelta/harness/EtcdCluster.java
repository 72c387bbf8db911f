package org.alphadelta.harness;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.ShellWord;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;

/** Real members of etcd on loopback, with the settings that {@code adn cluster etcd} writes. */
public final class EtcdCluster implements Etcd, AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(200);

  private final Terminal terminal;
  private final Processes processes;
  private final Path folder;
  private final List<String> names;
  private final Function<String, Path> logs;

  /**
   * Starts nothing yet.
   *
   * @param folder written by {@link #writeSettings} with the same names, which the processes get
   *     too
   * @param logs returns the log file of a process
   */
  public EtcdCluster(
      Terminal terminal,
      Processes processes,
      Path folder,
      List<String> names,
      Function<String, Path> logs) {
    this.terminal = terminal;
    this.processes = processes;
    this.folder = folder;
    this.names = List.copyOf(names);
    this.logs = logs;
  }

  public static boolean isInstalled() {
    return Stream.of("etcd", "etcdctl").allMatch(EtcdCluster::isOnPath);
  }

  public static boolean isOnPath(String program) {
    return Splitter.on(':')
        .splitToStream(Strings.nullToEmpty(System.getenv("PATH")))
        .anyMatch(one -> Files.isExecutable(Path.of(one, program)));
  }

  /**
   * Writes a new folder for a test, and starts one or three members. The caller must close them.
   */
  public static EtcdCluster start(Path folder, int size) throws IOException {
    Terminal terminal =
        Terminal.open(folder.resolveSibling(folder.getFileName() + ".sh"), command -> {});
    List<String> names = IntStream.range(0, size).mapToObj(member -> "e" + member).toList();
    writeSettings(terminal, folder, names, folder.hashCode());
    EtcdCluster etcd =
        new EtcdCluster(
            terminal, new Processes(), folder, names, name -> folder.resolve(name).resolve("log"));
    etcd.startAll();
    return etcd;
  }

  /** Returns the value for the option {@code --etcd}. */
  public Path folder() {
    return folder;
  }

  /** Gives each member two free ports, searching from {@code nearPort}. */
  public static void writeSettings(
      Terminal terminal, Path folder, List<String> names, int nearPort) {
    List<String> members =
        names.stream().map(name -> name + "=127.0.0.1:" + reserveAdjacentPorts(nearPort)).toList();
    terminal.adn("cluster etcd --out %s %s", folder, members);
  }

  /** Returns the first of two free ports. */
  public static int reserveAdjacentPorts(int nearPort) {
    List<Integer> pair;
    do {
      pair = Ports.free(2, nearPort);
    } while (pair.getLast() != pair.getFirst() + 1);
    return pair.getFirst();
  }

  /** Starts the members that do not run, and waits until all know a leader. */
  public void startAll() {
    IntStream.range(0, names.size()).forEach(this::start);
    awaitHealthy(names::size);
  }

  /** Waits until at least {@code wanted} members know a leader, and returns whether all do. */
  public boolean awaitHealthy(IntSupplier wanted) {
    try (Register etcd = EtcdRegister.connect(EtcdAccess.read(folder))) {
      if (!Waiting.until(
          PATIENCE,
          POLL,
          () -> etcd.inspect(Register.Admission.ANY).healthy() >= wanted.getAsInt())) {
        throw new MissionFailed("etcd has not started; see " + logs.apply(names.getFirst()));
      }
      return etcd.inspect(Register.Admission.ANY).healthy() == names.size();
    }
  }

  @Override
  public void start(int member) {
    String name = names.get(member);
    if (processes.pid(name).isPresent()) {
      return;
    }
    String script =
        "cd "
            + ShellWord.quote(List.of(folder.resolve(name).toString()))
            + " && exec etcd --config-file etcd.yml";
    terminal.logWithoutRunning("(" + script + ") &");
    processes.start(name, List.of("sh", "-c", script), logs.apply(name));
  }

  @Override
  public void kill(int member) {
    String name = names.get(member);
    processes
        .pid(name)
        .ifPresent(pid -> terminal.logWithoutRunning("kill -9 " + pid + "   # " + name));
    processes.kill(name);
  }

  @Override
  public void setFrozen(int member, boolean frozen) {
    processes
        .newest(names.get(member))
        .filter(Process::isAlive)
        .ifPresent(process -> processes.freeze(process, frozen));
  }

  /** Runs {@code etcdctl} against one member. It must succeed. */
  public void control(int member, String... arguments) {
    terminal.shell(
        "(cd %s && etcdctl --endpoints %s --cacert ca.pem --cert client.pem --key client.key %s)",
        folder, EtcdAccess.read(folder).endpoints().get(member), List.of(arguments));
  }

  @Override
  public Runnable takeSnapshot() {
    Path file = folder.resolve("snapshot.db");
    List<URI> endpoints = EtcdAccess.read(folder).endpoints();
    control(0, "snapshot", "save", file.toString());
    List<String> peers =
        endpoints.stream().map(one -> "https://127.0.0.1:" + (one.getPort() + 1)).toList();
    String all =
        Streams.zip(names.stream(), peers.stream(), (name, peer) -> name + "=" + peer)
            .collect(Collectors.joining(","));
    return () ->
        replaceData(
            member ->
                terminal.shell(
                    "etcdctl snapshot restore %s --name %s --initial-cluster %s --initial-advertise-peer-urls %s --data-dir %s",
                    file, names.get(member), all, peers.get(member), dataOf(member)));
  }

  @Override
  public void wipe() {
    replaceData(member -> {});
  }

  private void replaceData(IntConsumer refill) {
    close();
    for (int member = 0; member < names.size(); member++) {
      terminal.shell("rm -r %s", dataOf(member));
      refill.accept(member);
    }
    startAll();
  }

  private Path dataOf(int member) {
    return folder.resolve(names.get(member)).resolve("data");
  }

  @Override
  public void close() {
    IntStream.range(0, names.size()).forEach(this::kill);
  }
}
