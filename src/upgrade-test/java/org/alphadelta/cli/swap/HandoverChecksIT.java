package org.alphadelta.cli.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets the preflight ask an installation with the real launcher, and breaks that installation. */
class HandoverChecksIT {
  private static final Path SOURCES = Path.of(System.getProperty("adn.basedir"));
  private static final Path JAR = Path.of(System.getProperty("adn.jar"));

  @TempDir private Path directory;

  private final CliContext context =
      Main.context(
          new Shell(
              new PrintWriter(new StringWriter()),
              new PrintWriter(new StringWriter()),
              Map.of(
                  "PATH", System.getenv("PATH"),
                  "JAVA_HOME", System.getProperty("java.home"),
                  "ADN_JAVA_OPTS", "-Xshare:auto"),
              Optional.empty(),
              new SecureRandom()));

  @BeforeEach
  void installAndFound() throws IOException {
    Files.copy(
        SOURCES.resolve("deploy/packaging/adn"),
        directory.resolve("adn"),
        StandardCopyOption.COPY_ATTRIBUTES);
    Files.createSymbolicLink(directory.resolve("conf"), SOURCES.resolve("conf"));
    for (String build : List.of("mainnet", "network-upgrades")) {
      Path libraries = Files.createDirectories(directory.resolve(build).resolve("lib"));
      try (Stream<Path> all = Files.list(JAR.resolveSibling("lib"))) {
        for (Path library : all.toList()) {
          Files.createSymbolicLink(libraries.resolve(library.getFileName()), library);
        }
      }
      install(build, build, context.build().version());
    }
    List<String> options = ChainTiming.ON_DEMAND.options(NetworkId.TESTNET);
    String address =
        HomeSetup.QUIET.createHome(
            home().root(), NetworkId.TESTNET, HomeSetup.loopback(0), 0, List.of(), List.of());
    HomeSetup.QUIET.createGenesis(
        directory.resolve("genesis"),
        new Generation(NetworkId.TESTNET, 0),
        Optional.empty(),
        Terminal.words("%s --governor %s", options, address));
    HomeSetup.copyPins(directory.resolve("genesis"), home().root());
  }

  /** JUnit would warn about each link. */
  @AfterEach
  void deleteInstallation() {
    Directories.delete(directory);
  }

  @Test
  void bothProgramsCheckALockedHomeWithoutChangingIt() throws Exception {
    try (HomeLock held = HomeLock.acquire(home())) {
      List<String> before = listHome();
      assertThat(run()).extracting(Check::answer).containsOnly(Answer.OK);
      assertThat(listHome()).isEqualTo(before);
    }
  }

  @Test
  void aJarThatIsCutShortFails() throws Exception {
    try (FileChannel jar = FileChannel.open(mainnetJar(), StandardOpenOption.WRITE)) {
      jar.truncate(jar.size() / 2);
    }
    assertFails("mainnet build", "exits with 1");
  }

  @Test
  void theJarOfTestnetFails() throws Exception {
    install("mainnet", "network-upgrades", context.build().version());
    assertFails("mainnet build", "exits with 11");
  }

  @Test
  @Tag("full")
  void anotherVersionFails() throws Exception {
    install("mainnet", "mainnet", "0.0.1");
    assertFails("mainnet build", "0.0.1");
  }

  @Test
  @Tag("full")
  void aMissingLibraryFails() throws Exception {
    try (var libraries =
        Files.newDirectoryStream(directory.resolve("mainnet/lib"), "akka-persistence_*")) {
      Files.delete(libraries.iterator().next());
    }
    assertFails("mainnet build", "akka-persistence_");
  }

  @Test
  @Tag("full")
  void aKeyThatCannotBeDecryptedFails() throws Exception {
    Files.writeString(home().keys().resolve("passphrase"), "another passphrase");
    assertFails("mainnet build", "exits with");
  }

  @Test
  @Tag("full")
  void aMissingBuildForTheArchiveFails() throws Exception {
    Files.delete(directory.resolve("network-upgrades/adn.jar"));
    assertFails("archive", "exits with 11");
  }

  private void assertFails(String name, String reason) throws Exception {
    assertThat(run())
        .filteredOn(check -> check.answer() != Answer.OK)
        .singleElement()
        .satisfies(
            check -> {
              assertThat(check.name()).isEqualTo(name);
              assertThat(check.answer()).isEqualTo(Answer.FAILS);
              assertThat(check.detail()).contains(reason).hasLineCount(1);
            });
  }

  private List<Check> run() throws IOException, InterruptedException {
    return new HandoverChecks(context, home(), Optional.of(new Launcher(directory.resolve("adn"))))
        .run();
  }

  /** Installs the jar under test in a build's folder, with the name and version that it gives. */
  private void install(String folder, String build, String version) throws IOException {
    Path jar = directory.resolve(folder).resolve("adn.jar");
    Files.copy(JAR, jar, StandardCopyOption.REPLACE_EXISTING);
    try (FileSystem zip = FileSystems.newFileSystem(jar)) {
      Files.writeString(
          zip.getPath("adn-build.properties"), "build=" + build + "\nversion=" + version + "\n");
    }
  }

  private Path mainnetJar() {
    return directory.resolve("mainnet/adn.jar");
  }

  private HomeLayout home() {
    return new HomeLayout(directory.resolve("node"));
  }

  private List<String> listHome() throws IOException {
    try (Stream<Path> files = Files.walk(home().root())) {
      return files.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
    }
  }
}
