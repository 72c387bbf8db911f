package org.alphadelta.app;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.Volumes;

/**
 * Runs the archive of a mainnet home as a child process, and restarts it after a failure. Nothing
 * that happens to the archive or its volume holds up the node. The child ends when its input does,
 * so it does not outlive a node that is killed.
 */
final class ArchiveKeeper {
  static final String END_WITH_INPUT = "--end-with-input";

  private static final String VARIABLE = "ADN_ARCHIVE";
  private static final Pattern PORTS = Pattern.compile("(\\d{1,5}) +(\\d{1,5})");
  private static final int MAX_PORT = 65_535;
  private static final Duration PAUSE = Duration.ofSeconds(15);
  private static final Duration ANSWER_PATIENCE = Duration.ofSeconds(10);
  private static final Duration STOP_PATIENCE = Duration.ofSeconds(30);

  /** Somebody has stopped the archive, which is no failure. */
  private static final Set<Integer> STOP_CODES =
      Set.of(ExitCode.DONE, StopSignal.SIGINT.exitCode(), StopSignal.SIGTERM.exitCode());

  /** The next start would fail in the same way. */
  private static final Set<Integer> REFUSAL_CODES =
      Set.of(ExitCode.USAGE, ExitCode.SAFETY_STOP, ExitCode.WRONG_BUILD);

  private final MonotonicClock clock = MonotonicClock.system();
  private final Launcher launcher;
  private final NodeConfig config;
  private final HomeLayout archive;
  private final int peerPort;
  private final int restPort;
  private Optional<Process> child = Optional.empty();
  private boolean isEnding;

  /** Until when the status shows a failure. A new process must outlast {@link #PAUSE} to end it. */
  private volatile long failedUntilMillis = Long.MIN_VALUE;

  ArchiveKeeper(Launcher launcher, NodeConfig config, int peerPort, int restPort) {
    this.launcher = launcher;
    this.config = config;
    this.archive = config.home().archive();
    this.peerPort = peerPort;
    this.restPort = restPort;
  }

  /**
   * Returns empty if the operator runs the archive, or wants none, or if its build is not
   * installed. Fails with exit code 2 if {@value #VARIABLE} is malformed.
   */
  static Optional<ArchiveKeeper> plan(NodeConfig config, Map<String, String> environment) {
    String given = environment.getOrDefault(VARIABLE, "").strip();
    if (given.equals("no")) {
      return Optional.empty();
    }
    Matcher ports = PORTS.matcher(given.isEmpty() ? "4131 4181" : given);
    if (!ports.matches() || Math.max(port(ports, 1), port(ports, 2)) > MAX_PORT) {
      throw OperatorError.usage(
          VARIABLE, "'" + given + "'", "a peer port and a REST port, such as '4131 4181', or 'no'");
    }
    return Launcher.ofProcessIfItChose()
        .filter(script -> script.findMissingJar(BuildInfo.Kind.NETWORK_UPGRADES).isEmpty())
        .map(script -> new ArchiveKeeper(script, config, port(ports, 1), port(ports, 2)));
  }

  private static int port(Matcher ports, int group) {
    return Digits.toInt(ports.group(group));
  }

  /** Makes this process, which is such a child, stop in order when its parent has gone. */
  static void exitWhenInputEnds() {
    Runnable watch =
        () -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException broken) {
            // That is an end too.
          }
          System.exit(ExitCode.DONE);
        };
    Thread.ofPlatform().daemon().name("parent").start(watch);
  }

  /** Starts the archive in the background, if the home has one that serves anything. */
  void start(Upkeep upkeep) {
    PublicText reason = PublicText.of("late validators cannot catch up from this node");
    upkeep.watch(new Upkeep.Failure(UpkeepTask.ARCHIVE, reason), this::hasFailed);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopChild, "stop-archive"));
    Thread.ofPlatform().daemon().name("archive").start(() -> keepRunning(PAUSE));
  }

  boolean hasFailed() {
    return clock.millis() < failedUntilMillis;
  }

  void keepRunning(Duration pause) {
    String told = "";
    try {
      while (true) {
        Optional<String> problem = tryToRun();
        if (problem.isEmpty()) {
          return;
        }
        if (!problem.get().equals(told)) {
          told = problem.get();
          warn("the archive does not run, and is tried again every 15 s: " + told);
        }
        Thread.sleep(pause);
      }
    } catch (IOException | InterruptedException | RuntimeException failure) {
      failedUntilMillis = Long.MAX_VALUE;
      warn(
          "the archive stays stopped until this node starts again, because it cannot be started: "
              + failure.getMessage());
    }
  }

  /** Returns why the archive does not run, if another try may help. */
  private Optional<String> tryToRun() throws IOException, InterruptedException {
    Path root = archive.root();
    if (Files.exists(root) ? Volumes.isEmptyFolder(root) : Files.isSymbolicLink(root)) {
      failedUntilMillis = Long.MAX_VALUE;
      return Optional.of(root + " is empty or leads nowhere. Mount its volume, or delete it.");
    }
    if (!hasChains()) {
      failedUntilMillis = Long.MIN_VALUE;
      return Optional.empty();
    }
    Optional<BindFailure> unusable =
        PortCheck.findBindFailure(BindHosts.forPeers(config), peerPort);
    if (unusable.isEmpty()) {
      return runChild();
    }
    // Several nodes of one machine take turns, because peers try only one port. That is no failure.
    if (restPort != 0 && isServedByAnotherProcess()) {
      failedUntilMillis = Long.MIN_VALUE;
      return Optional.of("another process serves its chains, and port " + peerPort + " is taken");
    }
    failedUntilMillis = Long.MAX_VALUE;
    return Optional.of(unusable.get().getMessage() + " " + VARIABLE + " sets the archive's ports.");
  }

  private boolean isServedByAnotherProcess() {
    try {
      // A certificate rarely names the local address, but a machine's nodes usually share one.
      NodeHttpClient other =
          NodeHttpClient.withPinnedCertificate(
              config.rest().localUrl(restPort),
              RestSettings.of(config).tls().map(PemTls::fingerprint));
      try {
        PairJson served = other.get("/network/genesis/hash", PairJson.class, ANSWER_PATIENCE);
        return new ChainPointer(new ReadOnlyDisk(), archive)
            .readIfIntact()
            .map(PairJson::of)
            .filter(served::equals)
            .isPresent();
      } finally {
        other.shutdown();
      }
    } catch (OperatorError noArchive) {
      return false;
    }
  }

  private boolean hasChains() {
    return Files.exists(archive.currentPairFile())
        && archive.pairNamesWithBlocks(new ReadOnlyDisk()).stream()
            .anyMatch(name -> Files.isDirectory(archive.chains().resolve(name)));
  }

  /** Runs the archive until it ends. Returns why it did, if another start may help. */
  private Optional<String> runChild() throws IOException, InterruptedException {
    Optional<Process> started = startChild();
    if (started.isEmpty()) {
      return Optional.empty();
    }
    failedUntilMillis = Math.min(failedUntilMillis, clock.millis() + PAUSE.toMillis());
    String lastLine;
    // The archive keeps its log in its own home.
    try (BufferedReader output = started.get().inputReader(StandardCharsets.UTF_8)) {
      lastLine = output.lines().reduce("", (earlier, later) -> later);
    }
    int code = started.get().waitFor();
    failedUntilMillis = STOP_CODES.contains(code) ? Long.MIN_VALUE : Long.MAX_VALUE;
    String reason = "it has ended with exit code " + code + ", after this line: " + lastLine;
    if (!STOP_CODES.contains(code) && !REFUSAL_CODES.contains(code)) {
      return Optional.of("it has ended with exit code " + code + "; see " + archive.recentLog());
    }
    warn("the archive stays stopped until this node starts again, because " + reason);
    return Optional.empty();
  }

  private synchronized Optional<Process> startChild() throws IOException {
    if (isEnding) {
      return Optional.empty();
    }
    ProcessBuilder builder =
        new ProcessBuilder(
                List.of(
                    launcher.script().toString(),
                    "start",
                    "--archive",
                    END_WITH_INPUT,
                    "--home=" + archive.root()))
            .redirectErrorStream(true);
    builder.environment().put("ADN_P2P_PORT", String.valueOf(peerPort));
    builder.environment().put("ADN_REST_PORT", String.valueOf(restPort));
    builder.environment().put("ADN_ADMIN_PORT", "0");
    child = Optional.of(builder.start());
    LogCode.NODE_ARCHIVE_STARTED.log(
        "the archive serves the earlier chains as process {}, on ports {} and {}; its log is {}",
        child.get().pid(),
        peerPort,
        restPort,
        archive.recentLog());
    return child;
  }

  private synchronized void warn(String message) {
    if (!isEnding && StopSignal.received().isEmpty()) {
      LogCode.NODE_ARCHIVE_STOPPED.log("{}", message);
    }
  }

  private synchronized void stopChild() {
    isEnding = true;
    try {
      if (child.isPresent()) {
        child.get().toHandle().destroy();
        if (!child.get().waitFor(STOP_PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
          child.get().destroyForcibly();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
