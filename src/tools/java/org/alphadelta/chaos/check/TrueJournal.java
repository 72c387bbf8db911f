package org.alphadelta.chaos.check;

import org.alphadelta.chaos.history.Event;
import org.jspecify.annotations.Nullable;

/**
 * Compares the journals of honest nodes with the history. Real processes are too slow and too
 * irregular for rules about time, so there it judges only signed heights, block times and stops.
 */
final class TrueJournal extends NamedProperty {
  private @Nullable JournalTruth truth;

  TrueJournal() {
    super(
        "true-journal",
        "An honest node's journal has every missed stretch, stop, restore and takeover. It names no false cause or time, and nothing that did not happen.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.RunStarted && !run.isEngineOnly()) {
      truth = new JournalTruth(run);
    } else if (truth != null) {
      truth.follow(event);
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (truth != null) {
      truth.see(sighting);
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (truth != null && run.end().isPresent()) {
      new MissRules(run, truth, findings).check();
      new JournalRules(run, truth, findings).check();
    }
  }
}
