package org.alphadelta.chaos.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Terminal;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.json.Json;

/** Saves a cluster's shared journal into the run's directory, with {@code adn journal export}. */
public final class SharedJournal {
  /** The folder of a run that has a file {@code VALIDATOR.jsonl} for each cluster. */
  public static final String FOLDER = "journals";

  private static final EventCodecs CODECS = NodeEvents.codecs();

  private SharedJournal() {}

  /**
   * Tries one machine after another, because a fault or an operation may have left one without a
   * home.
   */
  static void export(RunContext run, String validator) {
    String complaint = "";
    for (String machine :
        run.scenario().deployment().machinesOf(validator, run.scenario().network())) {
      Terminal.Outcome outcome =
          run.terminal().type("journal export --home %s", run.homes().node(machine).path());
      // A damaged journal is exported as far as it can be read, with another exit code.
      if (!outcome.out().isBlank() && outcome.exitCode() != ExitCode.CANNOT_TELL) {
        save(run, validator, outcome.out());
        return;
      }
      complaint = outcome.complaint();
    }
    run.reportProgress("The shared journal of " + validator + " cannot be saved: " + complaint);
  }

  private static void save(RunContext run, String validator, String records) {
    try {
      Path folder = Files.createDirectories(run.homes().directory().resolveSibling(FOLDER));
      Files.writeString(folder.resolve(validator + ".jsonl"), records);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<Claim.Seat> seats = new ArrayList<>();
    for (JsonNode line :
        records.lines().filter(one -> one.contains("node.seat-taken")).map(Json::parse).toList()) {
      Bytes payload = Bytes.of(HexFormat.of().parseHex(line.path("payload").asText()));
      if (CODECS.decode(line.path("manifest").asText(), payload) instanceof EventReading.Known known
          && known.event() instanceof NodeEvent.SeatTaken taken) {
        long millis = run.loop().toRunMillis(line.path("time_millis").asLong());
        seats.add(
            new Claim.Seat(
                millis,
                taken.machine(),
                true,
                JournalClaims.normalizeForReplay(run, taken.reason())));
      }
    }
    run.record(new Event.JournalExported(validator, seats));
  }
}
