package org.alphadelta.chaos.check.verdict;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.check.ObservedVotes;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * The situation {@code restart-while-locked}. A real process dies a moment after its kill is
 * ordered, and its last messages are still on their way then. The lock therefore counts both when
 * the fault starts and when the process has ended.
 */
final class RestartWhileLocked extends Situation {
  private final Set<String> lockedAtFault = new HashSet<>();
  private final Set<String> lockedAtStop = new HashSet<>();

  RestartWhileLocked() {
    super(
        "restart-while-locked",
        "An honest validator goes down after it has precommitted a block and before it signs at the next height, and starts again.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.RuleStarted(String id) when !run.isEngineOnly() ->
          run.scenario().faults().stream()
              .filter(fault -> fault.id().equals(id) && fault.does().equals("kill"))
              .flatMap(fault -> fault.node().stream())
              .filter(node -> isLocked(node, run))
              .forEach(lockedAtFault::add);
      case Event.NodeStopped stop when stop.cause() != Event.StopCause.PLANNED -> {
        if (lockedAtFault.remove(stop.node()) || isLocked(stop.node(), run)) {
          lockedAtStop.add(stop.node());
        }
      }
      case Event.NodeStarted(String node) -> markReachedIf(lockedAtStop.remove(node), findings);
      default -> {}
    }
  }

  private static boolean isLocked(String node, RunFacts run) {
    return run.isHonest(node)
        && run.chains().stream()
            .filter(chain -> chain.name().pair() == run.operations().pairOf(node))
            .anyMatch(chain -> isLocked(run.node(node).keys(), chain.votes()));
  }

  /** A retired key never signs at the next height, so only the key that signed last counts. */
  private static boolean isLocked(List<PublicKey> keys, ObservedVotes votes) {
    PublicKey key = Collections.max(keys, Comparator.comparing(votes::lastSignedPosition));
    Position last = votes.lastSignedPosition(key);
    return votes.findLastPrecommittedBlock(key, last.height(), last.round()).isPresent();
  }
}
