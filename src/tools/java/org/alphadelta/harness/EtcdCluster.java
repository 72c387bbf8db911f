package org.alphadelta.harness;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.operator.cluster.EtcdSetup;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;

/**
 * A real etcd on loopback, with the settings and certificates that {@code adn cluster etcd} writes.
 * It needs the programs {@code etcd} and {@code etcdctl}. Members are numbered from 0, and all
 * methods block.
 */
public final class EtcdCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Path folder;
  private final List<EtcdSetup.Member> members = new ArrayList<>();
  private final Map<Integer, Process> running = new ConcurrentHashMap<>();

  private EtcdCluster(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  public static boolean isInstalled() {
    return Stream.of("etcd", "etcdctl")
        .allMatch(
            program ->
                Splitter.on(':')
                    .splitToStream(System.getenv().getOrDefault("PATH", ""))
                    .anyMatch(place -> Files.isExecutable(Path.of(place, program))));
  }

  /** Writes a new folder, starts one or three members, and waits until they have a leader. */
  public static EtcdCluster start(Path folder, int size) throws IOException {
    EtcdCluster etcd = new EtcdCluster(folder);
    while (etcd.members.size() < size) {
      List<Integer> ports = Ports.free(2, folder.hashCode() >>> 16);
      if (ports.get(1) == ports.get(0) + 1) {
        etcd.members.add(
            new EtcdSetup.Member(
                "e" + etcd.members.size(), new ListenAddress("127.0.0.1", ports.get(0))));
      }
    }
    new EtcdSetup(etcd.folder, new SecureRandom()).write(etcd.members, false);
    etcd.startAll();
    return etcd;
  }

  /** Returns the value for the option {@code --etcd}. */
  public Path folder() {
    return folder;
  }

  /** Returns a member's folder, which has its settings, its data and its log. */
  public Path folderOf(int member) {
    return folder.resolve(members.get(member).name());
  }

  /** Starts a member, unless it runs. It does not wait for it. */
  public void start(int member) {
    running.computeIfAbsent(member, this::launch);
  }

  private Process launch(int member) {
    try {
      return new ProcessBuilder("etcd", "--config-file", "etcd.yml")
          .directory(folderOf(member).toFile())
          .redirectErrorStream(true)
          .redirectOutput(
              ProcessBuilder.Redirect.appendTo(folderOf(member).resolve("log").toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the members that do not run, and waits until all know a leader. */
  public void startAll() {
    IntStream.range(0, members.size()).forEach(this::start);
    try (Register register = EtcdRegister.connect(EtcdAccess.read(folder))) {
      if (!Waiting.until(PATIENCE, () -> register.inspect().healthy() == members.size())) {
        close();
        throw new IllegalStateException("etcd has not started; see the logs in " + folder);
      }
    }
  }

  public void kill(int member) {
    Process process = running.remove(member);
    if (process != null) {
      process.destroyForcibly();
      Waiting.until(PATIENCE, () -> !process.isAlive());
    }
  }

  public void setFrozen(int member, boolean frozen) {
    Optional.ofNullable(running.get(member))
        .ifPresent(
            process ->
                SystemCommand.run(
                    List.of("sh", "-c", "kill -" + (frozen ? "STOP " : "CONT ") + process.pid())));
  }

  /** Runs {@code etcdctl} against one member, and returns its output. It must succeed. */
  public String control(int member, String... arguments) {
    List<String> command = new ArrayList<>(List.of("etcdctl"));
    command.add("--endpoints=https://" + members.get(member).address());
    command.add("--cacert=" + folder.resolve(EtcdAccess.AUTHORITY));
    command.add("--cert=" + folder.resolve(EtcdAccess.CERTIFICATE));
    command.add("--key=" + folder.resolve(EtcdAccess.KEY));
    command.addAll(List.of(arguments));
    return SystemCommand.run(command);
  }

  /** Returns the leader. All members must be running. */
  public int findLeader() {
    return IntStream.range(0, members.size())
        .filter(
            one ->
                Splitter.on(", ")
                    .splitToList(control(one, "endpoint", "status"))
                    .get(4)
                    .equals("true"))
        .findFirst()
        .orElseThrow();
  }

  /** Takes a snapshot, and returns how to put all members back to it. */
  public Runnable takeSnapshot() {
    Path file = folder.resolve("snapshot-" + UUID.randomUUID());
    control(running.keySet().iterator().next(), "snapshot", "save", file.toString());
    return () -> {
      deleteData();
      String all =
          members.stream()
              .map(one -> one.name() + "=" + peerUrlOf(one))
              .collect(Collectors.joining(","));
      for (int member = 0; member < members.size(); member++) {
        control(
            member,
            "snapshot",
            "restore",
            file.toString(),
            "--name=" + members.get(member).name(),
            "--data-dir=" + folderOf(member).resolve("data"),
            "--initial-cluster=" + all,
            "--initial-advertise-peer-urls=" + peerUrlOf(members.get(member)));
      }
      startAll();
    };
  }

  private static String peerUrlOf(EtcdSetup.Member member) {
    return "https://127.0.0.1:" + (member.address().port() + 1);
  }

  /** Gives all members empty disks, and starts them. */
  public void wipe() {
    deleteData();
    startAll();
  }

  private void deleteData() {
    close();
    for (int member = 0; member < members.size(); member++) {
      new FileTree(new FileDisk(), folderOf(member).resolve("data")).delete();
    }
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }
}
