package org.alphadelta.node.root;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.journal.Dated;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/** The release of the last start, and the {@link HomeEvent}s that the journal has. */
record HomeHistory(Optional<String> release, List<HomeEvent> events) {
  static final HomeHistory EMPTY = new HomeHistory(Optional.empty(), List.of());

  HomeHistory withEvent(NodeEvent event) {
    if (event instanceof NodeEvent.NodeStarted started) {
      return new HomeHistory(Optional.of(started.release()), events);
    }
    return event instanceof HomeEvent next
        ? new HomeHistory(release, Stream.concat(events.stream(), Stream.of(next)).toList())
        : this;
  }

  /** Returns what commands have done to the home and the journal lacks, oldest first. */
  List<HomeEvent> readUnjournaledEvents(NodeEnvironment node) {
    HomeLayout home = node.home();
    Disk disk = new ReadOnlyDisk();
    return Stream.concat(
            new PendingEvents(disk, home).readAll().stream(),
            unjournaledSignerEvents(node).stream())
        .filter(event -> !events.contains(event))
        .sorted(
            Comparator.comparingLong(
                event -> event instanceof Dated dated ? dated.occurredMillis() : 0))
        .toList();
  }

  /** Returns the last recovery that the signer has reported, if the journal lacks it. */
  List<HomeEvent> unjournaledSignerEvents(NodeEnvironment node) {
    return node.keys().map(keys -> keys.all().getLast()).orElse(null) instanceof RemoteSigner signer
        ? recoveryEvent(signer.status().recoveredMillis())
            .filter(event -> !events.contains(event))
            .toList()
        : List.of();
  }

  private static Stream<HomeEvent> recoveryEvent(long millis) {
    return millis == 0
        ? Stream.empty()
        : Stream.of(new HomeEvent.Recovered(millis, HomeEvent.Recovered.SIGNING_STATE, 0, ""));
  }

  /** Returns the events of a start: the change of the release, if any, and the start itself. */
  List<NodeEvent> startEvents(NodeEvent.NodeStarted start) {
    return release.isEmpty() || release.get().equals(start.release())
        ? List.of(start)
        : List.of(new HomeEvent.ReleaseChanged(release.get(), start.release()), start);
  }
}
