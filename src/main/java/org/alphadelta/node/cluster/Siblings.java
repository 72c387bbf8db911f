package org.alphadelta.node.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.health.MachineReports;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.SiblingJournals;

/**
 * This machine's contact with its siblings: it sends them its report, collects theirs, and lets
 * each read the others' journals. All of that only informs the operator, so no vote is lost if it
 * fails.
 *
 * <p>Heartbeats go to every configured address, whether or not it is a member's. That is how
 * machines find each other in any order, and how two halves of a split learn that they must merge.
 */
public final class Siblings implements AutoCloseable {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);

  private final List<MachineAddress> others;
  private final MachineReports reports;
  private final SiblingDirectory directory;
  private final MachineLink link;
  private final JournalExchange journals;
  private volatile boolean isClosed;

  /** Opens nothing yet. {@code links} creates the link to the {@code others}. */
  public Siblings(
      List<MachineAddress> others,
      MachineReports reports,
      Function<MachineDirectory, MachineLink> links,
      MonotonicClock clock) {
    this.others = List.copyOf(others);
    this.reports = reports;
    this.directory = new SiblingDirectory(others.size(), clock);
    this.link = links.apply(directory);
    this.journals =
        new JournalExchange(
            link, name -> directory.findRunning(name).map(MachineDirectory.Listed::address), clock);
  }

  public MachineReports reports() {
    return reports;
  }

  public SiblingJournals journals() {
    return journals;
  }

  /** Opens the link in the background, and serves this machine's journal. Call this once. */
  public void start(JournalView own) {
    Thread.ofPlatform().daemon().name("siblings").start(() -> run(own));
  }

  private void run(JournalView own) {
    try (link) {
      link.open(message -> onMessage(message, own));
      while (!isClosed) {
        var status = new MachineMessage.SiblingStatus(directory.hasJoined(), reports.own());
        others.forEach(other -> link.send(other.address(), status));
        Uninterruptibles.sleepUninterruptibly(HEARTBEAT_INTERVAL);
      }
    }
  }

  private void onMessage(MachineMessage message, JournalView own) {
    Optional<String> sender =
        others.stream()
            .filter(other -> other.address().equals(message.from()))
            .map(MachineAddress::name)
            .findFirst();
    if (sender.isEmpty()) {
      return;
    }
    switch (message.content()) {
      case MachineMessage.SiblingStatus status -> {
        directory.onHeartbeat(
            sender.get(), new MachineDirectory.Listed(message.from(), status.joined()));
        reports.record(sender.get(), status.report());
      }
      case MachineMessage.ReadJournal request -> journals.serve(message.from(), request, own);
      case MachineMessage.JournalPart part -> journals.onPart(part);
    }
  }

  /** Does not wait for the link to close, which would delay a restart or a handover. */
  @Override
  public void close() {
    isClosed = true;
  }
}
