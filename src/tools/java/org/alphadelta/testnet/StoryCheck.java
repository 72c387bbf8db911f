package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs {@code adn journal explain} and checks that every event that it cites is in the journal. */
record StoryCheck(CommandRunner runner) {
  private static final String STEP = "journals";

  /** Returns whether the explanation is not empty and cites only events that the journal has. */
  boolean isExplained(String subject, Path home) {
    String at = home.toString();
    JsonNode story = runner.demand(STEP, "journal", "explain", subject, "--home", at);
    return restsOn(
        story.path("sentences"),
        runner.demand(STEP, "journal", "show", "--home", at).path("records"));
  }

  static boolean restsOn(JsonNode sentences, JsonNode records) {
    Set<String> known = new HashSet<>();
    records.forEach(
        record ->
            known.add(record.path("stream").asText() + " " + record.path("sequence").asText()));
    for (JsonNode sentence : sentences) {
      List<String> events = new ArrayList<>();
      sentence.path("events").forEach(event -> events.add(event.asText()));
      if (events.isEmpty() || !known.containsAll(events)) {
        return false;
      }
    }
    return !sentences.isEmpty();
  }
}
