package org.alphadelta.cli.journal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.StateJson;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.operator.forensics.Journal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * {@code adn journal replay}: rebuilds the state of each event-sourced actor at a given event or
 * time.
 */
@Command(
    name = "replay",
    hidden = true,
    description =
        "Replay the journal to rebuild the state that the node's event-sourced actors had "
            + "at a given event or time. You can compare the result with the state hashes that "
            + "a running node serves at /v1/journal/state.",
    footer = {
      "  adn journal replay --home node1 --stream governor",
      "  adn journal replay --home node1 --to 2026-01-31T03:12:00Z -o json"
    })
@ShowsAddresses
final class JournalReplay extends JournalVerb {
  @Option(
      names = "--to",
      paramLabel = "EVENT|TIME",
      description =
          "Stop after this event, such as 'governor 7', or at this time (default: replay "
              + "all events).")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--stream",
      paramLabel = "STREAM",
      description =
          "Show only the state that is rebuilt from this event stream, as listed by 'adn "
              + "journal streams'.")
  private Optional<String> stream = Optional.empty();

  private final Map<String, Journaled<?, ?>> states = new TreeMap<>();
  private boolean isBeforeHandover;

  @Override
  protected int runOnJournal(Journal journal) {
    resetStates();
    stream.ifPresent(name -> journal.requireStream(name));
    Optional<EventId> event =
        to.filter(TypedIds::isEventId).map(text -> TypedIds.parseEventId("--to", text));
    long untilMillis =
        to.filter(text -> event.isEmpty())
            .map(text -> TypedTime.parseFromNow("--to", text, this::printNote))
            .orElse(Long.MAX_VALUE);
    // Streams that have passed the --to time. They stay finished even if a later event has an
    // earlier time, because a replay cannot skip events.
    Set<String> past = new HashSet<>();
    Timeline timeline =
        event.filter(id -> Streams.isAudit(id.stream())).isPresent()
            ? Timeline.of(journal.source(), journal.source().streams())
            : Timeline.withoutAudit(journal.source());
    while (timeline.hasNext()) {
      Timeline.Item item = timeline.next();
      if (past.contains(item.at().stream())) {
        continue;
      }
      JournalRecord record =
          item.asRecord()
              .orElseThrow(
                  () ->
                      OperatorError.no(
                          "Cannot replay: event "
                              + item.at()
                              + " is unreadable. Run 'adn journal verify'."));
      if (codecs().occurredMillis(record) > untilMillis) {
        past.add(item.at().stream());
      } else {
        replay(record);
      }
      if (event.equals(Optional.of(item.at()))) {
        return printStates();
      }
    }
    if (event.isPresent()) {
      throw OperatorError.no("--to: the journal has no event " + event.get() + ".");
    }
    return printStates();
  }

  private void resetStates() {
    context().initialActorStates().forEach(actor -> states.put(actor.chain().stream(), actor));
  }

  /** The mainnet build begins with empty states, so a replay does that too. */
  private void replay(JournalRecord record) {
    if (isBeforeHandover && !Streams.isEarlier(record.stream())) {
      resetStates();
    }
    isBeforeHandover = Streams.isEarlier(record.stream());
    JournalRecord stored = record.asStored();
    Journaled<?, ?> state = states.get(stored.stream());
    if (state == null) {
      return;
    }
    Canonical event =
        codecs()
            .decodeForReplay(stored)
            .orElseThrow(
                () -> OperatorError.cannotTell(record.id() + ": " + codecs().describe(record)));
    try {
      states.put(stored.stream(), state.replay(stored, event));
    } catch (IllegalStateException | ClassCastException e) {
      throw OperatorError.no(
          "Cannot replay: event "
              + record.id()
              + " does not follow from the earlier events. Run 'adn journal verify'.");
    }
  }

  private int printStates() {
    record State(String stream, long sequence, Hash link, Hash stateHash, JsonNode state) {}
    List<State> wanted = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (Journaled<?, ?> actor : states.values()) {
      HashChain end = actor.chain();
      String name = isBeforeHandover ? Streams.earlier(end.stream()) : end.stream();
      if (end.sequence() > 0 && Streams.is(name, stream.orElse(name))) {
        Hash hash = StateJson.hash(end, actor.state());
        JsonNode state = StateJson.of(actor.state());
        wanted.add(new State(name, end.sequence(), end.link(), hash, state));
        lines.add(name + " " + end.sequence() + ", state " + hash);
        state.toPrettyString().lines().forEach(lines::add);
      }
    }
    print(lines.isEmpty() ? List.of("no events") : lines, Map.of("streams", wanted));
    return ExitCode.DONE;
  }
}
