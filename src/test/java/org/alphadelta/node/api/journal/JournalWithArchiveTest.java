package org.alphadelta.node.api.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.Records;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalWithArchiveTest {
  private static final List<JournalRecord> OLD = Histories.decisions(3);
  private static final HashChain END = new HashChain("ratifier", 2, OLD.get(1).link());

  @TempDir private Path directory;
  private Path archived;
  private final AtomicLong nanos = new AtomicLong();

  @BeforeEach
  void createArchive() throws IOException {
    archived = Files.createDirectories(new HomeLayout(directory).archive().journal());
  }

  /** A journal with only its first record. */
  private record Begun(JournalRecord first) implements JournalView {
    @Override
    public CompletionStage<List<String>> readStreams() {
      return CompletableFuture.completedStage(List.of("node"));
    }

    @Override
    public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
      return CompletableFuture.completedStage(List.of(first));
    }

    @Override
    public SortedMap<String, HashChain> ends() {
      return new TreeMap<>(Map.of("node", new HashChain("node", 1, first.link())));
    }

    @Override
    public List<Journaled<?, ?>> states() {
      return List.of();
    }
  }

  private JournalView history() {
    JournalRecord first =
        Histories.stream("node", List.of(new NodeEvent.JournalBegan(List.of(END)))).getFirst();
    return new JournalWithArchive(new Begun(first), new HomeLayout(directory), nanos::get);
  }

  private static <T> T join(CompletionStage<T> read) {
    return read.toCompletableFuture().join();
  }

  @Test
  void servesTheArchiveOnceItIsBackAndOnlyUpToTheHandover() {
    JournalView history = history();
    assertThat(join(history.readStreams())).containsExactly("node");

    Forgery.write(archived, OLD);
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());

    assertThat(join(history.readStreams())).containsExactly("earlier.ratifier", "node");
    assertThat(join(history.readEnds())).containsOnlyKeys("earlier.ratifier", "node");
    assertThat(join(history.readRecords("earlier.ratifier", 1, 10)))
        .containsExactly(OLD.get(0).asEarlier(), OLD.get(1).asEarlier());
  }

  @Test
  void leavesOutAnAlteredRecordOfTheArchive() {
    Forgery.write(archived, List.of(Records.with(OLD.get(0), "timeMillis", 5L), OLD.get(1)));

    assertThat(join(history().readRecords("earlier.ratifier", 1, 10)))
        .containsExactly(OLD.get(1).asEarlier());
  }

  @Test
  void aDiskThatDoesNotAnswerCountsAsNoArchive() {
    Forgery.write(archived, OLD);

    assertThat(
            JournalHistory.openEarlier(List.of(END), archived, stuck -> {}, Duration.ofMillis(1)))
        .succeedsWithin(Duration.ofSeconds(30))
        .isEqualTo(JournalHistory.NOTHING);
  }
}
