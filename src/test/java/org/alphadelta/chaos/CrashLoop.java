package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Waiting;
import org.alphadelta.operator.access.FailedSync;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Repeats an {@link UpgradePart} in the simulator, with one fault each time. A first run lists the
 * node's syncs and other changes to its disk, so a new step of the upgrade gets its cases by
 * itself.
 */
final class CrashLoop {
  private static final int KILLED = 137;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(200);

  /** How long a fault lasts if the node neither exits nor reports a blocked upgrade. */
  private static final Duration FAULT_TIME = Duration.ofSeconds(5);

  /** These come with each block or poll, so only their first syncs are struck. */
  private static final Pattern ROUTINE =
      Pattern.compile("(consensus.log|\\.state|blocks|pages|anchor|preflight.new)$");

  private static final int ROUTINE_SYNCS = 2;
  private static final String EVENT = "sync journal";
  private static final Pattern HASH = Pattern.compile("[a-z0-9]{40,}|[0-9a-f]{8,}");

  private enum Fault implements Labeled {
    KILL("(sync|write|append) .*"),
    FAILED_SYNC("sync .*"),
    FULL_DISK("(create|write|append|mkdirs) .*"),
    NO_PERMISSION("(create|mkdirs|rename|delete) .*"),
    PARAMETERS_GONE(EVENT),
    PARAMETERS_DAMAGED(EVENT);

    private final String points;

    Fault(String points) {
      this.points = points;
    }
  }

  /** A fault at one occurrence of a point, which is an operation with its path in the home. */
  record Case(Fault fault, String point, int occurrence) {
    boolean isRepetition() {
      return point.startsWith(FaultyNode.SYNC)
          ? ROUTINE.matcher(point).find() && occurrence > ROUTINE_SYNCS
          : occurrence > 1;
    }

    @Override
    public String toString() {
      return fault.label() + " at " + point + " #" + occurrence;
    }
  }

  private final UpgradePart.Kind kind;
  private final UpgradePart part;
  private final LiveNetwork network;
  private final LiveMember node;
  private final Path saved;
  private final List<Bytes> blocks;
  private final Multiset<String> passed = HashMultiset.create();
  private final Map<Path, byte[]> lostFiles = new TreeMap<>();
  private boolean hasStruck;
  private boolean isFaulty;

  CrashLoop(UpgradePart.Kind kind, Path directory) throws IOException {
    this.kind = kind;
    part = UpgradePart.prepare(kind, directory);
    network = part.network();
    node = part.node();
    saved = directory.resolve("saved");
    blocks = UpgradePart.sourceBlocks(network, node);
    Directories.copy(node.home(), saved);
  }

  /** Runs the node without a fault, and returns the cases whose name contains the pattern. */
  List<Case> cases(String pattern) {
    List<Case> cases = new ArrayList<>();
    boolean hasPeers = network.members().size() > 1;
    restart(
        (point, path) ->
            Stream.of(Fault.values())
                .filter(
                    fault ->
                        point.matches(fault.points) && (hasPeers || !fault.points.equals(EVENT)))
                .forEach(fault -> cases.add(new Case(fault, point, passed.count(point)))));
    finish();
    return cases.stream()
        .filter(one -> !one.isRepetition())
        .filter(one -> Pattern.compile(pattern).matcher(one.toString()).find())
        .toList();
  }

  /**
   * Asserts that the node survives a case. Returns false if another order of events has left out
   * its point.
   */
  boolean run(Case one) {
    try {
      restart(
          (point, path) -> {
            if (isFaulty && point.equals(one.point()) && passed.count(point) >= one.occurrence()) {
              strike(one, path);
            }
          });
      await("the fault", () -> hasStruck || isComplete());
      if (hasStruck) {
        recover(one);
      }
      isFaulty = false;
      finish();
      return hasStruck;
    } catch (AssertionError | RuntimeException e) {

      throw new AssertionError(
          one + ": " + e.getMessage() + "\n" + Processes.readExitReason(network.log(node)), e);
    }
  }

  private void restart(BiConsumer<String, Path> atPoint) {
    network.kill(node);
    Directories.delete(node.home());
    Directories.copy(saved, node.home());
    passed.clear();
    lostFiles.clear();
    hasStruck = false;
    isFaulty = true;
    FaultyNode.start(
        network,
        node,
        (operation, path) -> {
          String point =
              operation
                  + " "
                  + HASH.matcher(node.home().relativize(path).toString()).replaceAll("*");
          passed.add(point);
          atPoint.accept(point, path);
        });
  }

  private void strike(Case one, Path path) {
    hasStruck = true;
    String operation = one.point().split(" ", 2)[0];
    switch (one.fault()) {
      case KILL -> Runtime.getRuntime().halt(KILLED);
      case FAILED_SYNC -> throw new DiskFailure(operation, path, "Input/output error");
      case FULL_DISK -> throw new DiskFailure(operation, path, "No space left on device");
      case NO_PERMISSION -> throw new DiskFailure(operation, path, "permission denied");
      case PARAMETERS_GONE, PARAMETERS_DAMAGED ->
          loseParameters(one.fault() == Fault.PARAMETERS_DAMAGED);
    }
  }

  private void loseParameters(boolean leavesDamage) {
    isFaulty = false;
    HomeLayout home = new HomeLayout(node.home());
    try {
      for (Cid cid : new ParameterStore(new FileDisk(), home).list()) {
        Path file = home.parameters(cid);
        lostFiles.put(file, Files.readAllBytes(file));
        Files.delete(file);
        if (leavesDamage) {
          Files.writeString(file, "{}");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets the fault take effect, ends it, and restarts the node or retries its upgrade. */
  private void recover(Case one) {
    Waiting.until(FAULT_TIME, POLL, () -> !network.isAlive(node) || isBlocked());
    Optional<Integer> exit = network.exitCode(node).filter(code -> code != ExitCode.OTHER_BUILD);

    if (exit.isPresent()) {
      assertThat(exit)
          .as("exit code")
          .isEqualTo(
              switch (one.fault()) {
                case KILL -> Optional.of(KILLED);
                case FULL_DISK ->
                    Optional.of(
                        one.point().matches("write .*\\.state")
                            ? ExitCode.SAFETY_STOP
                            : ExitCode.NO_ROOM);
                case FAILED_SYNC -> Optional.of(ExitCode.SAFETY_STOP);
                case NO_PERMISSION -> Optional.of(ExitCode.NOT_READY);
                case PARAMETERS_GONE, PARAMETERS_DAMAGED -> Optional.empty();
              });
      if (exit.get() == ExitCode.SAFETY_STOP) {
        assertThat(FailedSync.markerOfThisBoot(new HomeLayout(node.home())).toFile().delete())
            .isTrue();
      }
      network.start(node);
    } else if (isBlocked() && kind != UpgradePart.Kind.VOTE) {
      resumeBesideOldChains();
    }
  }

  /** Retries a blocked upgrade with and without its fault. Neither may touch the closed chains. */
  private void resumeBesideOldChains() {
    await("closed source chains", () -> !isBlocked() || node.has("succession", "source-closed"));
    if (isBlocked()) {
      OldChainFiles files = OldChainFiles.of(new HomeLayout(node.home()).pair(network.pair()));
      retry();
      isFaulty = false;
      retry();
      await("the end of the blocked upgrade", this::isComplete);
      assertThat(files.changed()).as("changed files of the source chains").isEmpty();
    }
  }

  private void retry() {
    await(
        "a retry",
        () -> OperatorCommands.succeeds("upgrade retry --home %s", node.home()) || !isBlocked());
  }

  private void finish() {
    await("the end of the " + kind, this::isComplete);
    lostFiles.forEach(
        (file, content) -> {
          await("parameters from peers", () -> file.toFile().length() == content.length);
          assertThat(file).hasBinaryContent(content);
        });
    part.check().run();
    UpgradePart.assertSoundDisk(network, node, blocks);
  }

  private boolean isComplete() {
    return part.pursue().getAsBoolean();
  }

  private boolean isBlocked() {
    return node.upgradeStep().equals("blocked");
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, POLL, condition))
        .withFailMessage("timed out waiting for " + what)
        .isTrue();
  }
}
