package org.alphadelta.chaos.report;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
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

  private final JsonGenerator json;
  private final List<String> processes = new ArrayList<>();
  private final List<Track> tracks = new ArrayList<>();

  private PerfettoTrace(JsonGenerator json) {
    this.json = json;
  }

  static void write(Path file, RunTimeline timeline, MessageLog messages) throws IOException {
    try (JsonGenerator json = new JsonFactory().createGenerator(file.toFile(), JsonEncoding.UTF8)) {
      json.writeStartObject();
      json.writeArrayFieldStart("traceEvents");
      PerfettoTrace trace = new PerfettoTrace(json);
      trace.periods(timeline);
      trace.heights(timeline);
      trace.messages(
          messages.flights().filter(flight -> flight.deliveredMillis.isPresent()).toList());
      trace.names();
      json.writeEndArray();
      json.writeEndObject();
    }
  }

  private void periods(RunTimeline timeline) throws IOException {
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

  private void heights(RunTimeline timeline) throws IOException {
    Map<Track, Long> previous = new HashMap<>();
    for (RunTimeline.Stored block : timeline.blocks) {
      Track track = new Track(block.node(), Words.chain(block.chain()));
      long from = previous.getOrDefault(track, block.millis());
      String name = "height " + block.height() + ", round " + block.round();
      slice(track, name, from, micros(block.millis() - from));
      previous.put(track, block.millis());
    }
  }

  private void messages(List<MessageLog.Flight> delivered) throws IOException {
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

  private void flowEnd(Track track, String name, long millis, int id, String direction)
      throws IOException {
    openSlice(track, name, millis, MESSAGE_MICROS);
    json.writeStringField("bind_id", "0x" + Integer.toHexString(id + 1));
    json.writeBooleanField(direction, true);
    json.writeEndObject();
  }

  private void slice(Track track, String name, long millis, long lengthMicros) throws IOException {
    openSlice(track, name, millis, lengthMicros);
    json.writeEndObject();
  }

  private void openSlice(Track track, String name, long millis, long lengthMicros)
      throws IOException {
    open("X", track, name);
    json.writeNumberField("ts", micros(millis));
    json.writeNumberField("dur", lengthMicros);
  }

  private void names() throws IOException {
    for (Track track : List.copyOf(tracks)) {
      name(track, "process_name", track.process());
      name(track, "thread_name", track.thread());
    }
  }

  private void name(Track track, String kind, String name) throws IOException {
    open("M", track, kind);
    json.writeObjectFieldStart("args");
    json.writeStringField("name", name);
    json.writeEndObject();
    json.writeEndObject();
  }

  private void open(String phase, Track track, String name) throws IOException {
    json.writeStartObject();
    json.writeStringField("ph", phase);
    json.writeStringField("name", name);
    json.writeNumberField("pid", number(processes, track.process()));
    json.writeNumberField("tid", number(tracks, track));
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
