package org.alphadelta.node.api.journal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.runtime.UpgradeStep;

/** The upgrades from before a node's handover to mainnet, which only its archived journal has. */
public final class EarlierUpgrades {
  private static final String STREAM = Streams.earlier(Streams.SUCCESSION);

  private final ServedJournal journal;
  private volatile List<UpgradeJson> known = List.of();

  public EarlierUpgrades(ServedJournal journal) {
    this.journal = journal;
  }

  /** Returns the upgrades, or none while the archive is away or damaged. They never change. */
  public List<UpgradeJson> list() {
    if (known.isEmpty()) {
      RecordSource records = journal.records();
      if (JournalHistory.hasEarlier(records)) {
        known = describe(readEvents(records, journal.codecs()));
      }
    }
    return known;
  }

  private static List<ChainSwapEvent> readEvents(RecordSource records, EventCodecs codecs) {
    List<ChainSwapEvent> events = new ArrayList<>();
    Iterator<Timeline.Item> items = Timeline.of(records, List.of(STREAM));
    while (items.hasNext()) {
      Optional<EventReading> reading = items.next().asRecord().map(codecs::decode);
      if (reading.isEmpty()) {
        return List.of();
      }
      if (reading.get() instanceof EventReading.Known known
          && known.event() instanceof ChainSwapEvent event) {
        events.add(event);
      }
    }
    // A stream that was cut off lacks the handover.
    return events.stream().anyMatch(ChainSwapEvent.HandedOver.class::isInstance)
        ? events
        : List.of();
  }

  /**
   * Returns the upgrades whose chains the node has started. As on other networks, the newest comes
   * first, and the others follow in their order.
   */
  public static List<UpgradeJson> describe(List<ChainSwapEvent> events) {
    Map<Hash, GenesisPairId> targets = new LinkedHashMap<>();
    Map<Hash, UpgradeStep> steps = new LinkedHashMap<>();
    for (ChainSwapEvent event : events) {
      if (event instanceof ChainSwapEvent.AlphaStarted started) {
        targets.put(event.proposal(), started.target());
      } else if (event instanceof ChainSwapEvent.HandedOver handover) {
        targets.put(event.proposal(), handover.target());
      }
      findStep(event).ifPresent(step -> steps.put(event.proposal(), step));
    }
    List<UpgradeJson> all = new ArrayList<>();
    steps.forEach(
        (proposal, step) ->
            Optional.ofNullable(targets.get(proposal))
                .ifPresent(target -> all.add(toJson(proposal, step, target))));
    Collections.rotate(all, 1);
    return List.copyOf(all);
  }

  private static Optional<UpgradeStep> findStep(ChainSwapEvent event) {
    return switch (event) {
      case ChainSwapEvent.AlphaStarted e -> Optional.of(UpgradeStep.ALPHA_STARTED);
      case ChainSwapEvent.AlphaStable e -> Optional.of(UpgradeStep.ALPHA_STABLE);
      case ChainSwapEvent.DeltaGenesisVerified e -> Optional.of(UpgradeStep.DELTA_GENESIS_VERIFIED);
      case ChainSwapEvent.DeltaStarted e -> Optional.of(UpgradeStep.DELTA_STARTED);
      case ChainSwapEvent.Completed e -> Optional.of(UpgradeStep.COMPLETED);
      case ChainSwapEvent.HandedOver e -> Optional.of(UpgradeStep.HANDED_OVER);
      case ChainSwapEvent.Preflighted e -> Optional.empty();
      case ChainSwapEvent.Activated e -> Optional.empty();
      case ChainSwapEvent.AlphaGenesisVerified e -> Optional.empty();
      case ChainSwapEvent.SourceClosed e -> Optional.empty();
      case ChainSwapEvent.Blocked e -> Optional.empty();
      case ChainSwapEvent.Resumed e -> Optional.empty();
      case ChainSwapEvent.Dropped e -> Optional.empty();
    };
  }

  private static UpgradeJson toJson(Hash proposal, UpgradeStep step, GenesisPairId target) {
    return new UpgradeJson(
        proposal,
        step.label(),
        Optional.of(PairJson.of(target)),
        Optional.empty(),
        Optional.empty(),
        describePast(step, target));
  }

  private static String describePast(UpgradeStep step, GenesisPairId target) {
    if (step == UpgradeStep.HANDED_OVER) {
      return "The mainnet build has taken over this home, on " + target + ".";
    }
    return step == UpgradeStep.COMPLETED
        ? "This node moved to " + target + ", and has left it since."
        : "The upgrade was at this step when the home moved to mainnet.";
  }
}
