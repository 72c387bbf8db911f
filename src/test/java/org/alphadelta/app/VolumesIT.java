package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestVolumes;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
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

  /** The native library has written the home, so the Java engine must read its files. */
  @Test
  void aNodeStartsWhereNoFileMayBeExecuted() throws IOException {
    Path home = volumes.mount(SoleValidator.used(directory).home(), "noexec,size=2g");
    Path temporary = volumes.mount(directory.resolve("tmp"), "noexec,size=10m");
    volumes.mount(new HomeLayout(home).journal(), "noexec,size=2g");
    mountAsSecret(home.resolve("keys"));

    try (Adn.RunningNode node =
        Adn.RunningNode.start(
            Main.class.getName(),
            List.of("-Djava.io.tmpdir=" + temporary),
            home,
            directory.resolve("noexec.log"))) {
      SoleValidator asked = SoleValidator.of(home);
      String latest = "/devnet/alpha/height/latest";
      long first = asked.until(node, latest, a -> a.status() == 200).body().path("height").asLong();
      asked.until(node, latest, a -> a.body().path("height").asLong() > first);
      assertThat(node.log()).containsOnlyOnce(ConfigKeys.JOURNAL_NATIVE.key());
      assertThat(node.log()).containsOnlyOnce("node.java-signatures");
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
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
  void initAcceptsMountPointsAndLinksButNoFiles() throws IOException {
    HomeLayout home = new HomeLayout(volumes.mount(directory.resolve("home"), "size=10m"));
    volumes.mount(home.chains(), "size=10m");
    TestVolumes.link(home.root().resolve("keys"), directory.resolve("secrets"));
    Path stray = Files.createFile(home.current());
    String[] init = {"init", "--network", "devnet", "--home", home.root().toString()};

    assertThat(Adn.run(init).exitCode()).isEqualTo(2);
    Files.delete(stray);
    assertThat(Adn.run(init).exitCode()).isZero();
    assertThat(directory.resolve("secrets/validator.key")).isRegularFile();
  }
}
