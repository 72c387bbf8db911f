package org.alphadelta.journal.inspect.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import com.google.common.primitives.Longs;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Journals that Akka Persistence wrote, with real LevelDB files. */
class StoppedJournalTest {
  private static final JournalVerifier VERIFIER =
      new JournalVerifier(Histories.CODECS, Ed25519.verifier(), List.of());

  @TempDir static Path directory;

  /** Written once; tests copy it. */
  private static HomeLayout written;

  private record Persist(Canonical event, ActorRef<Long> done) {}

  @BeforeAll
  static void writeAJournal() throws IOException {
    written = home("written");
    HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(written)).lock();
    try {
      Map<String, List<? extends Canonical>> first = new LinkedHashMap<>();
      first.put("genesis", Histories.genesis());
      first.put("governor", Histories.governor().subList(0, 9));
      run(written, first);
      assertThat(StoppedJournal.read(written))
          .as("a home in use")
          .isInstanceOf(StoppedJournal.InUse.class);
      Map<String, List<? extends Canonical>> second = new LinkedHashMap<>();
      second.put("governor", Histories.governor().subList(9, 14));
      second.put("ratifier", Histories.ratifier());
      second.put("evidence-alpha", Histories.evidence());
      run(written, second);
    } finally {
      lock.close();
    }
  }

  @Test
  void readsWhatTheActorsPersisted() throws IOException {
    Map<String, Object> before = contents(written.root());
    StoppedJournal copy = read(written);
    assertThat(contents(written.root())).isEqualTo(before);
    assertThat(copy.files().damages()).isEmpty();
    assertThat(copy.source().streams())
        .containsExactly("evidence-alpha", "genesis", "governor", "ratifier");
    assertThat(Forgery.records(copy.source(), "governor"))
        .extracting(JournalRecord::payload)
        .containsExactlyElementsOf(
            Histories.governor().stream().map(Canonical::canonical).toList());
    VerificationReport report = verify(written);
    assertThat(report.findings()).isEmpty();
    assertThat(report.events()).isEqualTo(20);
  }

  @Test
  void locatesAnyFlippedBit() throws IOException {
    Random random = new Random(3);
    HomeLayout home = copied("flips");
    assertThat(dataFiles(home)).hasSizeGreaterThanOrEqualTo(3);
    for (Path file : dataFiles(home)) {
      int size = (int) Files.size(file);
      for (int i = 0; i < 25; i++) {
        int at = i == 0 ? 0 : i == 1 ? size - 1 : random.nextInt(size);
        Finding found = withFlippedBit(home, file, at, random.nextInt(8)).getFirst();
        assertThat(found.kind()).as(file + " byte " + at).isEqualTo(Finding.Kind.DAMAGED);
        assertThat(found.file()).contains(file);
        if (file.toString().endsWith(".log")) {
          assertThat(found.offset()).isEqualTo(at);
        }
      }
    }
  }

  /** The footer has no checksum, and a varint that runs into the zero padding keeps its value. */
  @Test
  void findsEachChangedBitInTheFooterOfATable() throws IOException {
    HomeLayout home = copied("footer");
    Path table = TestFiles.firstLiveTable(home.journal());
    int footer = (int) Files.size(table) - 48;
    for (int bit = 0; bit < 10 * Byte.SIZE; bit++) {
      assertThat(withFlippedBit(home, table, footer + bit / Byte.SIZE, bit % Byte.SIZE))
          .as("bit " + bit)
          .extracting(Finding::kind)
          .contains(Finding.Kind.DAMAGED);
    }
  }

  @Test
  void namesATornLastRecordAndDoesNotCallItCorruption() throws IOException {
    Path log = TestFiles.first(written.journal(), ".log");
    int size = (int) Files.size(log);
    for (int cut = 1; cut <= 60; cut += 7) {
      int length = size - cut;
      HomeLayout home = copied("torn-" + cut);
      Path torn = home.journal().resolve(log.getFileName());
      Files.write(torn, java.util.Arrays.copyOf(Files.readAllBytes(torn), length));
      VerificationReport report = verify(home);
      assertThat(report.verdict()).as("cut " + cut).isEqualTo(VerificationReport.Verdict.OK);
      assertThat(report.findings()).extracting(Finding::kind).containsExactly(Finding.Kind.TORN);
      assertThat(report.findings().get(0).sentence()).startsWith("torn " + log.getFileName());
      assertThat(report.events()).isEqualTo(19);
    }
  }

  @Test
  void findsAnEventThatAnotherSerializerWrote() throws IOException {
    HomeLayout home = home("foreign");
    JournalRecord first = Histories.records().getFirst();

    Bytes text = new CanonicalWriter().uint(1, 20).text(2, "hello").toBytes();
    Bytes envelope =
        new CanonicalWriter().element(1, text).uint(2, 1).text(3, first.stream()).toBytes();
    try (DB db = LevelEngine.NATIVE.open(home.journal())) {
      db.put(AkkaKey.encodeNameKey(Forgery.FIRST), Bytes.utf8(first.stream()).toArray());
      db.put(AkkaKey.encodeRecordKey(Forgery.FIRST, 0), Longs.toByteArray(1));
      db.put(AkkaKey.encodeRecordKey(Forgery.FIRST, 1), envelope.toArray());
    }
    VerificationReport report = verify(home);
    assertThat(report.findings()).extracting(Finding::kind).containsExactly(Finding.Kind.WRONG);
    assertThat(report.findings().get(0).sentence()).contains("an event of serializer");
  }

  /**
   * Both Akka's deletion marks and LevelDB deletions are reported, because the node never deletes.
   */
  @Test
  void findsWhatWasDeleted() throws IOException {
    for (boolean marked : List.of(true, false)) {
      HomeLayout home = home("gone" + marked);
      Forgery.write(home.journal(), Histories.records());
      assertThat(verify(home).verdict()).isEqualTo(VerificationReport.Verdict.OK);
      try (DB db = LevelEngine.NATIVE.open(home.journal())) {
        if (marked) {
          db.put(Forgery.key(Forgery.FIRST, 1, 1), new byte[0]);
        } else {
          db.delete(Forgery.key(Forgery.FIRST, 1, 0));
        }
      }
      assertThat(verify(home).verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
    }
  }

  @ParameterizedTest
  @EnumSource(KeyFault.class)
  void neitherVerifiesNorStartsWithAKeyThatTheNodeWouldNotWrite(KeyFault fault) throws IOException {
    HomeLayout home = copied(fault.name());
    Files.createDirectories(home.journalAnchor().getParent());
    JournalAnchorFile.create(new FileDisk(), home, JournalAnchor.EMPTY.canonical()).close();
    assertThat(StartCheck.run(new FileDisk(), home)).isEmpty();
    fault.to(home.journal());
    assertThat(verify(home).verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
    assertThatThrownBy(() -> StartCheck.run(new FileDisk(), home)).isInstanceOf(StoreDamage.class);
  }

  @Test
  void givesTablesTheNamesThatItsEnginesLookForOnlyAtTheStart() throws IOException {
    HomeLayout home = copied("renamed");
    Files.createDirectories(home.journalAnchor().getParent());
    JournalAnchorFile.create(new FileDisk(), home, JournalAnchor.EMPTY.canonical()).close();
    Path table = TestFiles.firstLiveTable(home.journal());
    Path renamed = table.resolveSibling(table.getFileName().toString().replace(".sst", ".ldb"));
    Files.move(table, renamed);
    assertThat(verify(home).findings()).isEmpty();
    assertThat(renamed).exists();
    assertThat(StartCheck.run(new FileDisk(), home)).hasSize(1);
    LevelEngine.NATIVE.open(home.journal()).close();
    assertThat(verify(home).events()).isEqualTo(20);
  }

  @Test
  void reportsAnUnknownStream() throws IOException {
    HomeLayout home = home("stranger");
    Forgery.write(home.journal(), Histories.stream("stranger", Histories.genesis()));
    assertThat(verify(home).verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
  }

  @Test
  void saysThatThereIsNoJournal() throws IOException {
    HomeLayout home = home("empty");
    assertThat(StoppedJournal.read(home)).isEqualTo(new StoppedJournal.Missing(home.journal()));
    Files.createDirectory(home.journal());
    StoppedJournal.Outcome outcome = StoppedJournal.read(home);
    assertThat(outcome).isEqualTo(new StoppedJournal.Missing(home.journal()));
  }

  /** One actor per stream persists its events; the actor system ends before this returns. */
  private static void run(HomeLayout home, Map<String, List<? extends Canonical>> streams) {
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(config(home)), AdnSerialization.ofEvents(Histories.CODECS));
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "journal", setup);
    ActorTestKit kit = ActorTestKit.create(system);
    try {
      TestProbe<Long> probe = kit.createTestProbe(Long.class);
      streams.forEach(
          (stream, events) -> {
            ActorRef<Persist> actor = kit.spawn(stream(stream));
            events.forEach(event -> actor.tell(new Persist(event, probe.getRef())));
            events.forEach(event -> probe.expectMessageClass(Long.class, ActorSystemRun.PATIENCE));
          });
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static Behavior<Persist> stream(String name) {
    return new EventSourcedBehavior<Persist, HashLinked<?>, HashChain>(
        PersistenceId.ofUniqueId(name)) {
      @Override
      public HashChain emptyState() {
        return HashChain.start(name);
      }

      @Override
      public CommandHandler<Persist, HashLinked<?>, HashChain> commandHandler() {
        return (chain, command) ->
            Effect()
                .persist(chain.buildNextRecord(command.event(), Histories.CODECS, 5))
                .thenRun((HashChain after) -> command.done().tell(after.sequence()));
      }

      @Override
      public EventHandler<HashChain, HashLinked<?>> eventHandler() {
        return HashChain::withRecord;
      }
    };
  }

  private static Config config(HomeLayout home) {
    return ConfigFactory.parseMap(
            Map.of(
                "akka.persistence.journal.plugin",
                "akka.persistence.journal.leveldb",
                "akka.persistence.journal.leveldb.dir",
                home.journal().toString(),
                "akka.persistence.journal.leveldb.fsync",
                "on",
                "akka.persistence.journal.leveldb.checksum",
                "on",
                "akka.persistence.journal.leveldb.native",
                "on",
                "akka.persistence.snapshot-store.plugin",
                "akka.persistence.no-snapshot-store",
                "akka.loglevel",
                "WARNING"))
        .withFallback(ConfigFactory.parseResources("adn-serialization.conf"))
        .withFallback(ConfigFactory.load())
        .resolve();
  }

  /** Returns the findings in the journal's files while one bit is flipped. */
  private static List<Finding> withFlippedBit(HomeLayout home, Path file, int at, int bit)
      throws IOException {
    byte[] intact = Files.readAllBytes(file);
    byte[] changed = intact.clone();
    changed[at] ^= (byte) (1 << bit);
    Files.write(file, changed, StandardOpenOption.WRITE);
    List<Finding> findings = read(home).findFileAndAnchorProblems(home);
    Files.write(file, intact, StandardOpenOption.WRITE);
    return findings;
  }

  private static HomeLayout copied(String name) throws IOException {
    HomeLayout home = home(name);
    Files.createDirectory(home.journal());
    for (Path file : dataFiles(written)) {
      Files.copy(file, home.journal().resolve(file.getFileName()));
    }
    return home;
  }

  private static List<Path> dataFiles(HomeLayout home) throws IOException {
    try (Stream<Path> files = Files.list(home.journal())) {
      return files
          .filter(f -> !f.endsWith("LOCK") && !f.getFileName().toString().startsWith("LOG"))
          .sorted()
          .toList();
    }
  }

  private static StoppedJournal read(HomeLayout home) {
    StoppedJournal.Outcome outcome = StoppedJournal.read(home);
    assertThat(outcome).isInstanceOf(StoppedJournal.Read.class);
    return ((StoppedJournal.Read) outcome).journal();
  }

  /** Verifies without the anchor, which these homes do not have. */
  private static VerificationReport verify(HomeLayout home) {
    StoppedJournal journal = read(home);
    return VERIFIER.verify(
        journal.source(),
        journal.findFileAndAnchorProblems(home).stream()
            .filter(f -> f.kind() != Finding.Kind.UNKNOWN)
            .toList());
  }

  private static Map<String, Object> contents(Path home) {
    Map<String, Object> contents = new TreeMap<>();
    TestFiles.contents(home)
        .forEach(
            (name, hash) ->
                contents.put(name, List.of(hash, home.resolve(name).toFile().lastModified())));
    return contents;
  }

  private static HomeLayout home(String name) throws IOException {
    return new HomeLayout(Files.createDirectory(directory.resolve(name)));
  }
}
