package org.alphadelta.app.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Main;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.PublicText;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies every kind of damage to every kind of file in a real validator's home. The startup checks
 * must refuse the home and name the file, or restore the file, unless it does not matter. The test
 * also records the verdict of {@code adn journal verify}.
 *
 * <p>The results must match the two tables in {@code golden/damage-tables.txt}. Run with {@code
 * -Dadn.docs.write=true} to regenerate them. {@code docs/reference/damaged-files.md} sums them up.
 */
@NotInMainnetBuild
class DamageTableIT {
  private static final Path TABLE =
      Path.of(System.getProperty("adn.basedir", "."))
          .resolve("src/test/resources/golden/damage-tables.txt");
  private static final int SAFETY_STOP = 10;
  private static final String LATEST = "/network/alpha/height/latest";

  /**
   * How the key of a witness begins, which is the second copy of a record's checksum. Witnesses
   * come first in a table. The startup checks read none, whereas it depends on the height which
   * other records they read.
   */
  private static final String WITNESS = "!";

  /** It is written only once, and a node reads it whenever it opens the store. */
  private static final String GENESIS_WITNESS = WITNESS + "mo";

  /** The table rows whose results depend on the moment at which the node was stopped. */
  private static final List<String> UNSTEADY = List.of("| consensus.log |", "| run/admin.json |");

  private static final Pattern MARKDOWN_TABLE =
      Pattern.compile("(?m)^\\| file \\|.*\\n(?:\\|.*\\n)+");

  /**
   * The kinds of file in a home. {@code guards} is set if starting without the file could cause
   * double signing or change history.
   */
  private enum Kind {
    JOURNAL_LOG("journal, log", true, path -> under(path, "journal") && named(path, ".log")),
    JOURNAL_TABLE("journal, table", true, path -> under(path, "journal") && named(path, ".sst")),
    JOURNAL_MANIFEST(
        "journal, MANIFEST",
        true,
        path -> under(path, "journal") && path.toString().contains("MANI")),
    JOURNAL_CURRENT("journal, CURRENT", true, path -> path.endsWith("journal/CURRENT")),
    BLOCKS_LOG("blocks, log", false, path -> under(path, "alpha/blocks") && named(path, ".log")),
    BLOCKS_TABLE(
        "blocks, table", false, path -> under(path, "alpha/blocks") && named(path, ".sst")),
    BLOCKS_MANIFEST(
        "blocks, MANIFEST",
        true,
        path -> under(path, "alpha/blocks") && path.toString().contains("MANI")),
    BLOCKS_CURRENT("blocks, CURRENT", true, path -> path.endsWith("alpha/blocks/CURRENT")),
    CONSENSUS_LOG("consensus.log", false, path -> path.endsWith("alpha/consensus.log")),
    SIGN_STATE("sign-state", true, path -> named(path, ".state")),
    ANCHOR("journal.anchor", true, path -> path.endsWith("signing/journal.anchor")),
    ATTESTATION("attestation slot", true, path -> named(path, ".slot")),
    GENESIS("genesis.pair", false, path -> path.endsWith("genesis.pair")),
    CACHE("genesis.cache", false, path -> path.endsWith("genesis.cache")),
    POINTER("chains/current", false, path -> path.endsWith("chains/current")),
    CERTIFICATE("certificate", false, path -> named(path, ".certificate")),
    ATTESTATIONS("attestations", false, path -> path.endsWith("attestations")),
    PARAMETERS("params", false, path -> under(path, "params")),
    PINS("pins.json", false, path -> path.endsWith("config/pins.json")),
    ADMIN("run/admin.json", false, path -> path.endsWith("run/admin.json"));

    private final String label;
    private final boolean guards;
    private final boolean agreement;
    private final Predicate<Path> is;

    Kind(String label, boolean guards, Predicate<Path> is) {
      this.label = label;
      this.guards = guards;
      this.agreement = label.equals("consensus.log") || label.equals("sign-state");
      this.is = is;
    }

    private static boolean under(Path path, String directory) {
      return path.toString().matches(".*/" + directory + "/[^/]+");
    }

    private static boolean named(Path path, String suffix) {
      return path.toString().endsWith(suffix);
    }

    Optional<Path> in(Path home) throws IOException {
      try (Stream<Path> files = Files.walk(home)) {
        return files
            .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
            .filter(is)
            .sorted()
            .findFirst();
      }
    }
  }

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void everyDamageIsRefusedRestoredOrHarmless() throws IOException {
    assertThat(steady(Files.readString(TABLE)))
        .containsSubsequence(steady(tables(kind -> !kind.agreement)));
  }

  /** Also checks the table rows that need a real node process for each cell. */
  @Test
  @Tag("full")
  void everyRowIsAsExpected() throws IOException {
    String tables = tables(kind -> true);
    if (Boolean.getBoolean("adn.docs.write")) {
      Iterator<MatchResult> fresh = MARKDOWN_TABLE.matcher(tables).results().iterator();
      Files.writeString(
          TABLE,
          MARKDOWN_TABLE.matcher(Files.readString(TABLE)).replaceAll(old -> fresh.next().group()));
    }
    assertThat(steady(tables)).isEqualTo(steady(Files.readString(TABLE)));
  }

  private String tables(Predicate<Kind> wanted) throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path older = sole.older();
      // A killed process leaves this file behind.
      Files.writeString(new HomeLayout(sole.home()).adminFile(), "{\"port\":1,\"token\":\"00\"}");
      new CertificateStore(new FileDisk(), new HomeLayout(sole.home()))
          .save(new Samples(3).of(UpgradeCertificate.class));
      StringBuilder starts = new StringBuilder(header());
      StringBuilder verdicts = new StringBuilder(header());
      for (Kind kind : Kind.values()) {
        if (wanted.test(kind) && kind.in(sole.home()).isPresent()) {
          row(kind, sole.home(), older, starts, verdicts);
        }
      }
      return starts + "\n" + verdicts;
    }
  }

  private static List<String> steady(String tables) {
    return MARKDOWN_TABLE
        .matcher(tables)
        .results()
        .flatMap(table -> table.group().lines())
        .filter(line -> UNSTEADY.stream().noneMatch(line::startsWith))
        .toList();
  }

  /**
   * Checks, for a few cases with real processes, that a node continues with the same history after
   * it has restored a file.
   */
  @Test
  @Tag("full")
  void aRestoredHomeGoesOnWithTheSameHistory() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Adn.RunningNode node = sole.start();
      String before = blockOne(sole, node);
      sole.stop();
      for (Kind kind : List.of(Kind.GENESIS, Kind.CACHE, Kind.POINTER)) {
        Path file = kind.in(sole.home()).orElseThrow();
        Damage.TWO_BITS.to(file, 60, file);
        node = sole.start();
        assertThat(blockOne(sole, node)).isEqualTo(before);
        assertThat(node.log()).contains(" storage.recovered " + file, "kept in");
        sole.stop();
      }
      Files.delete(Kind.ATTESTATION.in(sole.home()).orElseThrow());
      Adn.Outcome outcome = Adn.process("start", "--home", sole.home().toString());
      assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(SAFETY_STOP);
      assertThat(outcome.complaints()).singleElement().asString().contains(".slot at byte 0");
    }
  }

  /**
   * The start-up check skips the data of LevelDB's tables. The node finds damage when it reads
   * them.
   */
  @Test
  void damageInTheDataOfATableEndsTheRunningNode() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path table = Kind.BLOCKS_TABLE.in(sole.home()).orElseThrow();
      Damage.ONE_BIT.to(table, findTableBlock(table, GENESIS_WITNESS::equals), table);
      assertThat(verdict(sole.home(), table)).isEqualTo("starts");

      Adn.Outcome outcome = Adn.process("start", "--home", sole.home().toString());
      assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(SAFETY_STOP);
      assertThat(outcome.err()).contains("safety stop: ", table.getParent().toString());
      assertThat(outcome.complaints()).hasSize(1);
      assertThat(outcome.err()).as("no stack trace").doesNotContain("|   at ");
    }
  }

  private static String blockOne(SoleValidator sole, Adn.RunningNode node) {
    return sole.until(node, "/network/alpha/block/1", answer -> answer.status() == 200)
        .body()
        .toString();
  }

  private static String header() {
    StringBuilder header = new StringBuilder("| file |");
    StringBuilder line = new StringBuilder("|---|");
    for (Damage damage : Damage.values()) {
      header.append(" ").append(damage).append(" |");
      line.append("---|");
    }
    return header + "\n" + line + "\n";
  }

  private void row(Kind kind, Path home, Path older, StringBuilder starts, StringBuilder verdicts)
      throws IOException {
    starts.append("| ").append(kind.label).append(" |");
    verdicts.append("| ").append(kind.label).append(" |");
    for (Damage damage : Damage.values()) {
      Path copy = Files.createTempDirectory(directory, "damaged").resolve("v1");
      Directories.copy(home, copy);
      Path file = kind.in(copy).orElseThrow();
      Path before = older.resolve(copy.relativize(file).toString());
      if (damage == Damage.OLDER && !Files.exists(before)) {
        starts.append(" - |");
        verdicts.append(" - |");
        continue;
      }
      damage.to(file, place(file, kind), before);
      String verified = verified(copy);
      String verdict = verdict(copy, file);
      if (kind.agreement && verdict.equals("starts")) {
        verdict = goesOn(copy) ? "starts" : "10";
      }
      if (kind.guards && (damage == Damage.DELETED || damage == Damage.EMPTIED)) {
        assertThat(verdict).as("%s, %s", kind.label, damage).isEqualTo("10");
        assertThat(verified).as("%s, %s", kind.label, damage).isNotEqualTo("ok");
      }
      starts.append(" ").append(verdict).append(" |");
      verdicts.append(" ").append(verified).append(" |");
    }
    starts.append("\n");
    verdicts.append("\n");
  }

  /**
   * Returns the verdict of {@code adn journal verify}, which must exit with one of its three
   * documented codes.
   */
  private static String verified(Path home) {
    Typed typed = new Typed();
    int exitCode =
        Main.run(typed.shell(), "journal", "verify", "--home", home.toString(), "-o", "json");
    assertThat(exitCode).as(typed.err()).isIn(0, 3, 4);
    return switch (exitCode) {
      case 0 -> "ok";
      case 3 -> "wrong";
      default -> "unknown";
    };
  }

  /**
   * Starts a real node and returns whether it continues. Otherwise it must exit with a safety stop
   * and sign nothing, because consensus found its write-ahead log, signing state and blocks
   * inconsistent.
   */
  private boolean goesOn(Path home) {
    Path log = directory.resolve("node.log");
    try (Adn.RunningNode node = Adn.RunningNode.start(home, log);
        SoleValidator asking = SoleValidator.of(home)) {
      long before = height(asking, node);
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(() -> !node.isAlive() || height(asking, node) > before + 1);
      if (node.isAlive()) {
        return true;
      }
      assertThat(node.exitCode()).as(node.log()).isEqualTo(SAFETY_STOP);
      return false;
    } catch (IllegalStateException ended) {
      assertThat(ended).hasMessageContaining(" node.failed safety stop: ");
      return false;
    }
  }

  private static long height(SoleValidator asking, Adn.RunningNode node) {
    try {
      return asking.get(node, LATEST).body().path("height").asLong();
    } catch (UncheckedIOException ended) {
      return 0;
    }
  }

  /**
   * Returns the offset to damage: the middle of the file, the newer slot of a file with two
   * alternating slots, or the last sector of a table that holds only witnesses.
   */
  private static int place(Path path, Kind kind) throws IOException {
    if (kind == Kind.BLOCKS_TABLE) {
      int witnessBytes = findTableBlock(path, key -> !key.startsWith(WITNESS));
      assertThat(witnessBytes).isGreaterThanOrEqualTo(2 * Damage.SECTOR);
      return witnessBytes - Damage.SECTOR;
    }
    byte[] file = Files.readAllBytes(path);
    int half = file.length / 2 + (kind == Kind.CONSENSUS_LOG ? 13 : 0);
    if (kind != Kind.SIGN_STATE && kind != Kind.ANCHOR) {
      return half;
    }
    ByteBuffer slots = ByteBuffer.wrap(file);
    boolean first = slots.getLong(Integer.BYTES) > slots.getLong(half + Integer.BYTES);
    return (first ? 0 : half) + 40;
  }

  /** Returns the offset of the first block of a LevelDB table that holds such a key. */
  private static int findTableBlock(Path table, Predicate<String> isWanted) {
    LongStream.Builder offsets = LongStream.builder();
    LevelFiles.checkBlocks(
            table.getParent(),
            entry -> {
              if (entry.file().equals(table)
                  && isWanted.test(new String(entry.key(), ISO_8859_1))) {
                offsets.add(entry.offset());
              }
            })
        .requireUndamaged();
    return Math.toIntExact(offsets.build().min().orElseThrow());
  }

  /**
   * Runs the startup checks and returns their verdict. An unexpected exception fails the test,
   * because the operator would see a stack trace.
   */
  private static String verdict(Path home, Path damaged) {
    HomeLayout layout = new HomeLayout(home);
    try {
      PinFile.read(layout.pins());
    } catch (ConfigException operators) {
      return "2";
    }
    try {
      List<PublicText> said = StartCheck.run(new FileDisk(), layout);
      assertThat(said.toString()).as("what the journal gets").doesNotContain(home.toString());
      return said.isEmpty() ? "starts" : "restored";
    } catch (StoreDamage damage) {
      assertThat(damage).hasMessageContaining(" at byte ");
      assertThat(damage.getMessage()).startsWith(home.toString());
      return "10";
    }
  }
}
