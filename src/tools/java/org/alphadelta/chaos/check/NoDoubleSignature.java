package org.alphadelta.chaos.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.consensus.message.OwnMessage;

/** Reports conflicting signatures of an honest key, wherever they appear. */
final class NoDoubleSignature extends NamedProperty {
  NoDoubleSignature() {
    super(
        "no-double-signature",
        "No honest validator signs two different messages for one step, not even after a restart.");
  }

  @Override
  public boolean toleratesGaps() {
    return true;
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, Findings findings) {
    OwnMessage message = sighting.message();
    if (!run.isHonest(message.author())) {
      return;
    }
    findings.checked();
    if (sighting.conflictsWith().isPresent()) {
      String node = run.nameOf(message.author());
      findings.violation(
          new Result.Finding(
              node
                  + " signed "
                  + Words.of(sighting.chain(), message)
                  + ", and another one for "
                  + Words.value(sighting.conflictsWith().get())
                  + ".",
              List.of(node),
              List.of(node),
              Optional.of(sighting.chain()),
              OptionalLong.of(sighting.height()),
              run.entry()));
    }
  }
}
