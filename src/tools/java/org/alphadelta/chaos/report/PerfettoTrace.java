package org.alphadelta.chaos.report;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.Hash;

/**
 * Writes a run in the JSON Trace Event Format, which https://ui.perfetto.dev opens. Each node is a
 * process with a track for each chain's heights, and one for its messages. Flows join a message's
 * two ends. Times are in microseconds.
 */
final class PerfettoTrace {
  private static final int MAX_MESSAGES = 30_000;
  private static final int MESSAGE_MICROS = 200;

  /** A process and one of its threads, by name. */
  private record Track(String process, String thread) {}

  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ArrayNode events = json.putArray("traceEvents");
  private final List<String> processes = new ArrayList<>();
  private final List<Track> tracks = new ArrayList<>();

  private PerfettoTrace() {}

  static void write(Path file, RunTimeline timeline, MessageLog messages) throws IOException {
    PerfettoTrace trace = new PerfettoTrace();
    trace.periods(timeline);
    trace.heights(timeline);
    trace.messages(
        messages.flights().filter(flight -> flight.deliveredMillis.isPresent()).toList());
    trace.names();
    new JsonMapper().writeValue(file.toFile(), trace.json);
  }

  private void periods(RunTimeline timeline) {
    for (RunTimeline.Period on : timeline.rules) {
      slice(new Track("rules", on.of()), on.of(), on.fromMillis(), length(on, timeline));
    }
    for (RunTimeline.Period down : timeline.outages) {
      slice(new Track(down.of(), "down"), down.label(), down.fromMillis(), length(down, timeline));
    }
    for (RunTimeline.Note note : timeline.notes) {
      slice(new Track(note.node(), "events"), note.text(), note.millis(), MESSAGE_MICROS);
    }
    for (RunTimeline.Step step : timeline.steps) {
      String name = "upgrade " + step.step().label();
      slice(new Track(step.node(), "events"), name, step.millis(), MESSAGE_MICROS);
    }
  }

  private static long length(RunTimeline.Period period, RunTimeline timeline) {
    return micros(Math.min(period.untilMillis(), timeline.endMillis) - period.fromMillis());
  }

  private void heights(RunTimeline timeline) {
    Map<Track, Long> previous = new HashMap<>();
    for (RunTimeline.Stored block : timeline.blocks) {
      Track track = new Track(block.node(), Words.chain(block.chain()));
      long from = previous.getOrDefault(track, block.millis());
      String name = "height " + block.height() + ", round " + block.round();
      slice(track, name, from, micros(block.millis() - from));
      previous.put(track, block.millis());
    }
  }

  private void messages(List<MessageLog.Flight> delivered) {
    for (int id = Math.max(0, delivered.size() - MAX_MESSAGES); id < delivered.size(); id++) {
      MessageLog.Flight flight = delivered.get(id);
      MessageLog.Statement says = flight.copy.statement();
      String at = says.place().chain().label() + " " + says.place().height() + "/" + says.round();
      String name =
          says.kind().label() + " " + at + " " + says.value().map(Hash::brief).orElse("nil");
      flowEnd(new Track(flight.copy.from(), "sent"), name, flight.sentMillis, id, "flow_out");
      long arrivedMillis = flight.deliveredMillis.orElseThrow();
      flowEnd(new Track(flight.copy.to(), "received"), name, arrivedMillis, id, "flow_in");
    }
  }

  private void flowEnd(Track track, String name, long millis, int id, String direction) {
    slice(track, name, millis, MESSAGE_MICROS)
        .put("bind_id", "0x" + Integer.toHexString(id + 1))
        .put(direction, true);
  }

  private ObjectNode slice(Track track, String name, long millis, long lengthMicros) {
    return event("X", track, name).put("ts", micros(millis)).put("dur", lengthMicros);
  }

  private void names() {
    for (Track track : List.copyOf(tracks)) {
      event("M", track, "process_name").putObject("args").put("name", track.process());
      event("M", track, "thread_name").putObject("args").put("name", track.thread());
    }
  }

  private ObjectNode event(String phase, Track track, String name) {
    return events
        .addObject()
        .put("ph", phase)
        .put("name", name)
        .put("pid", number(processes, track.process()))
        .put("tid", number(tracks, track));
  }

  private static <T> int number(List<T> known, T item) {
    if (!known.contains(item)) {
      known.add(item);
    }
    return known.indexOf(item) + 1;
  }

  private static long micros(long millis) {
    return 1_000 * millis;
  }
}
