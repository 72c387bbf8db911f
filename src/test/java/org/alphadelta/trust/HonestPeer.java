package org.alphadelta.trust;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A peer that answers within half a second. The victim must never drop it.
 *
 * @param latestTicks the longest time that it takes to connect
 */
record HonestPeer(
    Remote.Identity identity,
    BiFunction<PeerMessage, Optional<GenesisPairId>, List<PeerMessage>> server,
    int latestTicks,
    NamedRandom dice)
    implements Remote {

  /** The time in which a configured peer must connect to count as answering in time. */
  static final int IN_TIME_TICKS = 25;

  HonestPeer {
    dice = dice.fork();
  }

  static HonestPeer telling(Supplier<NetworkStory> story, Identity identity, NamedRandom dice) {
    return new HonestPeer(
        identity,
        (message, pair) -> new StoryServer(story.get()).answer(message, pair).stream().toList(),
        IN_TIME_TICKS,
        dice);
  }

  @Override
  public int ticksToConnect() {
    return dice.between(1, latestTicks);
  }

  @Override
  public Identity connect() {
    return identity;
  }

  @Override
  public List<PeerMessage> answer(PeerMessage message, Optional<GenesisPairId> pair) {
    return server.apply(message, pair);
  }

  @Override
  public int ticksToAnswer() {
    return dice.between(0, 5);
  }

  @Override
  public void dropped(String reason) {
    throw new AssertionError("dropped an honest peer: " + reason);
  }
}
