package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestVolumes;
import org.alphadelta.app.Adn;
import org.alphadelta.app.NodeOnAFailingDisk;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Takes file descriptors, space and volumes from a real validator: first while it runs, and then
 * also from its next start. Once they are back, it must sign again under the rules of the shipped
 * units, with no operator. It is the only validator, so each new block shows that it signs.
 */
@NotInMainnetBuild
class LostResourcesIT {
  private static final Pattern REST = Pattern.compile("node\\.listening.*, rest (http://\\S+)\n");

  @TempDir private Path directory;

  private final TestVolumes mounts = new TestVolumes();
  private final List<ShippedUnit> units = new ArrayList<>();
  private Path home;
  private ShippedUnit node;
  private long height;

  /** A folder of the home links to {@code mountPoint}, where {@code disk} is mounted. */
  private record Volume(Path disk, Path mountPoint) {}

  @BeforeEach
  void installTheNode() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/prlimit")), "limits of a process can be set");
    home = SoleValidator.used(directory).home();
    node = new ShippedUnit("adn.service", directory, Map.of("/var/lib/adn", home.toString()));
    units.add(node);
  }

  @AfterEach
  void stopAndUnmount() {
    units.forEach(ShippedUnit::close);
    mounts.close();
  }

  @Test
  @Tag("full")
  void signsAgainAfterItLackedDescriptorsSpaceAndEachLinkedVolume() throws Exception {
    loseEverything(
        folder -> folder.endsWith("alpha/blocks/segments") || folder.endsWith("signing"));
  }

  @Test
  @Tag("full")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void signsAgainIfEveryFolderIsALinkedVolume() throws Exception {
    loseEverything(folder -> true);
  }

  private void loseEverything(Predicate<Path> isLinked) throws Exception {
    Map<Path, Volume> volumes = spread(home, isLinked);
    awaitSigning();
    withoutDescriptors(node);
    for (Map.Entry<Path, Volume> linked : volumes.entrySet()) {
      if (home.relativize(linked.getKey()).toString().matches("(config|keys|run).*")) {
        withoutVolumeThatOnlyAStartNeeds(linked.getValue());
      } else {
        withoutVolume(node, linked.getValue());
        withoutSpace(linked.getValue());
      }
    }
  }

  @Test
  @Tag("full")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void noLimitOfDescriptorsKeepsAStartingNodeDown() throws Exception {
    for (int limit = 16; limit < 160; limit += 8) {
      node.restartIfEnded("prlimit", "--nofile=" + limit);
      awaitThat(node, () -> !node.isAlive() || REST.matcher(node.log()).find());
      node.close();
    }
    awaitSigning();
  }

  @Test
  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void aRemoteSignerSignsAgainToo() throws Exception {
    SignerSetup setup = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    setup.run("init", "--network", "devnet", "--from", home.toString(), "--yes");
    ShippedUnit signer =
        new ShippedUnit(
            "adn-signer.service",
            directory,
            Map.of(
                "/var/lib/adn-signer", setup.directory().toString(),
                "${SIGNER_NODES}", setup.configureNodeForSigner(home)));
    units.add(signer);
    Map<Path, Volume> volumes =
        spread(
            setup.directory(), folder -> folder.endsWith("signing") || folder.endsWith("signer"));
    awaitSigning();

    withoutDescriptors(signer);
    for (Volume volume : volumes.values()) {
      withoutVolume(signer, volume);
    }
  }

  @Test
  void aHomeWhoseVolumesWereNeverSeenWaitsForAllOfThem() throws IOException {
    for (String name : List.of("signing", "chains", "journal")) {
      Directories.delete(home.resolve(name));
      Files.createDirectory(home.resolve(name));
    }

    awaitRefusedStart(node);
    assertThat(home.resolve("signing")).isEmptyDirectory();
  }

  /** The first {@code fdatasync} is of the lock, and the first {@code msync} of the journal. */
  @ParameterizedTest
  @ValueSource(strings = {"fdatasync", "msync"})
  void aFailedSyncKeepsAStartingNodeDown(String call) throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/strace")), "strace is installed");
    assumeTrue(Adn.run(List.of("strace", "true")).exitCode() == 0, "strace may trace");
    node.restartIfEnded(
        "strace",
        "-f",
        "--seccomp-bpf",
        "-o/dev/null",
        "--trace=" + call,
        "--inject=" + call + ":error=EIO");

    awaitExit(node, ExitCode.SAFETY_STOP);
  }

  @Test
  void aSyncThatFailsAfterAVolumeHasGoneKeepsTheNodeDown() throws IOException {
    Path triggers = Files.createDirectory(directory.resolve("triggers"));
    Path held = triggers.resolve(NodeOnAFailingDisk.HELD);
    Path volume = Files.createDirectory(directory.resolve("volume"));
    Files.createSymbolicLink(home.resolve("quarantine"), volume);
    try (Adn.RunningNode failing =
        Adn.RunningNode.start(
            NodeOnAFailingDisk.class.getName(),
            List.of("-D" + NodeOnAFailingDisk.TRIGGERS + "=" + triggers),
            home,
            directory.resolve("failing.log"))) {
      Files.createFile(triggers.resolve(NodeOnAFailingDisk.HOLD));
      Files.createFile(triggers.resolve("consensus.log"));
      await().atMost(SoleValidator.PATIENCE).until(() -> Files.exists(held));
      Files.delete(volume);
      // A request to a port that is just closing may get no answer until the process ends.
      URI port = URI.create(failing.rest());
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(
              () ->
                  catchException(() -> new Socket(port.getHost(), port.getPort()).close())
                      instanceof ConnectException);
      Files.delete(held);

      assertThat(failing.awaitEnd()).as(failing.log()).isEqualTo(ExitCode.SAFETY_STOP);
    }
  }

  /** In a container, another program may serve that file. Here it never answers. */
  @Test
  void signsWhileTheUptimeHangs() throws Exception {
    assumeTrue(Adn.run(List.of("unshare", "-m", "true")).exitCode() == 0, "mounting needs root");
    String pipe = directory.resolve("uptime").toString();
    run("mkfifo", pipe);
    node.restartIfEnded(
        "unshare", "-m", "sh", "-c", "mount --bind \"$0\" /proc/uptime && exec \"$@\"", pipe);
    long pid = node.pid();
    awaitSigning();

    assertThat(Adn.run("status", "--home", home.toString()).out()).contains("devnet");
    assertThat(node.pid()).isEqualTo(pid);
  }

  /** Gives each chosen folder a volume of its own. Returns them with parents first. */
  private Map<Path, Volume> spread(Path root, Predicate<Path> isChosen) throws IOException {
    List<Path> folders;
    try (Stream<Path> all = Files.walk(root)) {
      folders =
          all.filter(Files::isDirectory)
              .filter(isChosen)
              .sorted(Comparator.comparingInt(Path::getNameCount))
              .toList();
    }
    Map<Path, Volume> volumes = new LinkedHashMap<>();
    for (Path folder : folders) {
      String name = volumes.size() + "-" + folder.getFileName();
      Path disk = Files.createDirectories(directory.resolve("disks")).resolve(name);
      Path mountPoint = Files.createDirectories(directory.resolve("mnt").resolve(name));
      Directories.copy(folder, disk);
      Directories.delete(folder);
      mounts.bind(mounts.mount(disk, "size=64m"), mountPoint);
      Files.createSymbolicLink(folder, mountPoint);
      volumes.put(folder, new Volume(disk, mountPoint));
    }
    return volumes;
  }

  private void withoutDescriptors(ShippedUnit unit) throws Exception {
    run("prlimit", "--pid", "" + unit.pid(), "--nofile=3:");
    awaitExit(unit, ExitCode.NOT_READY);
    // This sets the hard limit too, because the JVM raises the soft one to it. It keeps each jar
    // open.
    Path libraries = Path.of(System.getProperty("adn.jar")).resolveSibling("lib");
    int jars = new FileDisk().list(libraries, name -> name.endsWith(".jar")).size();
    awaitRefusedStart(unit, "prlimit", "--nofile=" + (jars + 8));
    awaitSigning();
  }

  /** One start finds an empty mount point, and the next a link that leads nowhere. */
  private void withoutVolume(ShippedUnit unit, Volume volume) throws IOException {
    mounts.unmount(volume.mountPoint());
    awaitExit(unit, ExitCode.NOT_READY);
    awaitRefusedStart(unit);
    awaitRefusedStartWithoutMountPoint(unit, volume);
    awaitSigning();
  }

  private void withoutVolumeThatOnlyAStartNeeds(Volume volume) throws IOException {
    mounts.unmount(volume.mountPoint());
    awaitSigning();
    node.close();
    awaitRefusedStartWithoutMountPoint(node, volume);
    awaitSigning();
  }

  private void awaitRefusedStartWithoutMountPoint(ShippedUnit unit, Volume volume)
      throws IOException {
    Directories.delete(volume.mountPoint());
    awaitRefusedStart(unit);
    mounts.bind(volume.disk(), Files.createDirectory(volume.mountPoint()));
  }

  /** The last bytes go at once, so a write may fail before the node has noticed. */
  private void withoutSpace(Volume volume) throws Exception {
    Path ballast = volume.disk().resolve("lost+found/ballast");
    Adn.run(List.of("dd", "if=/dev/zero", "of=" + ballast, "bs=4M"));
    awaitThat(node, () -> !node.isAlive());
    node.restartIfEnded();
    awaitThat(node, () -> !node.isAlive() || node.log().contains(" node.waiting "));
    Files.delete(ballast);
    awaitSigning();
  }

  private static void awaitRefusedStart(ShippedUnit unit, String... prefix) throws IOException {
    unit.restartIfEnded(prefix);
    awaitThat(unit, () -> !unit.isAlive() || REST.matcher(unit.log()).find());
    assertThat(unit.log()).doesNotContain("node.listening", "signer.serving");
    awaitExit(unit, ExitCode.NOT_READY);
  }

  private static void awaitExit(ShippedUnit unit, int code) throws IOException {
    awaitThat(unit, () -> !unit.isAlive());
    assertThat(unit.exitCode()).as(unit.log()).isEqualTo(code);
  }

  /** Lets the units work until the chain has grown, without having lost a block. */
  private void awaitSigning() throws IOException {
    List<Long> seen = new ArrayList<>();
    awaitThat(
        node,
        () -> {
          for (ShippedUnit unit : units) {
            unit.restartIfEnded();
          }
          Matcher rest = REST.matcher(node.log());
          if (rest.find()) {
            URI latest = URI.create(rest.group(1) + "/network/alpha/height/latest");
            try (InputStream answer = latest.toURL().openStream()) {
              seen.add(new JsonMapper().readTree(answer).path("height").asLong());
            } catch (IOException starting) {
              return false;
            }
          }
          return !seen.isEmpty() && seen.getLast() > seen.getFirst() + 3;
        });
    assertThat(seen.getFirst()).isGreaterThanOrEqualTo(height);
    height = seen.getLast();
  }

  private static void awaitThat(ShippedUnit unit, Callable<Boolean> condition) throws IOException {
    try {
      await()
          .atMost(SoleValidator.PATIENCE)
          .pollInterval(Duration.ofMillis(100))
          .pollInSameThread()
          .until(condition);
    } catch (RuntimeException late) {
      throw new AssertionError(unit.log(), late);
    }
  }

  private static void run(String... command) {
    Adn.Outcome outcome = Adn.run(List.of(command));
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
  }
}
