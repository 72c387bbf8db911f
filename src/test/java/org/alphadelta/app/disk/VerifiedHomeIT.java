package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.Main;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.BlockEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code adn journal verify --home} on forged journals of a real validator that has voted. The
 * forgeries have valid hashes, so omitted events can only be detected by comparison with the chain,
 * {@code signing/} or the pin file.
 */
@NotInMainnetBuild
class VerifiedHomeIT {
  private static final int OK = 0;
  private static final int WRONG = 3;
  private static final int UNKNOWN = 4;
  private static final long SEED = 5;
  private static final int DAMAGES = 120;

  @TempDir private Path directory;

  private interface Change {
    void of(HomeLayout home) throws IOException;
  }

  private record Said(int exitCode, String out, String err) {}

  @Test
  @Simulated
  void whatAJournalLeavesOutIsElsewhereInItsHome() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path home = sole.home();
      assertThat(verify(home)).isEqualTo(new Said(OK, "", ""));

      says(home, WRONG, "no event accepts", without("genesis.imported"));
      says(home, WRONG, "no event records the attestation", without("genesis.attested"));
      says(home, WRONG, "no record of casting it", without("governor.vote-cast"));
      says(home, WRONG, "no event records the creation", without("node.sign-state-created"));
      says(
          home,
          OK,
          "before recording the vote of",
          without("governor.vote-recorded", "governor.tally"));
      says(home, WRONG, "must be the first event", without("node.journal-began"));
      says(home, WRONG, "although the journal refers to it", this::withoutParameters);
      says(home, WRONG, "other governors than the genesis", this::withOtherPins);
      says(home, WRONG, "which this home does not have", VerifiedHomeIT::withOtherPointer);
      says(home, WRONG, "cannot be read", h -> becomesFolder(first(h.journal(), ".log")));
      says(home, WRONG, "cannot be read", VerifiedHomeIT::withoutReadableBlocks);
      says(home, WRONG, "accepts the genesis of", this::withoutItsPair);
      says(
          home, WRONG, "signing state is missing", h -> Files.delete(first(h.signing(), ".state")));
      says(
          home,
          WRONG,
          "this governor has attested",
          h -> Files.delete(first(h.signing(), ".slot")));

      says(
          home,
          WRONG,
          "the event is dated",
          forged(all -> all.replaceAll(VerifiedHomeIT::backdated)));

      filtersByTheTimesOfBlocks(home);
      showsWhatCanStillBeRead(home);
      aNodeWithASignerMayLackItsVotes(home);
    }
  }

  private static JournalRecord backdated(JournalRecord record) {
    if (!record.manifest().equals("governor.vote-recorded.2")) {
      return record;
    }
    BlockEvent vote = BlockEvent.CODEC.decode(record.payload()).orThrow();
    return Records.with(record, "payload", new BlockEvent(vote.event(), 1).canonical());
  }

  private void filtersByTheTimesOfBlocks(Path home) throws IOException {
    Path copy = copy(home);
    forged(all -> all.replaceAll(VerifiedHomeIT::backdated)).of(new HomeLayout(copy));
    assertThat(run(Stream.of("journal", "show", "--until=1970-01-01T00:01Z"), copy).out().lines())
        .isNotEmpty()
        .allMatch(line -> line.contains("recorded the vote"));
  }

  private void aNodeWithASignerMayLackItsVotes(Path home) throws IOException {
    HomeLayout rebuilt = new HomeLayout(copy(home));
    without("governor.vote-cast").of(rebuilt);
    SignStates.readAll(rebuilt)
        .values()
        .forEach(
            state -> FileSignState.overwrite(new FileDisk(), rebuilt, state.toRemoteSignerStub()));
    assertThat(verify(rebuilt.root())).isEqualTo(new Said(OK, "", ""));
  }

  private void showsWhatCanStillBeRead(Path home) throws IOException {
    Path copy = copy(home);
    Path log = first(new HomeLayout(copy).journal(), ".log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[bytes.length / 2] ^= 1;
    Files.write(log, bytes);
    for (String command : List.of("streams", "show node")) {
      Said said = run(Stream.of(("journal " + command).split(" ")), copy);
      assertThat(said.exitCode()).as(command).isEqualTo(WRONG);
      assertThat(said.err()).contains("damaged " + log.getFileName() + " at byte ");
      assertThat(said.out()).isNotBlank();
    }
  }

  /** Any damage at any offset of any file must give a verdict, never an exception. */
  @Test
  @Tag("full")
  void endsInOrderWhateverIsDamaged() throws IOException {
    Path home = SoleValidator.used(directory).home();
    Random random = new Random(SEED);
    List<Path> files;
    try (Stream<Path> all = Files.walk(home)) {
      files = all.filter(f -> Files.isRegularFile(f) && f.toFile().length() > 0).sorted().toList();
    }
    for (int i = 0; i < DAMAGES; i++) {
      Path file = home.relativize(files.get(random.nextInt(files.size())));
      Damage damage = Damage.values()[random.nextInt(Damage.OLDER.ordinal())];
      Path copy = copy(home);
      Path changed = copy.resolve(file);
      damage.to(changed, random.nextInt((int) Files.size(changed)), changed);
      String what = damage + " " + file + ", round " + i;
      Said said = verify(copy);
      if (Files.notExists(new HomeLayout(copy).formatFile())) {
        // Nothing tells such a home from one of another version; see docs/reference/formats.md.
        assertThat(said.exitCode()).as(what + said).isEqualTo(ExitCode.WRONG_BUILD);
        continue;
      }
      assertThat(said.exitCode()).as(what + said).isIn(0, 2, WRONG, UNKNOWN);
      assertThat(said.err()).as(what).doesNotContain("unexpected failure");
      try {
        StartCheck.run(new FileDisk(), new HomeLayout(copy));
      } catch (StoreDamage refused) {
        assertThat(refused).as(what).hasMessageStartingWith(copy.toString());
      }
    }
  }

  private void says(Path home, int exitCode, String sentence, Change change) throws IOException {
    Path copy = copy(home);
    change.of(new HomeLayout(copy));
    Said said = verify(copy);
    assertThat(said.out()).contains(sentence);
    assertThat(said.exitCode()).as(said.out()).isEqualTo(exitCode);
  }

  /**
   * Returns a forgery that removes these events and recomputes the journal's hash chain and anchor
   * file.
   */
  private static Change without(String... manifests) {
    Predicate<JournalRecord> wanted =
        record -> Stream.of(manifests).anyMatch(m -> record.manifest().startsWith(m));
    return forged(records -> records.removeIf(wanted));
  }

  private static Change forged(Consumer<List<JournalRecord>> change) {
    return home -> {
      Forgery.rewrite(home.journal(), change);
      assertThat(run(Stream.of("journal", "anchor", "--accept", "--yes"), home.root()).exitCode())
          .isZero();
    };
  }

  private static void becomesFolder(Path file) throws IOException {
    Files.delete(file);
    Files.createDirectory(file);
  }

  private void withoutParameters(HomeLayout home) throws IOException {
    Files.delete(first(home.parameters(), ""));
  }

  private void withOtherPins(HomeLayout home) throws IOException {
    Path other = Files.createTempDirectory(directory, "other");
    String governor = SoleValidator.initialize(other.resolve("v1"), NetworkId.DEVNET);
    SoleValidator.genesis(other.resolve("genesis"), NetworkId.DEVNET, governor);
    Files.write(home.pins(), Files.readAllBytes(other.resolve("genesis").resolve("pins.json")));
  }

  /**
   * Changes the Delta hash in the home's chain pointer. The pointer still selects the same
   * directory, whose name depends only on Alpha.
   */
  private static void withOtherPointer(HomeLayout home) throws IOException {
    byte[] line = Files.readAllBytes(home.currentPairFile());
    int last = line.length - 2;
    line[last] = (byte) (line[last] == '0' ? '1' : '0');
    Files.write(home.currentPairFile(), line);
  }

  private static GenesisPairId current(HomeLayout home) {
    return new ChainPointer(new FileDisk(), home).read().orElseThrow();
  }

  private static void withoutReadableBlocks(HomeLayout home) throws IOException {
    becomesFolder(first(home.blocks(current(home), ChainKind.ALPHA), ".log"));
  }

  private void withoutItsPair(HomeLayout home) throws IOException {
    Path elsewhere = Files.createTempDirectory(directory, "moved").resolve("pair");
    Files.move(home.pair(current(home)), elsewhere);
    Files.delete(home.genesisCache());
  }

  private static Path first(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(f -> f.toString().endsWith(suffix)).sorted().findFirst().orElseThrow();
    }
  }

  private Path copy(Path home) throws IOException {
    Path copy = Files.createTempDirectory(directory, "home").resolve("v1");
    Directories.copy(home, copy);
    return copy;
  }

  private static Said verify(Path home) {
    Said said = run(Stream.of("journal", "verify"), home);
    return said.exitCode() == OK && said.out().startsWith("ok: ")
        ? new Said(OK, "", said.err())
        : said;
  }

  private static Said run(Stream<String> words, Path home) {
    Typed typed = new Typed();
    int exitCode =
        Main.run(
            typed.shell(),
            Stream.concat(words, Stream.of("--home", home.toString())).toArray(String[]::new));
    return new Said(exitCode, typed.out(), typed.err());
  }
}
