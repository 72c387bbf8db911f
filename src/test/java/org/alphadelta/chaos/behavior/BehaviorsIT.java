package org.alphadelta.chaos.behavior;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the attacks on consensus inside whole nodes. */
@Tag("full")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@ResourceLock(Simulated.SANDBOX)
class BehaviorsIT {
  /** Two turns as the proposer, so that a node that is briefly behind still gets one. */
  private static final int HEIGHTS_EACH = 8;

  @Test
  void everyBehaviourFiresAndTheHonestValidatorsWithstandIt() {
    List<String> names = SimulatedBehaviorsTest.names().toList();
    StringBuilder rules = new StringBuilder();
    for (int i = 0; i < names.size(); i++) {
      int first = 5 + i * HEIGHTS_EACH;
      rules.append(
          "{ does = "
              + names.get(i)
              + ", heights = \""
              + first
              + "-"
              + (first + HEIGHTS_EACH - 1)
              + "\" }\n");
    }

    ChaosRun.text("expect.evidence-against = [v4]\nbyzantine.v4 = [\n" + rules + "]").assertValid();
  }
}
