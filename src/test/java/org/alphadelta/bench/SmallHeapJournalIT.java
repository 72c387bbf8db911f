package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Quantities;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the {@code adn journal} subcommands that stream on a journal that is larger than the heap.
 * To use a million events, pass {@code -Dadn.test.events=1000000 -Dadn.test.mib=96}.
 */
@NotInMainnetBuild
@Isolated
@Tag("full")
class SmallHeapJournalIT {
  private static final int EVENTS = Integer.getInteger("adn.test.events", 40_000);
  private static final int HEAP_MIB = Integer.getInteger("adn.test.mib", 28);

  @TempDir private Path directory;

  @Test
  void everySubcommandReadsTheJournalInASmallHeap() throws Exception {
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    new FormatFile(home).writeIfAbsent(new FileDisk());
    new AtomicFile(new FileDisk(), home.config()).replace();
    HashChain[] end = {HashChain.start(Streams.GOVERNOR)};
    Stream<JournalRecord> governor =
        IntStream.range(0, EVENTS / RecordedProposal.EVENTS)
            .boxed()
            .flatMap(number -> new RecordedProposal(number).events().stream())
            .map(
                event -> {
                  HashLinked<GovernorEvent> next =
                      end[0].buildNextRecord(event, Histories.CODECS, 1);
                  end[0] = end[0].withRecord(next);
                  return next.record();
                });
    // An export without these streams is incomplete.
    List<JournalRecord> others = new ArrayList<>(Histories.decisions(1));
    others.addAll(Histories.stream(Streams.GENESIS, Histories.genesis()));
    others.addAll(Histories.stream(Streams.NODE, List.of(new NodeEvent.JournalBegan(List.of()))));
    Forgery.write(home.journal(), Iterators.concat(others.iterator(), governor.iterator()));

    Path log = directory.resolve("log");
    Process verbs =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + HEAP_MIB + "m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Verbs.class.getName())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(verbs.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      verbs.destroyForcibly();
    }
    assertThat(verbs.exitValue()).as(Files.readString(log)).isZero();
    assertThat(Files.readString(directory.resolve("show"))).contains("governor " + EVENTS);
    assertThat(Files.readString(directory.resolve("verify")))
        .contains("ok: " + Quantities.formatNumber(EVENTS + others.size()));
  }

  /** Runs the subcommands, and writes each one's output to a file named after it. */
  static final class Verbs {
    private Verbs() {}

    public static void main(String[] none) throws IOException {
      for (String words :
          List.of(
              "streams --home home",
              "show --grep rejected --home home",
              "show governor 777 --home home",
              "explain proposal --home home",
              "replay --home home",
              "export --home home",
              "show --home home --file export",
              "show -n 10 --file export",
              "verify --file export")) {
        String[] arguments = ("journal " + words).split(" ");
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[1])))) {
          Shell own = Shell.ofProcess();
          if (Main.run(
                  new Shell(out, own.err(), Map.of(), Optional.empty(), own.random()), arguments)
              != 0) {
            throw new IllegalStateException(words + " failed");
          }
        }
      }
    }
  }
}
