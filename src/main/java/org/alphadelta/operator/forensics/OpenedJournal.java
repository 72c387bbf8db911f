package org.alphadelta.operator.forensics;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.node.api.journal.ServedJournal;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.storage.disk.HomeLayout;

/** The journal of {@code adn journal serve}, as it was when the command opened it. */
public final class OpenedJournal implements ServedJournal {
  private final Journal journal;
  private final Optional<HomeLayout> home;
  private final CommandContext context;
  private final EventCodecs codecs;
  private final SortedMap<String, Long> ends = new TreeMap<>();

  /**
   * Notes where each stream ends. If {@code home} is present, a verification covers its files too.
   */
  public OpenedJournal(Journal journal, Optional<HomeLayout> home, CommandContext context) {
    this.journal = journal;
    this.home = home;
    this.context = context;
    RecordSource source = journal.source();
    this.codecs = Story.codecsWithNetworks(context.codecs(), source);
    source.streams().forEach(stream -> ends.put(stream, source.readLastSequence(stream)));
    ends.values().removeIf(end -> end == 0);
  }

  @Override
  public boolean isLive() {
    return false;
  }

  @Override
  public SortedMap<String, Long> lastSequences() {
    return Collections.unmodifiableSortedMap(ends);
  }

  @Override
  public RecordSource records() {
    return journal.source();
  }

  @Override
  public EventCodecs codecs() {
    return codecs;
  }

  @Override
  public VerificationReport verify(RecordSource records) {
    return JournalCheck.verify(journal.withSource(records), List.of(), home, context);
  }

  @Override
  public boolean verifiesHome() {
    return home.isPresent();
  }

  @Override
  public List<String> problems() {
    return Stream.concat(
            journal.lacking().stream(), journal.findings().stream().map(Finding::sentence))
        .toList();
  }
}
