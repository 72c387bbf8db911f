package org.alphadelta.chaos.cli;

import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.core.chain.ChainKind;

/** Follows a history, and shows on a terminal how far the run has come. */
final class RunProgress implements Consumer<Entry>, AutoCloseable {
  private final ProgressLine line;
  private String goal = "";
  private ChainName chain = ChainName.ALPHA;
  private long height;
  private long fired;

  RunProgress(ProgressLine line) {
    this.line = line;
  }

  void begin(Scenario scenario) {
    goal = scenario.isLife() ? "" : " of " + scenario.end().height();
    chain = ChainName.ALPHA;
    height = 0;
    fired = 0;
    line.busy("Starting the network");
  }

  /** Shows an activity that has nothing to count. */
  void busy(String activity) {
    line.busy(activity);
  }

  @Override
  public void accept(Entry entry) {
    if (entry.event() instanceof Event.RuleFired) {
      fired++;
    } else if (entry.event() instanceof Event.RunEnded) {
      line.busy("Writing the report");
    } else if (entry.event() instanceof Event.BlockStored stored) {
      advance(stored.chain(), stored.block().block().height());
    }
    if (height > 0 && !(entry.event() instanceof Event.RunEnded)) {
      line.show(() -> text(entry.millis()));
    }
  }

  private void advance(ChainName stored, long storedHeight) {
    if (stored.kind() != ChainKind.ALPHA || stored.compareTo(chain) < 0) {
      return;
    }
    if (height == 0) {
      line.erase();
    }
    height = stored == chain ? Math.max(height, storedHeight) : storedHeight;
    chain = stored;
  }

  private String text(long millis) {

    return "%s height %s%s, rules fired %s times, %s s"
        .formatted(chain.label(), height, goal, fired, millis / 1_000);
  }

  /** Returns a printer of notes that erases the line first. */
  Consumer<String> before(Consumer<String> printer) {
    return note -> {
      erase();
      printer.accept(note);
    };
  }

  /** Erases the line, so that a note or the result can be printed. */
  void erase() {
    line.erase();
  }

  @Override
  public void close() {
    erase();
  }
}
