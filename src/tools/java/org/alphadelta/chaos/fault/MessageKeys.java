package org.alphadelta.chaos.fault;

import java.util.HashMap;
import java.util.Map;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;

/**
 * Gives each message a number for random draws. The number depends on the link, the kind of
 * message, its position and how many such messages came before. It does not depend on hashes or
 * times, which change whenever a scenario does.
 */
public final class MessageKeys {
  /** The counts are forgotten at this size. By then, nearly all of them belong to past heights. */
  private static final int MAX_COUNTS = 16_384;

  private final Map<Long, Integer> counts = new HashMap<>();

  public long nextRandomnessKey(Transmission transmission) {
    Draws key =
        new Draws(transmission.kind().ordinal())
            .of(transmission.from())
            .of(transmission.to())
            .of(transmission.chain().map(ChainName::ordinal).orElse(-1))
            .of(transmission.consensus().map(ConsensusMessage::height).orElse(0L))
            .of(transmission.round().orElse(-1));
    if (counts.size() == MAX_COUNTS) {
      counts.clear();
    }
    return key.of(counts.merge(key.state(), 1, Integer::sum)).state();
  }
}
