package org.alphadelta.chaos.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.real.FailOver;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Derives the figures of {@code adn chaos cluster} from a run's history. A takeover lasts from the
 * fault, or from the old holder's last vote if that is later, until another machine's first vote at
 * a new height.
 */
final class ClusterFigures implements Consumer<Entry> {
  private final Scenario scenario;
  private final Consumer<String> log;
  private final List<ClusterFault> done = new ArrayList<>();
  private final List<Long> takeovers = new ArrayList<>();
  private final Map<ChainName, NavigableSet<Long>> voted = new EnumMap<>(ChainName.class);
  private Roster roster = new Roster(List.of());
  private Optional<String> struck = Optional.empty();
  private long sinceMillis;
  private boolean resumed;

  ClusterFigures(Scenario scenario, Consumer<String> log) {
    this.scenario = scenario;
    this.log = log;
  }

  @Override
  public void accept(Entry entry) {
    Event event = entry.event();
    roster = roster.after(event);
    if (event instanceof Event.MessageDelivered(Event.MessageSent sent)) {
      Transmission message = sent.transmission();
      message
          .position()
          .filter(any -> scenario.nodeOf(message.from()).equals("v1") && roster.isSigner(message))
          .ifPresent(
              at ->
                  voted(
                      message.from(), message.chain().orElseThrow(), at.height(), entry.millis()));
    } else if (event instanceof Event.Inspected seen && seen.check().equals(FailOver.STRUCK)) {
      struck = Optional.of(seen.node());
      sinceMillis = entry.millis();
    } else if (event instanceof Event.OperationEnded ended && ended.failure().isEmpty()) {
      done.add(scenario.life().get(ended.number() - 1).fault().orElseThrow());
      struck = Optional.empty();
    } else if (event instanceof Event.RunEnded ended) {
      resumed = ended.cause() == Event.EndCause.FINISHED;
    }
  }

  void voted(String machine, ChainName chain, long height, long millis) {
    if (voted.computeIfAbsent(chain, first -> new TreeSet<>()).add(height)) {
      if (struck.isPresent() && !struck.get().equals(machine)) {
        takeovers.add(millis - sinceMillis);
        log.accept(machine + " signs after " + takeovers.getLast() + " ms");
        struck = Optional.empty();
      }
      sinceMillis = millis;
    }
  }

  /** Returns the figures. {@code violations} counts the checker's findings for a property. */
  ObjectNode json(ToLongFunction<String> violations) {
    List<Long> times = takeovers.isEmpty() ? List.of(0L) : takeovers.stream().sorted().toList();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("rounds", done.size());
    json.put("kills", count(ClusterFault.KILL));
    json.put("pauses", count(ClusterFault.PAUSE));
    json.put(
        "partitions",
        count(ClusterFault.DATABASE_CUT, ClusterFault.PEERS_CUT, ClusterFault.MACHINES_CUT));
    json.put("database_restarts", count(ClusterFault.DATABASE_RESTART));
    json.put("database_restores", count(ClusterFault.DATABASE_RESTORE, ClusterFault.DISK_SNAPSHOT));
    json.put("failovers", count(ClusterFault.FAILOVER, ClusterFault.HOLDER_AND_PRIMARY));
    json.put("double_signatures", violations.applyAsLong("no-double-signature"));
    json.put("lost_blocks", violations.applyAsLong("final-is-kept"));
    json.put("takeovers", takeovers.size());
    json.putObject("takeover_ms")
        .put("p50", times.get((times.size() - 1) / 2))
        .put("max", times.getLast());
    json.put(
        "missed_heights",
        voted.values().stream().mapToLong(all -> all.last() - all.first() + 1 - all.size()).sum());
    return json.put("resumed", resumed);
  }

  private long count(ClusterFault... kinds) {
    return done.stream().filter(List.of(kinds)::contains).count();
  }
}
