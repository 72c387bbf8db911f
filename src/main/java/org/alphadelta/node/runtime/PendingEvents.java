package org.alphadelta.node.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeCodecs;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * The file {@code signing/journal.pending}, in which a command leaves events for the next start to
 * journal. The node empties the file afterwards, and skips the events that its journal has, so no
 * crash loses or repeats one.
 */
public record PendingEvents(Disk disk, HomeLayout home) {
  private static final int MAX_EVENTS = 64;
  private static final int MAX_BYTES = 4 << 20;
  private static final EventCodecs CODECS = EventCodecs.of(HomeCodecs.ALL);

  /**
   * Returns the events, oldest first. No signature depends on one, so damaged ones are left out.
   */
  public List<HomeEvent> readAll() {
    List<HomeEvent> events = new ArrayList<>();
    Bytes content = new ReadOnlyDisk().read(home.pendingEvents(), MAX_BYTES).orElse(Bytes.EMPTY);
    for (String line : content.utf8().lines().toList()) {
      if (line.matches("[0-9a-f]+")
          && line.length() % 2 == 0
          && JournalRecord.CODEC.decode(Bytes.ofHex(line)) instanceof Decoded.Ok<JournalRecord> ok
          && ok.value().link().equals(ok.value().expectedLink())
          && CODECS.decode(ok.value()) instanceof EventReading.Known known) {
        events.add((HomeEvent) known.event());
      }
    }
    return events;
  }

  /** Adds an event durably. It replaces the last one if that is from an interrupted attempt. */
  public void add(HomeEvent event, Predicate<HomeEvent> isEarlierAttempt) {
    new AtomicFile(disk, home.pendingEvents()).replace(contentWith(event, isEarlierAttempt));
  }

  private Bytes contentWith(HomeEvent event, Predicate<HomeEvent> isEarlierAttempt) {
    List<HomeEvent> events = readAll();
    if (!events.isEmpty() && isEarlierAttempt.test(events.getLast())) {
      events.removeLast();
    }
    events.add(event);
    return Bytes.utf8(
        events.stream()
            .skip(Math.max(0, events.size() - MAX_EVENTS))
            .map(
                one ->
                    HashChain.start(Streams.NODE)
                            .buildNextRecord(one, CODECS, 0)
                            .record()
                            .canonical()
                            .hex()
                        + "\n")
            .collect(Collectors.joining()));
  }

  /** Forgets the events, which must be journaled. */
  public void clear() {
    if (disk.exists(home.pendingEvents())) {
      new AtomicFile(disk, home.pendingEvents()).delete();
    }
  }
}
