package org.alphadelta.chaos.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.Hash;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
    trace.addPeriods(timeline);
    trace.addHeights(timeline);
    trace.addMessages(
        messages.flights().filter(flight -> flight.deliveredMillis.isPresent()).toList());
    trace.addTrackNames();
    Files.writeString(file, trace.json.toString());
  }

  private void addPeriods(RunTimeline timeline) {
    for (RunTimeline.Period on : timeline.rules) {
      addSlice(new Track("rules", on.of()), on.of(), on.fromMillis(), lengthMicros(on, timeline));
    }
    for (RunTimeline.Period down : timeline.outages) {
      addSlice(
          new Track(down.of(), "down"),
          down.label(),
          down.fromMillis(),
          lengthMicros(down, timeline));
    }
    for (RunTimeline.Note note : timeline.notes) {
      addSlice(new Track(note.node(), "events"), note.text(), note.millis(), MESSAGE_MICROS);
    }
    for (RunTimeline.Step step : timeline.steps) {
      String name = "upgrade " + step.step().label();
      addSlice(new Track(step.node(), "events"), name, step.millis(), MESSAGE_MICROS);
    }
  }

  private static long lengthMicros(RunTimeline.Period period, RunTimeline timeline) {
    return toMicros(Math.min(period.untilMillis(), timeline.endMillis) - period.fromMillis());
  }

  private void addHeights(RunTimeline timeline) {
    Map<Track, Long> previous = new HashMap<>();
    for (RunTimeline.Stored block : timeline.blocks) {
      Track track = new Track(block.node(), Words.formatChain(block.chain()));
      long from = previous.getOrDefault(track, block.millis());
      String name = "height " + block.height() + ", round " + block.round();
      addSlice(track, name, from, toMicros(block.millis() - from));
      previous.put(track, block.millis());
    }
  }

  private void addMessages(List<MessageLog.Flight> delivered) {
    for (int id = Math.max(0, delivered.size() - MAX_MESSAGES); id < delivered.size(); id++) {
      MessageLog.Flight flight = delivered.get(id);
      MessageLog.Statement says = flight.copy.statement();
      String at = says.place().chain().label() + " " + says.place().height() + "/" + says.round();
      String name =
          says.kind().label() + " " + at + " " + says.value().map(Hash::brief).orElse("nil");
      addFlowEnd(new Track(flight.copy.from(), "sent"), name, flight.sentMillis, id, "flow_out");
      long arrivedMillis = flight.deliveredMillis.orElseThrow();
      addFlowEnd(new Track(flight.copy.to(), "received"), name, arrivedMillis, id, "flow_in");
    }
  }

  private void addFlowEnd(Track track, String name, long millis, int id, String direction) {
    addSlice(track, name, millis, MESSAGE_MICROS)
        .put("bind_id", "0x" + Integer.toHexString(id + 1))
        .put(direction, true);
  }

  private ObjectNode addSlice(Track track, String name, long millis, long lengthMicros) {
    return addEvent("X", track, name).put("ts", toMicros(millis)).put("dur", lengthMicros);
  }

  private void addTrackNames() {
    for (Track track : List.copyOf(tracks)) {
      addEvent("M", track, "process_name").putObject("args").put("name", track.process());
      addEvent("M", track, "thread_name").putObject("args").put("name", track.thread());
    }
  }

  private ObjectNode addEvent(String phase, Track track, String name) {
    return events
        .addObject()
        .put("ph", phase)
        .put("name", name)
        .put("pid", assignId(processes, track.process()))
        .put("tid", assignId(tracks, track));
  }

  private static <T> int assignId(List<T> known, T item) {
    if (!known.contains(item)) {
      known.add(item);
    }
    return known.indexOf(item) + 1;
  }

  private static long toMicros(long millis) {
    return 1_000 * millis;
  }
}
