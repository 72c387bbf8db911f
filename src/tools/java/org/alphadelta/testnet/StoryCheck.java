package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks {@code adn journal explain}, which describes a node's history in sentences that cite
 * events of the node's journal. Every cited event must exist in the journal.
 */
record StoryCheck(CommandRunner runner) {
  private static final String STEP = "journals";

  /**
   * Runs {@code adn journal explain} with the argument {@code subject} on a node's home directory.
   * Returns whether the output is not empty and cites only events that are in the node's journal.
   */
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
