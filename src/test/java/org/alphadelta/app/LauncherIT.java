package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts nodes through the installed launcher script. */
class LauncherIT {
  /** The JVM's exit code when it runs out of memory. systemd restarts a node that exits with it. */
  private static final int OUT_OF_MEMORY = 3;

  @TempDir private Path directory;

  @Test
  void aNodeThatHasNoMemoryLeftEndsAtOnce() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Path log = directory.resolve("log");
      Process node = start(installed(), log, "-Xmx4m", "--home=" + sole.home());
      try {
        assertThat(node.waitFor(SoleValidator.PATIENCE.toSeconds(), TimeUnit.SECONDS))
            .as("a node that lives on: " + Files.readString(log))
            .isTrue();
        assertThat(node.exitValue()).as(Files.readString(log)).isEqualTo(OUT_OF_MEMORY);
        assertThat(Files.readString(log)).contains("java.lang.OutOfMemoryError");
      } finally {
        node.destroyForcibly();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"chaos run one-equivocator", "bench state"})
  void aToolThatHasNoMemoryLeftGivesNoVerdict(String command) throws Exception {
    Path launcher = installed();
    Path tools = Path.of(System.getProperty("adn.jar")).resolveSibling("adn-tools.jar");
    Files.createSymbolicLink(launcher.resolveSibling(build()).resolve("adn-tools.jar"), tools);
    Path log = directory.resolve("log");
    ProcessBuilder tool =
        new ProcessBuilder("sh", "-c", "exec \"$0\" " + command, launcher.toString());

    int code = start(tool.directory(directory.toFile()), log, "-Xmx12m -Xshare:auto").waitFor();

    assertThat(code).as(Files.readString(log)).isEqualTo(ExitCode.NOT_READY);
  }

  @Test
  void aDamagedAotCacheCausesNoFailureAndNoMessage() throws Exception {
    Path launcher = installed();
    Files.writeString(launcher.resolveSibling(build()).resolve("id"), "code\n");
    Files.write(launcher.resolveSibling(build()).resolve("node-code.aot"), new byte[4_096]);
    Path log = directory.resolve("log");

    Process node = start(launcher, log, "-XX:+PrintCommandLineFlags", "--help");

    assertThat(node.waitFor()).as(Files.readString(log)).isZero();
    List<String> lines = Files.readAllLines(log);
    assertThat(lines.getFirst()).contains("node-code.aot");
    assertThat(lines).noneMatch(line -> line.matches("\\[[0-9.,]+s].*"));
  }

  @Test
  void theOperatorsLibraryPathReplacesThatOfThePackage() throws Exception {
    Path launcher = installed();
    Path libraries = Files.createDirectory(launcher.resolveSibling("native")).toRealPath();
    Path log = directory.resolve("log");
    String show = "-Xshare:auto -XshowSettings:properties --dry-run";

    assertThat(start(launcher, log, show, "--help").waitFor()).isZero();
    assertThat(log).content().contains("java.library.path = " + libraries);
    assertThat(start(launcher, log, "-Djava.library.path=/own " + show, "--help").waitFor())
        .isZero();
    assertThat(log).content().contains("java.library.path = /own");
  }

  @Test
  void aNodeGetsTheOptionsFileExceptWhereTheOperatorChoosesOtherwise() throws Exception {
    Path log = directory.resolve("log");
    String own = "-XX:+UseG1GC -Xmx256m -Xshare:auto -XX:+PrintCommandLineFlags -version";

    assertThat(start(installed(), log, own, "--help").waitFor()).isZero();

    assertThat(log)
        .content()
        .contains("SweeperThreshold=50", "MaxHeapSize=" + (256 << 20))
        .doesNotContain("UseSerialGC", "MaxNewSize", "TieredStopAtLevel");
  }

  @ParameterizedTest
  @CsvSource({
    "-Dnone, 6",
    "-Xmx1g, 6",
    "-Xmx300m, 6",
    "-Xmx1048576k, 6",
    "-Xmx146m, 80",
    "-Xmx146M, 80",
    "-Xmx150000k, 80",
    "-Xmx200000000, 80",
    "-XX:MaxHeapSize=146m, 80",
    "-XX:MinHeapSize=512m, 80",
    "-Xmn200m, 200",
    "-XX:MaxHeapFreeRatio=70, 80",
    "-XX:+DisableExplicitGC, 80"
  })
  void theYoungGenerationBeginsSmallOnlyIfItCanGrow(String own, int mib) throws Exception {
    Path log = directory.resolve("log");
    String show = own + " -Xshare:auto -XX:+PrintFlagsFinal -version";

    assertThat(start(installed(), log, show, "--help").waitFor()).isZero();

    assertThat(log).content().containsPattern(" NewSize += " + (mib << 20) + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "journal verify --home small, 1",
    "journal verify --home large, 4",
    "journal verify --home=large, 4",
    "journal verify --file large/journal/000005.sst, 4",
    "account export --home large, 1",
    "status --home large, 1"
  })
  void onlyALargeInputGetsTheOptimizingCompiler(String command, int tier) throws Exception {
    for (String home : List.of("small", "large")) {
      Path journal = Files.createDirectories(directory.resolve(home).resolve("journal"));
      Files.write(journal.resolve("000005.sst"), new byte[home.equals("large") ? 3 << 20 : 1]);
    }
    Path log = directory.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder((installed() + " " + command).split(" ")).directory(directory.toFile());

    assertThat(start(builder, log, "-Xshare:auto -XX:+PrintFlagsFinal -version").waitFor())
        .isZero();

    assertThat(log).content().containsPattern(" TieredStopAtLevel += " + tier + " ");
  }

  /** The jar carries the pages that the console serves. */
  @Test
  void aCheckoutIsBuiltAgainAfterAPageHasChanged() throws Exception {
    String script =
        """
        mkdir -p bin docs deploy/packaging target/$ADN_BUILD && cp "${0%adn}deploy/packaging/adn" deploy/packaging
        cp "$0" adn && touch -t 200001010000 pom.xml target/$ADN_BUILD/adn.jar
        printf '#!/bin/sh\\ntouch built; exit 1' >bin/mvn && chmod +x bin/mvn && PATH=$PWD/bin:$PATH sh adn version
        """;
    Path launcher = Path.of(System.getProperty("adn.basedir", "."), "adn").toAbsolutePath();
    ProcessBuilder version = new ProcessBuilder("sh", "-c", script, launcher.toString());

    start(version.directory(directory.toFile()), directory.resolve("log"), "").waitFor();

    assertThat(directory.resolve("built")).exists();
  }

  /** The shell makes the memo's bytes, so that they do not depend on this JVM's locale. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aMemoIsSignedAsGivenInAnAsciiLocale() throws Exception {
    String script =
        """
        LC_ALL=C "$0" tx sign pay.tx --key v1/keys/validator.key --passphrase-file v1/keys/passphrase \
          --genesis "$1" --chain alpha --to "$2" --amount 1 --sequence 0 --memo "$(printf 'M\\303\\274ller 17')"
        """;
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Path log = directory.resolve("log");
      ProcessBuilder sign =
          new ProcessBuilder(
              "sh", "-c", script, installed().toString(), sole.pair().toString(), sole.address());

      int exitCode = start(sign.directory(directory.toFile()), log, "-Xshare:auto").waitFor();

      assertThat(exitCode).as(Files.readString(log)).isZero();
      assertThat(directory.resolve("pay.tx"))
          .content()
          .contains(Bytes.utf8("M\u00fcller 17").hex());
    }
  }

  /** Exit codes depend on these messages. Debian has German in the package "locales". */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theSystemsMessagesAreNotTranslated() throws Exception {
    String script =
        """
        localedef -i de_DE -f UTF-8 ./de && export LOCPATH=$PWD LC_ALL=de || exit
        cat "$1" 2>&1 | grep Dateiname && "$0" init --network devnet --home "$1"
        """;
    Path log = directory.resolve("log");
    ProcessBuilder init =
        new ProcessBuilder("sh", "-c", script, installed().toString(), "a".repeat(300));

    start(init.directory(directory.toFile()), log, "-Xshare:auto").waitFor();

    assumeThat(Files.readString(log)).contains("Dateiname");
    assertThat(log).content().contains("File name too long");
  }

  private static Process start(Path launcher, Path log, String javaOption, String argument)
      throws IOException {
    return start(new ProcessBuilder(launcher.toString(), "start", argument), log, javaOption);
  }

  private static Process start(ProcessBuilder builder, Path log, String javaOption)
      throws IOException {
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("ADN_BUILD", build());
    builder.environment().put("ADN_JAVA_OPTS", javaOption);
    return builder.start();
  }

  /** Creates an installation directory with the launcher script, the jar and its libraries. */
  private Path installed() throws IOException {
    Path base = Path.of(System.getProperty("adn.basedir", "."));
    Path jars = directory.resolve("opt").resolve(build());
    Files.createDirectories(jars);
    for (String name : new String[] {"adn.jar", "lib"}) {
      Files.createSymbolicLink(
          jars.resolve(name), Path.of(System.getProperty("adn.jar")).resolveSibling(name));
    }
    Path conf = Files.createDirectory(directory.resolve("opt").resolve("conf"));
    Files.copy(base.resolve("conf/logback.xml"), conf.resolve("logback.xml"));
    Files.copy(base.resolve("conf/jvm.options"), conf.resolve("jvm.options"));
    return Files.copy(
        base.resolve("deploy/packaging/adn"),
        directory.resolve("opt").resolve("adn"),
        StandardCopyOption.COPY_ATTRIBUTES);
  }

  private static String build() {
    return System.getProperty("adn.build", "dev");
  }
}
