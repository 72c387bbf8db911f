package org.alphadelta.chaos.kill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.wire.FrameKind;

/** Follows the history of one run of {@code adn chaos kill}, and adds its counts to the verdict. */
final class KillVerdict implements Consumer<Entry> {
  private final Set<String> starting = new HashSet<>();
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private int kills;
  private int earlyKills;
  private long votes;
  private long transfers;
  private long millis;
  private boolean resumed;

  @Override
  public void accept(Entry entry) {
    millis = entry.millis();
    if (entry.event() instanceof Event.NodeStarted started) {
      starting.add(started.node());
    } else if (entry.event() instanceof Event.ChainOpened opened) {
      starting.remove(opened.node());
    } else if (entry.event() instanceof Event.NodeStopped stopped
        && stopped.cause() == Event.StopCause.KILLED) {
      count(stopped);
    } else if (entry.event() instanceof Event.BlockStored stored) {
      heights.merge(stored.chain(), stored.block().block().height(), Math::max);
    } else if (entry.event() instanceof Event.MessageSent sent) {
      votes += sent.transmission().message().frameKind() == FrameKind.VOTE ? 1 : 0;
    } else if (entry.event() instanceof Event.ClientAnswered answer) {
      transfers += answer.finalAt().isPresent() ? 1 : 0;
    } else if (entry.event() instanceof Event.RunEnded ended) {
      resumed = ended.cause() == Event.EndCause.FINISHED;
    }
  }

  private void count(Event.NodeStopped killed) {
    if (starting.contains(killed.node())) {
      earlyKills++;
    } else {
      kills++;
    }
  }

  String text(Outcome run) {
    return "%s kills in %s s, Alpha at height %s, %s votes recorded, %s double signatures, %s lost blocks, %s"
        .formatted(
            kills,
            millis / 1_000,
            heights.getOrDefault(ChainName.ALPHA, 0L),
            votes,
            run.result().violations("no-double-signature"),
            run.result().violations("final-is-kept"),
            resumed ? "resumed" : "not resumed");
  }

  ObjectNode json(Outcome run) {
    ObjectNode json = run.json();
    json.put("ok", run.verdict() == Verdict.VALID);
    json.put("kills", kills);
    json.put("kills_while_starting", earlyKills);
    ObjectNode byChain = json.putObject("heights");
    heights.forEach((chain, height) -> byChain.put(chain.label(), height));
    json.put("votes_recorded", votes);
    json.put("double_signatures", run.result().violations("no-double-signature"));
    json.put("lost_blocks", run.result().violations("final-is-kept"));
    json.put("transfers", transfers);
    json.put("resumed", resumed);
    json.put("seconds", millis / 100 / 10.0);
    run.result().problems().forEach(json.putArray("problems")::add);
    return json;
  }
}
