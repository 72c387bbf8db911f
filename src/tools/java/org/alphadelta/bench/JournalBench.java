package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.home.JournalRepair;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code adn bench journal}: writes proposals and votes as a governor's journal, with a node's own
 * settings. Then reads its entries with LevelDB alone, checks its files as a start does, and
 * recovers the governor's state in a new actor system: from all events, and from a snapshot.
 */
@Command(
    name = "journal",
    description =
        "Measures how fast a journal is written, checked before a start and recovered, and how"
            + " fast LevelDB alone reads it.",
    mixinStandardHelpOptions = true)
final class JournalBench implements Callable<Integer> {

  private static final double NANOS = 1e9;

  /** What a process recovers before it is measured, so that its code is compiled. */
  private static final int WARM_UP = 200;

  /** As a node has it by default. */
  private static final int SNAPSHOT_EVENTS = 10_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--events",
      description = "So many, in hundreds: a proposal and its votes (default: 1000000).")
  private int events = 1_000_000;

  @Option(
      names = {"-o", "--output"},
      description = "text or json (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description = "Leave the journal in this new folder, as a home for 'adn journal'.")
  private Optional<Path> keep = Optional.empty();

  private final MonotonicClock clock = MonotonicClock.system();

  /** {@code state}: its hash. */
  private record Recovery(double seconds, Hash state) {}

  @Override
  public Integer call() throws IOException {
    if (keep.filter(Files::exists).isPresent()) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--keep: found " + keep.get() + ", expected a new folder");
    }
    int proposals = Math.max(1, events / RecordedProposal.EVENTS);
    try (TemporaryFolder scratch = TemporaryFolder.create()) {
      Path noSnapshots = scratch.path().resolve("none");
      HomeLayout warmUp = new HomeLayout(scratch.path().resolve("warm-up"));
      int few = Math.min(WARM_UP, proposals);
      written(warmUp, few);
      recovered(warmUp, noSnapshots, few);
      HomeLayout home =
          new HomeLayout(keep.orElse(scratch.path().resolve("home")).toAbsolutePath());
      new AtomicFile(new FileDisk(), home.config()).replace();
      ObjectNode figures = measured(home, noSnapshots, proposals);
      PrintWriter out = spec.commandLine().getOut();
      switch (format) {
        case JSON -> out.println(figures);
        case TEXT ->
            figures
                .properties()
                .forEach(
                    figure ->
                        out.println(figure.getKey().replace('_', ' ') + ": " + figure.getValue()));
      }
      return 0;
    }
  }

  private ObjectNode measured(HomeLayout home, Path noSnapshots, int proposals) throws IOException {
    long count = (long) proposals * RecordedProposal.EVENTS;
    double written = written(home, proposals);
    double read = read(home);
    double checked = checked(home);
    Recovery replay = recovered(home, noSnapshots, proposals);
    Recovery snapshot = recovered(home, home.snapshots(), proposals);
    if (!snapshot.state().equals(replay.state())) {
      throw new IllegalStateException("the snapshot gives another state than the events");
    }
    return JsonNodeFactory.instance
        .objectNode()
        .put("events", count)
        .put("written_per_second", Math.round(count / written))
        .put("read_per_second", Math.round(count / read))
        .put("checked_per_second", Math.round(count / checked))
        .put("recovered_per_second", Math.round(count / replay.seconds()))
        .put("recovered_to_read", Math.round(1_000 * read / replay.seconds()) / 1_000.0)
        .put("recovered_from_snapshot_millis", Math.round(1_000 * snapshot.seconds()))
        .put(
            "checked_and_recovered_from_snapshot_per_second",
            Math.round(count / (checked + snapshot.seconds())));
  }

  /** Seconds from the first proposal to the last one that is durable, snapshots included. */
  private double written(HomeLayout home, int proposals) {
    try (RecorderRun run = new RecorderRun(home.journal(), home.snapshots(), SNAPSHOT_EVENTS)) {
      long begin = clock.nanos();
      for (int number = 0; number < proposals; number++) {
        run.record(new RecordedProposal(number).events());
      }
      return seconds(begin);
    }
  }

  /** Seconds in which LevelDB gives all entries, with their checksums verified. */
  private double read(HomeLayout home) throws IOException {
    try (DB journal = LevelEngine.current().open(home.journal());
        DBIterator entries = journal.iterator(new ReadOptions().verifyChecksums(true))) {
      long begin = clock.nanos();
      entries.seekToFirst();
      entries.forEachRemaining(entry -> {});
      return seconds(begin);
    }
  }

  /** Seconds of the check of every byte and link that comes before a start. */
  private double checked(HomeLayout home) {
    long begin = clock.nanos();
    new JournalRepair(new FileDisk(), home).accept();
    return seconds(begin);
  }

  /** From the start of the actor to its complete state. */
  private static Recovery recovered(HomeLayout home, Path snapshots, int proposals) {
    try (RecorderRun run = new RecorderRun(home.journal(), snapshots, 0)) {
      GovernorRecorder.Recovered done = run.recovered();
      if (done.journal().chain().sequence() != (long) proposals * RecordedProposal.EVENTS) {
        throw new IllegalStateException(
            "recovered " + done.journal().chain() + " of " + proposals + " proposals");
      }
      return new Recovery(done.nanos() / NANOS, done.state());
    }
  }

  private double seconds(long begin) {
    return (clock.nanos() - begin) / NANOS;
  }
}
