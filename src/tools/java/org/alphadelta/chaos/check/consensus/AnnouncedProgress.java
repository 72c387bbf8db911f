package org.alphadelta.chaos.check.consensus;

import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Progress as one node can see it. A stall is no violation, because the node cannot know what else
 * is wrong with a network that the run did not start.
 */
public final class AnnouncedProgress extends NamedProperty {
  private Optional<String> stop = Optional.empty();
  private boolean joined;
  private long height;

  public AnnouncedProgress() {
    super(
        Kind.EXPECTATION,
        "progress",
        "The other validators reach the end height. Otherwise the verdict is unknown.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.ChainOpened e when e.chain() == ChainName.ALPHA -> {
        joined = true;
        height = e.height();
      }
      case Event.NodeStopped e -> stop = Optional.of(e.detail());
      case Event.MessageSent(long id, Transmission sent)
          when sent.message() instanceof PeerMessage.ChainStatus status
              && sent.chain().equals(Optional.of(ChainName.ALPHA))
              && run.isHonest(sent.from())
              && status.height() > height -> {
        height = status.height();
        findings.checked();
      }
      default -> {}
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (stop.isPresent()) {
      findings.unknown(
          "The node stopped during the run: "
              + FindingPhrases.withoutFinalPeriod(stop.get())
              + ".");
    } else if (!joined) {
      findings.unknown("The node never got to vote; check that its network is running.");
    } else if (!run.hasFinishedNormally()) {
      findings.unknown("The time was up at Alpha height " + height + ", before the end height.");
    }
  }
}
