package org.alphadelta.chaos.supervisor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Holds a chain at a height while the run waits for something that takes no time in the simulator,
 * such as a JVM start. A slow machine then cannot make the chain outrun the scenario.
 *
 * <p>Only the messages that could decide a later block are delayed. Nodes still propose and
 * prevote, so the chain continues in the same round once the barrier is released.
 */
final class HeightBarrier {
  /** Selects messages to delay. */
  sealed interface Hold {
    boolean stops(Transmission message);
  }

  /** Lets a chain decide no block after this height. */
  record AtHeight(ChainName chain, long lastHeight) implements Hold {
    @Override
    public boolean stops(Transmission message) {
      return message.chain().equals(Optional.of(chain))
          && message
              .consensus()
              .filter(content -> content.height() > lastHeight)
              .filter(
                  content ->
                      message.kind() == MessageKind.PRECOMMIT
                          || content instanceof ConsensusMessage.HeightAnswer)
              .isPresent();
    }
  }

  /**
   * Keeps from a node the votes with which it could get past its next vote of a step. A signal
   * takes a while to arrive, and then still finds the node where that vote has left it.
   *
   * @param signed the position after which the node's votes are awaited
   */
  record BeforeVote(String node, ChainName chain, SigningStep step, Position signed)
      implements Hold {
    @Override
    public boolean stops(Transmission message) {
      return message.to().equals(node)
          && message.chain().equals(Optional.of(chain))
          && message
              .position()
              .filter(at -> at.step().compareTo(step) >= 0)
              .filter(at -> new Position(at.height(), at.round(), step).compareTo(signed) > 0)
              .isPresent();
    }
  }

  private record Held(Transmission message, Runnable delivery) {}

  private final Map<String, Hold> holds = new HashMap<>();
  private final List<Held> held = new ArrayList<>();

  /** Adds a hold, or replaces the one with the same reason. */
  void hold(String reason, Hold hold) {
    if (!hold.equals(holds.put(reason, hold))) {
      retryHeldMessages();
    }
  }

  void release(String reason) {
    if (holds.remove(reason) != null) {
      retryHeldMessages();
    }
  }

  /** Runs a message's delivery now, or when no hold applies to it any more. */
  void deliverOrHold(Transmission message, Runnable delivery) {
    if (holds.values().stream().anyMatch(hold -> hold.stops(message))) {
      held.add(new Held(message, delivery));
    } else {
      delivery.run();
    }
  }

  /** Returns whether a whole chain is being held back. */
  boolean isHoldingChainBack() {
    return holds.values().stream()
        .filter(hold -> hold instanceof AtHeight)
        .anyMatch(hold -> held.stream().anyMatch(one -> hold.stops(one.message())));
  }

  private void retryHeldMessages() {
    List<Held> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(one -> deliverOrHold(one.message(), one.delivery()));
  }
}
