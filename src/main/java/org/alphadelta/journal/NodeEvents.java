package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;

/**
 * The codecs for the journal events that all builds of adn have in common. A build that supports
 * upgrades adds its further codecs with {@link EventCodecs#withCodecs}.
 */
public final class NodeEvents {
  private NodeEvents() {}

  public static EventCodecs codecs() {
    List<EventCodec<?>> all = new ArrayList<>();
    all.addAll(AdminCodecs.ALL);
    all.addAll(GovernorCodecs.ALL);
    all.addAll(RatifierCodecs.ALL);
    all.addAll(ChangeCodecs.ALL);
    all.addAll(DutyCodecs.ALL);
    all.addAll(GenesisCodecs.ALL);
    all.addAll(HomeCodecs.ALL);
    all.addAll(EvidenceCodecs.ALL);
    all.addAll(NodeCodecs.ALL);

    return EventCodecs.of(all);
  }
}
