package org.alphadelta.chaos.attack;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;

/** A member or sentry that attracts tunnels, and then disturbs them. */
final class BadRelay extends Attack {
  private static final String HOW = "how";

  /** Too long for a round trip, and too short to count as silence. */
  private static final Duration DELAY = Duration.ofSeconds(2);

  private enum How implements Labeled {
    SWALLOW,
    DELAY,
    CORRUPT,
    OVERCREDIT
  }

  private final Set<String> offered = new HashSet<>();

  BadRelay() {
    super(
        "bad-relay",
        "As a validator or sentry, offers a route to every validator, and disturbs the tunnels that it gets.",
        "The validators close those tunnels, take another relay, and keep deciding.",
        CatalogEntry.ON_NODES,
        Need.SENTRIES,
        Need.OPERATIONS);
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.optional(
                HOW,
                Parameter.Type.WORD,
                "Whether it drops all frames of tunnels (the default), delays them by 2 s, changes their data, or grants more than a window.")
            .oneOf(Stream.of(How.values()).map(How::label).toList()));
  }

  @Override
  public void tick(Context context) {
    List<String> peers = context.host().peers(context.pair());
    offered.retainAll(peers);
    for (String peer : peers) {
      if (offered.add(peer)) {
        sendAndRecordLie(
            context, peer, context.pair(), routesToAllNodes(context), "offers every route");
      }
    }
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof Routes) {
      message.replace(routesToAllNodes(context));
    } else if (message.content() instanceof TunnelMessage) {
      switch (context
          .arguments()
          .text(HOW)
          .flatMap(word -> Labeled.of(How.class, word))
          .orElse(How.SWALLOW)) {
        case SWALLOW -> message.drop();
        case DELAY -> message.delay(DELAY);
        case CORRUPT -> replaceIfTunnelData(message, BadRelay::withFlippedBit);
        case OVERCREDIT ->
            replaceIfTunnelData(
                message, data -> new TunnelCredit(data.id(), TunnelMessage.WINDOW_BYTES + 1));
      }
    }
  }

  private static void replaceIfTunnelData(
      Message message, Function<TunnelData, TunnelMessage> lie) {
    if (message.content() instanceof TunnelData data && data.content().length() > 0) {
      message.replace(lie.apply(data));
    }
  }

  private static TunnelData withFlippedBit(TunnelData data) {
    byte[] content = data.content().toArray();
    content[content.length - 1] ^= 1;
    return new TunnelData(data.id(), Bytes.of(content));
  }

  private static Routes routesToAllNodes(Context context) {
    List<PublicKey> keys =
        context.roster().nodes().stream()
            .flatMap(node -> node.keys().stream())
            .distinct()
            .limit(Routes.MAX_KEYS)
            .toList();
    return new Routes(keys, List.of(), keys, List.of());
  }
}
