package org.alphadelta.chaos.attack;

import java.time.Duration;
import java.util.List;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/** Sends a joiner the true attestations, so that it is asked first, and then keeps it waiting. */
abstract class GenesisStall extends Attack {
  private GenesisStall(String name, String description) {
    super(
        name,
        description,
        "The joiner turns to other peers and gets the right genesis.",
        CatalogEntry.ON_NODES,
        Need.JOINER);
  }

  abstract void stall(Message response, Context context);

  @Override
  public final void sending(Message message, Context context) {
    PeerMessage content = message.content();
    boolean awaited =
        content instanceof GenesisMessage.ParametersResponse
            || content instanceof GenesisMessage.Certificates
            || (content instanceof StateMessage && !(content instanceof GenesisMessage.Request));
    if (awaited && GenesisLie.isJoiner(message.peer(), context)) {
      stall(message, context);
    }
  }

  static final class Slow extends GenesisStall {
    private static final String BY = "by";
    private static final Duration DELAY = Duration.ofSeconds(10);

    Slow() {
      super(
          "slow-genesis",
          "Sends a joiner the attestations at once, and all files, certificates and snapshots late.");
    }

    @Override
    public List<Parameter> parameters() {
      return List.of(
          Parameter.optional(
              BY, Parameter.Type.DURATION, "How late each response is. The default is 10s."));
    }

    @Override
    void stall(Message response, Context context) {
      response.delay(context.arguments().duration(BY).orElse(DELAY));
    }
  }

  static final class Withheld extends GenesisStall {
    Withheld() {
      super(
          "withheld-genesis",
          "Sends a joiner the attestations, and never a file, certificate or snapshot.");
    }

    @Override
    void stall(Message response, Context context) {
      response.drop();
    }
  }
}
