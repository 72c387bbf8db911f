package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies a journal that is larger than the heap of the verifying process. */
@NotInMainnetBuild
@Tag("full")
class LargeJournalIT {
  /** The number of events. Holding them all in memory would take several times 160 MB. */
  private static final int EVENTS = Integer.getInteger("adn.test.events", 300_000);

  @TempDir private Path directory;

  private HashChain position = HashChain.start(Streams.NODE);

  @Test
  void isReadAndVerifiedOneEventAtATime() {
    Path home = directory.resolve("v1");
    SoleValidator.initialize(home, NetworkId.DEVNET);
    Forgery.write(new HomeLayout(home).journal(), records());
    String at = home.toString();
    assertThat(Adn.process("journal", "anchor", "--accept", "--yes", "--home", at).exitCode())
        .isZero();

    Adn.Outcome seen = Adn.onTerminal("journal", "verify", "--home", at);
    assertThat(seen.out()).as("progress at a terminal").containsPattern("\\[#* *] \\d+ %, ");
    Adn.Outcome verified = Adn.process("journal", "verify", "--home", at);
    assertThat(verified.out())
        .as(verified.err())
        .contains(Quantities.formatCount(EVENTS, "event") + " in 1 stream");
    assertThat(verified.out() + verified.err()).as("no terminal").doesNotContain("%", "\u001b");
    assertThat(verified.out())
        .as("nothing but the pins is missing")
        .hasLineCount(3)
        .contains("pins", "--checkpoint");
  }

  /** Returns the journal records of a node that starts and stops repeatedly. */
  private Iterator<JournalRecord> records() {
    return IntStream.range(0, EVENTS).mapToObj(i -> next(event(i))).iterator();
  }

  private static NodeEvent event(int i) {
    if (i == 0) {
      return new NodeEvent.JournalBegan(List.of());
    }
    return i % 2 == 1
        ? new NodeEvent.NodeStarted(
            "dev",
            "0.4.0",
            Hash.of(new byte[Hash.LENGTH]),
            "exit code 0, told to stop",
            List.of(),
            List.of())
        : new NodeEvent.NodeStopped(0, "told to stop");
  }

  private JournalRecord next(Canonical event) {
    HashLinked<Canonical> linked =
        position.buildNextRecord(event, NodeEvents.codecs(), position.sequence());
    position = position.withRecord(linked);
    return linked.record();
  }
}
