package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;

/** The codecs for all journal events. Every build of adn reads them all. */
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
    all.addAll(SwapCodecs.ALL);

    return EventCodecs.of(all);
  }
}
