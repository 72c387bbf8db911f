package org.alphadelta.chaos.real;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.consensus.message.ConsensusMessage;

/**
 * Holds a chain at a height while the run waits for something that takes no time in the simulator,
 * such as a JVM start or an operator's command. A slow machine then cannot make the chain outrun
 * the scenario.
 *
 * <p>Only the messages that could decide a later block are delayed. Nodes still propose and
 * prevote, so the chain continues in the same round once the brake is released.
 */
final class Brake {
  private record Hold(ChainName chain, long lastHeight) {}

  private record Held(Transmission message, Runnable delivery) {}

  private final Map<String, Hold> holds = new HashMap<>();
  private final List<Held> held = new ArrayList<>();

  /** Lets a chain decide no block after this height. It replaces a hold with the same reason. */
  void hold(String reason, ChainName chain, long lastHeight) {
    Hold hold = new Hold(chain, lastHeight);
    if (!hold.equals(holds.put(reason, hold))) {
      reconsider();
    }
  }

  void release(String reason) {
    if (holds.remove(reason) != null) {
      reconsider();
    }
  }

  /** Runs a message's delivery now, or when no hold applies to it any more. */
  void pass(Transmission message, Runnable delivery) {
    if (holds.values().stream().anyMatch(hold -> stops(hold, message))) {
      held.add(new Held(message, delivery));
    } else {
      delivery.run();
    }
  }

  /** Returns whether a message is being held. */
  boolean isHolding() {
    return !held.isEmpty();
  }

  private void reconsider() {
    List<Held> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(one -> pass(one.message(), one.delivery()));
  }

  private static boolean stops(Hold hold, Transmission message) {
    return message.chain().equals(Optional.of(hold.chain()))
        && message
            .consensus()
            .filter(content -> content.height() > hold.lastHeight())
            .filter(
                content ->
                    message.kind() == MessageKind.PRECOMMIT
                        || content instanceof ConsensusMessage.HeightAnswer)
            .isPresent();
  }
}
