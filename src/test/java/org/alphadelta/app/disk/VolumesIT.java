package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestVolumes;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Main;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Homes on real mounts, as hardened hosts and Kubernetes provide them. */
@NotInMainnetBuild
class VolumesIT {
  @TempDir private Path directory;

  private final TestVolumes volumes = new TestVolumes();

  @AfterEach
  void unmount() {
    volumes.close();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void whereNoFileMayBeExecutedANodeNeedsTheLibrariesOfAPackage() throws IOException {
    Path home = volumes.mount(SoleValidator.used(directory).home(), "noexec,size=2g");
    Path temporary = volumes.mount(directory.resolve("tmp"), "noexec,size=10m");
    volumes.mount(new HomeLayout(home).journal(), "noexec,size=2g");
    mountAsSecret(home.resolve("keys"));

    Adn.Outcome refused =
        Adn.processWith(
            "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary, "start", "--home", home.toString());
    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).contains("noexec", temporary.toString());

    try (Adn.RunningNode node =
        Adn.RunningNode.start(
            Main.class.getName(),
            List.of("-Djava.io.tmpdir=" + temporary, "-Djava.library.path=" + installLibraries()),
            home,
            directory.resolve("noexec.log"))) {
      SoleValidator asked = SoleValidator.of(home);
      String latest = "/devnet/alpha/height/latest";
      long first = asked.until(node, latest, a -> a.status() == 200).body().path("height").asLong();
      asked.until(node, latest, a -> a.body().path("height").asLong() > first);
      assertThat(node.log()).doesNotContain("node.java-signatures", "storage.java-engine");
    }
  }

  private Path installLibraries() throws IOException {
    Path folder = Files.createDirectory(directory.resolve("native"));
    for (String entry :
        List.of(
            "/META-INF/native/linux64/libleveldbjni.so",
            "/com/amazon/corretto/crypto/provider/libamazonCorrettoCryptoProvider.so")) {
      try (InputStream library = VolumesIT.class.getResourceAsStream(entry)) {
        Files.copy(library, folder.resolve(Path.of(entry).getFileName()));
      }
    }
    return folder;
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  @Tag("full")
  void nativeLibrariesLoadFromTheHomeAndLeaveNoFile() throws IOException {
    Path home = SoleValidator.used(directory).home();
    Path temporary = volumes.mount(directory.resolve("tmp"), "noexec,size=10m");

    try (Adn.RunningNode node =
        Adn.RunningNode.start(
            Main.class.getName(),
            List.of("-Djava.io.tmpdir=" + temporary),
            home,
            directory.resolve("native.log"))) {
      SoleValidator.of(home).until(node, "/devnet/alpha/height/latest", a -> a.status() == 200);
      assertThat(node.log()).doesNotContain("node.java-signatures", "storage.java-engine");
      assertThat(new HomeLayout(home).temporary()).isEmptyDirectory();
    }
  }

  /** Each file becomes a link into a read-only volume, and the pod's group may read it. */
  private void mountAsSecret(Path folder) throws IOException {
    for (String name : folder.toFile().list()) {
      Files.setPosixFilePermissions(
          folder.resolve(name), PosixFilePermissions.fromString("r--r-----"));
      TestVolumes.link(folder.resolve(name), folder.resolve("..data").resolve(name));
    }
    volumes.bind(folder, "ro");
  }

  @Test
  void outputToAFullVolumeFailsAndOutputToAClosedPipeDoesNot() throws IOException {
    String[] export = {"journal", "export", "--home", SoleValidator.used(directory).home() + ""};

    Adn.Outcome full = Adn.inShell("\"$@\" >/dev/full", export);
    Adn.Outcome closed = Adn.inShell("\"$@\" | true", export);

    assertThat(full.exitCode()).isEqualTo(ExitCode.NO_ROOM);
    assertThat(full.complaints()).singleElement().asString().contains("incomplete");
    assertThat(closed.exitCode()).as(closed.err()).isZero();
    assertThat(closed.complaints()).isEmpty();
  }

  @Test
  @Tag("full")
  void aStartAwaitsRoomForAMergeOnlyWhereTheDatabasesAre() throws IOException {
    HomeLayout home = new HomeLayout(SoleValidator.used(directory).home());
    Path signing = volumes.mount(home.signing(), "size=45m");
    Path chains = volumes.mount(home.chains(), "size=120m");
    Path database =
        new HomeView(home)
            .databases().stream().filter(Files::isDirectory).findFirst().orElseThrow();
    try (DB db = LevelEngine.current().open(database)) {
      for (byte key = 0; key < 30; key++) {
        db.put(new byte[] {'?', key}, new byte[1 << 20]);
      }
    }
    Path ballast = Files.write(chains.resolve("lost+found/ballast"), new byte[40 << 20]);

    Adn.Outcome refused = Adn.process("start", "--home", home.root().toString());
    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.NO_ROOM);
    assertThat(refused.err()).contains("the disk of " + chains).doesNotContain(signing.toString());
    startsOnceDeleted(home.root(), ballast, "is full");
  }

  /** The home's own volume has fewer free bytes, and must not get the blame. */
  @Test
  @Tag("full")
  void aVolumeWithoutInodesIsNamedAndAwaited() throws IOException {
    Path home = volumes.mount(SoleValidator.used(directory).home(), "size=200m");
    Path chains = volumes.mount(new HomeLayout(home).chains(), "size=2g,nr_inodes=400");
    Path small = Files.createDirectory(chains.resolve("lost+found").resolve("small"));
    assertThatIOException()
        .isThrownBy(
            () -> {
              for (int i = 0; i < 400; i++) {
                Files.createFile(small.resolve("file" + i));
              }
            });

    Adn.Outcome start = Adn.process("start", "--home", home.toString());
    Adn.Outcome init = Adn.run("init", "--network", "devnet", "--home", chains + "/other");

    for (Adn.Outcome refused : List.of(start, init)) {
      assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.NO_ROOM);
      assertThat(refused.complaints())
          .singleElement()
          .asString()
          .contains("the disk of " + chains, "run out of inodes")
          .doesNotContain("Free space");
    }

    startsOnceDeleted(home, small, "inodes");
  }

  private void startsOnceDeleted(Path home, Path ballast, String complaint) throws IOException {
    Path log = Files.createFile(directory.resolve("waiting.log"));
    CompletableFuture<Void> freed =
        CompletableFuture.runAsync(
            () -> {
              await()
                  .atMost(Duration.ofMinutes(1))
                  .until(() -> Files.readString(log).contains(complaint));
              Directories.delete(ballast);
            });
    try (Adn.RunningNode node =
        Adn.RunningNode.start(Main.class.getName(), List.of(), home, log, "--wait-for-space")) {
      freed.join();
      SoleValidator.of(home).until(node, "/devnet/alpha/height/latest", a -> a.status() == 200);
    }
  }

  @Test
  void initAcceptsMountPointsAndLinksButNoFiles() throws IOException {
    HomeLayout home = new HomeLayout(volumes.mount(directory.resolve("home"), "size=10m"));
    volumes.mount(home.chains(), "size=10m");
    TestVolumes.link(home.root().resolve("keys"), directory.resolve("secrets"));
    Path stray = Files.createFile(home.currentPairFile());
    String[] init = {"init", "--network", "devnet", "--home", home.root().toString()};

    assertThat(Adn.run(init).exitCode()).isEqualTo(2);
    Files.delete(stray);
    assertThat(Adn.run(init).exitCode()).isZero();
    assertThat(directory.resolve("secrets/validator.key")).isRegularFile();
  }
}
