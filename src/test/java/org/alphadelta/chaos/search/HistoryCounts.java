package org.alphadelta.chaos.search;

import com.google.common.collect.Sets;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;

/** Counts what happened in one history. */
public final class HistoryCounts implements Consumer<Entry> {
  /**
   * The counts for a whole history.
   *
   * @param heights the decided heights of all chains, up to the scenario's end
   * @param finished whether every honest node has reached its last height
   * @param oldDisks the nodes that were restarted from an old or damaged disk
   * @param oldDisksRefused those of them that did not run at the end
   * @param traceHash a hash over the order and times of all events, and over all blocks
   */
  public record Counts(
      long heights,
      long events,
      boolean finished,
      int oldDisks,
      int oldDisksRefused,
      String traceHash) {}

  private final Scenario scenario;
  private final Sha256.Running trace = new Sha256.Running();
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private final Set<String> damaged = new HashSet<>();
  private final Set<String> stopped = new HashSet<>();
  private long events;
  private boolean finished;

  HistoryCounts(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public void accept(Entry entry) {
    events++;
    Event event = entry.event();
    trace(entry.millis(), event.getClass().getName().hashCode());
    if (event instanceof Event.MessageDelivered(Event.MessageSent sent)) {
      trace(sent.id(), sent.transmission().to().hashCode());
    } else if (event instanceof Event.BlockStored stored) {
      trace.add(stored.block().block().hash().bytes());
      heights.merge(stored.chain(), stored.block().block().height(), Math::max);
    } else if (event instanceof Event.NodeStarted(String node)) {
      stopped.remove(node);
    } else if (event instanceof Event.NodeStopped stop) {
      stopped.add(stop.node());
    } else if (event instanceof Event.DiskDamaged(String node)) {
      damaged.add(node);
    } else if (event instanceof Event.RunEnded(Event.EndCause cause)) {
      finished = cause == Event.EndCause.FINISHED;
    }
  }

  /** Returns the counts. Call it once, after the last entry. */
  Counts counts() {
    heights.computeIfPresent(
        ChainName.ALPHA, (chain, height) -> Math.min(height, scenario.end().height()));
    return new Counts(
        heights.values().stream().mapToLong(Long::longValue).sum(),
        events,
        finished,
        damaged.size(),
        Sets.intersection(damaged, stopped).size(),
        trace.finish().hex());
  }

  private void trace(long number, int name) {
    trace.add(
        Bytes.of(
            ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(number).putInt(name).array()));
  }
}
