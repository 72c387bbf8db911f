package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.disk.Damage;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Vectors;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.harness.Directories;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.KeyFault;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.RepricedUpgrade;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the Java and Python journal verifiers agree on a real validator's journal, both
 * intact and with every kind of damage.
 */
@NotInMainnetBuild
public class SecondVerifierIT {
  private static final long SEED = 5;

  /**
   * The number of offsets per file at which each kind of damage is applied. The first is the middle
   * of the file.
   */
  private static final int PLACES = 2;

  /** The number of random events to generate of each kind. */
  private static final int SAMPLES = 10;

  @TempDir private Path directory;

  @BeforeEach
  void requirePython() {
    assumeTrue(SecondVerifier.isPresent(), "no python3");
  }

  @Test
  void bothVerifiersAgreeOnAJournalItsExportAndACheckpoint() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path older = sole.older();
      for (Path sound : List.of(older, sole.home())) {
        SecondVerifier.Judgement first = SecondVerifier.first(sound);
        assertThat(first.verdict()).isEqualTo("ok");
        assertThat(SecondVerifier.second(sound)).isEqualTo(first);
      }
      agreeOnExports(sole.home());
      agreeOnACheckpoint(sole.home(), older);
      for (Path file : journalFiles(sole.home())) {
        int middle = Math.toIntExact(Files.size(sole.home().resolve(file)) / 2);
        agreeOn(copyOf(sole.home(), directory), file, Damage.ONE_BIT, middle, file);
      }
    }
  }

  @Test
  void bothVerifiersRejectEveryKeyThatTheNodeWouldNotWrite() throws IOException {
    Path sound = JournalHome.of(directory.resolve("sound"), Histories.records());
    assertThat(SecondVerifier.second(sound).verdict()).isEqualTo("ok");
    for (KeyFault fault : KeyFault.values()) {
      Path home = copyOf(sound, directory);
      fault.to(new HomeLayout(home).journal());
      assertThat(SecondVerifier.first(home).verdict()).as("%s", fault).isEqualTo("wrong");
      assertThat(SecondVerifier.second(home).verdict()).as("%s", fault).isEqualTo("wrong");
    }
  }

  @Test
  @Tag("full")
  void bothVerifiersAgreeOnEveryDamageOfAJournal() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path older = sole.older();
      Random random = new Random(SEED);
      for (Path file : journalFiles(sole.home())) {
        for (Damage damage : Damage.values()) {
          Path before = older.resolve(file);
          if (damage != Damage.OLDER || Files.exists(before)) {
            agreeOn(sole.home(), file, damage, before, random);
          }
        }
      }
    }
  }

  @Test
  void theSecondVerifierAcceptsAnUpgradeOnlyIfBothChainsInheritOrNeitherDoes() {
    GenesisPair source = Pairs.testnet(4);
    GenesisPair listed = Pairs.successor(source, 3, 1);
    GenesisParameters alpha = listed.alpha().parameters();
    GenesisParameters delta = listed.delta().parameters();
    StringBuilder cases = new StringBuilder();
    for (GenesisParameters first : List.of(alpha, alpha.withInheritedAccounts())) {
      for (GenesisParameters second : List.of(delta, delta.withInheritedAccounts())) {
        GenesisPair target =
            GenesisGenerator.generatePair(first, second, Optional.of(source.alpha().hash()));
        cases.append(Pairs.terms(source, target, 32).canonical().hex()).append(',');
        cases.append(source.alpha().header().canonical().hex()).append('\n');
      }
    }
    String program =
        """
        from verify_journal import Malformed, check_terms, decode, tagged
        for line in sys.stdin:
            terms, source = map(bytes.fromhex, line.split(","))
            try:
                genesis = tagged("adn/genesis-header", source)
                check_terms(decode("ProposalTerms", terms), decode("GenesisHeader", source), genesis)
                print("ok")
            except Malformed:
                print("refused")
        """;
    assertThat(SecondVerifier.lines(program, cases.toString()))
        .containsExactly("ok", "refused", "refused", "ok");
  }

  @Test
  void theSecondVerifierAcceptsAnUpgradeAfterValidatorChangesOnlyIfEachIsProven() {
    List<String> certificates = new ArrayList<>();
    certificates.add(ChangedUpgrade.CERTIFICATE.canonical().hex());
    ChangedUpgrade.brokenChanges()
        .forEach(
            changes ->
                certificates.add(
                    Records.with(ChangedUpgrade.CERTIFICATE, "changes", changes)
                        .canonical()
                        .hex()));
    List<String> verdicts = verdicts(ChangedUpgrade.SOURCE, certificates);

    assertThat(verdicts).hasSameSizeAs(certificates).startsWith("ok");
    assertThat(verdicts.subList(1, verdicts.size())).containsOnly("refused");
  }

  @Test
  void theSecondVerifierAcceptsAnUpgradeAfterAChangeOfParameters() {
    List<String> certificates =
        Stream.of(List.of(1, 2, 3), List.of(1, 2, 3, 4))
            .map(yes -> RepricedUpgrade.certificate(yes).canonical().hex())
            .toList();

    assertThat(verdicts(RepricedUpgrade.SOURCE, certificates)).containsExactly("ok", "ok");
  }

  private static List<String> verdicts(GenesisPair pair, List<String> certificates) {
    String program =
        """
        from verify_journal import Malformed, check_certificate, decode
        genesis = decode("GenesisPairId", bytes.fromhex(sys.stdin.readline()))
        for line in sys.stdin:
            try:
                check_certificate(decode("UpgradeCertificate", bytes.fromhex(line)), genesis)
                print("ok")
            except Malformed:
                print("refused")
        """;
    String source = pair.id().canonical().hex();
    return SecondVerifier.lines(program, source + "\n" + String.join("\n", certificates));
  }

  /**
   * Both verifiers must accept the same signatures and keys, because certificates depend on them.
   */
  @Test
  void bothVerifiersAgreeOnPublishedEdgeCasesOfEd25519() {
    List<String> expected = new ArrayList<>();
    StringBuilder cases = new StringBuilder();
    for (JsonNode test : Vectors.json("cctv-ed25519/VALIDATIONVECTORS.json.gz")) {
      PublicKey key = PublicKey.ofHex(test.path("key").asString());
      Bytes message = Bytes.of(test.path("msg").asString().getBytes(StandardCharsets.UTF_8));
      Bytes signature = Bytes.ofHex(test.path("sig").asString());
      boolean verifies = Ed25519.verifier().verify(key, message, new Signature(signature));
      expected.add(verifies + " " + Ed25519.isValid(key));
      cases.append(key.hex() + "," + message.hex() + "," + signature.hex() + "\n");
    }
    String program =
        """
        for line in sys.stdin:
            key, message, signature = map(bytes.fromhex, line.split(","))
            verdicts = verify_journal.verifies(key, message, signature), verify_journal.is_valid_key(key)
            print(*verdicts)
        """;
    assertThat(SecondVerifier.lines(program, cases.toString()))
        .map(line -> line.toLowerCase(Locale.ROOT))
        .isEqualTo(expected);
  }

  /** Event layouts are defined in both Java and Python, so a new event must be added to both. */
  @Test
  void theSecondVerifierReadsEveryKindOfEvent() {
    EventCodecs codecs = NodeEvents.codecs();
    StringBuilder records = new StringBuilder();
    List<Class<?>> types = codecs.all().stream().<Class<?>>map(EventCodec::type).toList();
    for (Class<?> type : types) {
      for (int seed = 0; seed < SAMPLES; seed++) {
        Canonical event = (Canonical) new Samples(seed).of(type);
        HashLinked<Canonical> plain =
            HashChain.start("sample").buildNextRecord(event, codecs, seed);
        JournalRecord record =
            (event instanceof FromBlock && seed % 2 == 1
                    ? plain.withBlockTime(seed, codecs)
                    : plain)
                .record();
        records.append(record.canonical().hex()).append("\n");
      }
    }
    String program =
        """
        for line in sys.stdin:
            record = verify_journal.decode("JournalRecord", bytes.fromhex(line))
            verify_journal.decode(record["manifest"], record["payload"])
            print(verify_journal.link_of(record) == record["link"])
        """;
    assertThat(SecondVerifier.lines(program, records.toString()))
        .hasSize(SAMPLES * types.size())
        .containsOnly("True");
  }

  /**
   * Checks that both verifiers detect a changed, removed or moved record in an export, which file
   * checksums cannot reveal.
   */
  private void agreeOnExports(Path home) throws IOException {
    List<String> lines = journal("export", home);
    Path export = directory.resolve("export.jsonl");
    Files.write(export, lines);
    assertThat(SecondVerifier.first(export).verdict()).isEqualTo("ok");
    assertThat(SecondVerifier.second(export)).isEqualTo(SecondVerifier.first(export));
    // An export has no anchor file, so a removed record is only detected if its stream has a later
    // record.
    int one =
        lines.indexOf(
            lines.stream()
                .filter(line -> line.contains("\"stream\":\"governor\""))
                .toList()
                .get(1));
    for (String field : List.of("sequence", "previous", "payload", "time_millis", "link")) {
      List<String> changed = new ArrayList<>(lines);
      changed.set(one, withAnotherLastDigit(lines.get(one), field));
      agreeThatItIsWrong(export, changed, "another " + field);
    }
    List<String> without = new ArrayList<>(lines);
    without.remove(one);
    agreeThatItIsWrong(export, without, "a record taken out");
    List<String> twice = new ArrayList<>(lines);
    twice.add(one, lines.get(one));
    agreeThatItIsWrong(export, twice, "a record twice");
  }

  /**
   * Checks that both verifiers reject an older journal against a checkpoint of the newer journal.
   */
  private void agreeOnACheckpoint(Path home, Path older) throws IOException {
    Path checkpoint = Files.write(directory.resolve("checkpoint"), journal("checkpoint", home));
    String key = KeyFile.readPublicKey(new HomeLayout(home).nodeKey()).orElseThrow().hex();
    String[] kept = {"--checkpoint", checkpoint.toString(), "--node-key", key};
    assertThat(SecondVerifier.second(home, kept)).isEqualTo(SecondVerifier.first(home, kept));
    assertThat(SecondVerifier.second(home, kept).verdict()).isEqualTo("ok");
    assertThat(SecondVerifier.second(older, kept)).isEqualTo(SecondVerifier.first(older, kept));
    assertThat(SecondVerifier.second(older, kept).verdict()).isEqualTo("wrong");
  }

  private static List<String> journal(String verb, Path home) {
    Typed typed = new Typed();
    assertThat(Main.run(typed.shell(), "journal", verb, "--home", home.toString())).isZero();
    return typed.out().lines().toList();
  }

  static String withAnotherLastDigit(String line, String field) {
    int last = line.indexOf('"', line.indexOf("\"" + field + "\":\"") + field.length() + 4) - 1;
    char other = line.charAt(last) == '7' ? '8' : '7';
    return line.substring(0, last) + other + line.substring(last + 1);
  }

  static void agreeThatItIsWrong(Path export, List<String> lines, String what) throws IOException {
    Files.write(export, lines);
    SecondVerifier.Judgement first = SecondVerifier.first(export);
    assertThat(first.verdict()).as(what).isEqualTo("wrong");
    assertThat(SecondVerifier.second(export)).as(what).isEqualTo(first);
  }

  private void agreeOn(Path home, Path file, Damage damage, Path before, Random random)
      throws IOException {
    boolean anywhere =
        damage != Damage.DELETED && damage != Damage.EMPTIED && damage != Damage.OLDER;
    int size = Math.toIntExact(Files.size(home.resolve(file)));
    for (int i = 0; i < (anywhere ? PLACES : 1); i++) {
      int at = i == 0 ? size / 2 : random.nextInt(size);
      agreeOn(copyOf(home, directory), file, damage, at, before);
    }
  }

  public static Path copyOf(Path home, Path directory) throws IOException {
    Path copy = Files.createTempDirectory(directory, "damaged").resolve("v1");
    Directories.copy(home, copy);
    return copy;
  }

  public static void agreeOn(Path copy, Path file, Damage damage, int at, Path before)
      throws IOException {
    damage.to(copy.resolve(file), at, before);
    assertThat(SecondVerifier.second(copy).ofBytes())
        .as("%s, %s at byte %d", file, damage, at)
        .isEqualTo(SecondVerifier.first(copy).ofBytes());
  }

  /** Returns the journal's files, including its anchor file, relative to the home. */
  public static List<Path> journalFiles(Path home) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("journal"))) {
      return Stream.concat(files, Stream.of(home.resolve("signing").resolve("journal.anchor")))
          .filter(file -> file.toFile().length() > 0 && !file.endsWith("LOG"))
          .map(home::relativize)
          .sorted()
          .toList();
    }
  }
}
