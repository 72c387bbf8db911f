package org.alphadelta.bench;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.home.JournalRepair;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench journal} command. It writes upgrade proposals and votes to an event journal,
 * using the settings of a real node.
 *
 * <p>It then times a raw LevelDB scan and the integrity check that a node runs at startup. Finally
 * it times the recovery of the governance state, once from all events and once from a snapshot.
 */
@Command(
    name = "journal",
    description =
        "Measure how fast a journal is written, checked at startup and recovered, "
            + "compared with a raw LevelDB scan.",
    footer = {"  adn bench journal --events 100000"})
final class JournalBench extends Benchmark {

  private static final double NANOS = 1e9;

  /** The number of proposals that are written and recovered first, to warm up the JIT compiler. */
  private static final int WARM_UP = 200;

  /**
   * The number of journal events after which a real node, by default, saves a snapshot of an
   * actor's state.
   */
  private static final int SNAPSHOT_EVENTS = 10_000;

  @Option(
      names = "--events",
      description =
          "Number of events to write, rounded down to a multiple of 100 (default: 1000000).")
  private int events = 1_000_000;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "Keep the journal in this new directory, which 'adn journal' can use as a home.")
  private Optional<Path> keep = Optional.empty();

  private final MonotonicClock clock = MonotonicClock.system();

  /** The duration of a recovery and the hash of the recovered state. */
  private record Recovery(double seconds, Hash state) {}

  record Report(
      @Numeric long events,
      @Numeric long writtenPerSecond,
      @Numeric long readPerSecond,
      @Numeric long checkedPerSecond,
      @Numeric long recoveredPerSecond,
      BigDecimal recoveredToRead,
      @Numeric long recoveredFromSnapshotMillis,
      @Numeric long checkedAndRecoveredFromSnapshotPerSecond) {}

  @Override
  void checkOptions() {
    if (keep.filter(Files::exists).isPresent()) {
      throw OperatorError.usage(
          "--keep: " + keep.get() + " already exists. Choose a new directory.");
    }
  }

  @Override
  Report measure() throws IOException {
    int proposals = Math.max(1, events / RecordedProposal.EVENTS);
    try (TemporaryFolder scratch = TemporaryFolder.create()) {
      Path noSnapshots = scratch.path().resolve("none");
      HomeLayout warmUp = new HomeLayout(scratch.path().resolve("warm-up"));
      int few = Math.min(WARM_UP, proposals);
      written(warmUp, few);
      recovered(warmUp, noSnapshots, few);
      var home = new HomeLayout(keep.orElse(scratch.path().resolve("home")).toAbsolutePath());
      new FormatFile(home).write(new FileDisk());
      new AtomicFile(new FileDisk(), home.config()).replace();
      return measured(home, noSnapshots, proposals);
    }
  }

  private Report measured(HomeLayout home, Path noSnapshots, int proposals) throws IOException {
    long count = (long) proposals * RecordedProposal.EVENTS;
    double written = written(home, proposals);
    double read = read(home);
    double checked = checked(home);
    Recovery replay = recovered(home, noSnapshots, proposals);
    Recovery snapshot = recovered(home, home.snapshots(), proposals);
    if (!snapshot.state().equals(replay.state())) {
      throw new IllegalStateException(
          "recovery from the snapshot and recovery from the events produced different " + "states");
    }
    return new Report(
        count,
        Math.round(count / written),
        Math.round(count / read),
        Math.round(count / checked),
        Math.round(count / replay.seconds()),
        Rounded.to(3, read / replay.seconds()),
        Math.round(1_000 * snapshot.seconds()),
        Math.round(count / (checked + snapshot.seconds())));
  }

  /**
   * Writes the events of this many upgrade proposals to the journal. Returns the seconds until all
   * events are durable, including the time spent on snapshots.
   */
  private double written(HomeLayout home, int proposals) {
    try (RecorderRun run = new RecorderRun(home.journal(), home.snapshots(), SNAPSHOT_EVENTS)) {
      long begin = clock.nanos();
      for (int number = 0; number < proposals; number++) {
        run.record(new RecordedProposal(number).events());
      }
      return seconds(begin);
    }
  }

  /** Returns the seconds that LevelDB takes to scan all entries and verify their checksums. */
  private double read(HomeLayout home) throws IOException {
    try (DB journal = LevelEngine.current().open(home.journal());
        DBIterator entries = journal.iterator(new ReadOptions().verifyChecksums(true))) {
      long begin = clock.nanos();
      entries.seekToFirst();
      entries.forEachRemaining(entry -> {});
      return seconds(begin);
    }
  }

  /** Returns the seconds needed for the startup check of the journal's files and hash chain. */
  private double checked(HomeLayout home) {
    long begin = clock.nanos();
    new JournalRepair(new FileDisk(), home).accept();
    return seconds(begin);
  }

  /**
   * Starts a {@link GovernorRecorder} on the home's journal and measures the time until it has
   * recovered its state.
   */
  private static Recovery recovered(HomeLayout home, Path snapshots, int proposals) {
    try (RecorderRun run = new RecorderRun(home.journal(), snapshots, 0)) {
      GovernorRecorder.Recovered done = run.recovered();
      if (done.journal().chain().sequence() != (long) proposals * RecordedProposal.EVENTS) {
        throw new IllegalStateException(
            lenientFormat(
                "recovery ended at %s, which does not match the %s proposals that were written",
                done.journal().chain(), proposals));
      }
      return new Recovery(done.nanos() / NANOS, done.state());
    }
  }

  private double seconds(long begin) {
    return (clock.nanos() - begin) / NANOS;
  }
}
