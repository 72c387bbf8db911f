package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.FolderId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A process that was started for a test network, as recorded in {@code processes.json}. The record
 * includes the start time, because the operating system reuses process ids.
 */
public record StartedProcess(
    String name, @Json.Numeric long pid, @Json.Numeric long startedMillis) {
  /** The amount by which two readings of one process's start time may differ. */
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /** The content of the file. */
  record Listing(FolderId folder, List<StartedProcess> processes) {}

  public static StartedProcess of(String name, ProcessHandle handle) {
    Instant start = handle.info().startInstant().orElse(Instant.EPOCH);
    return new StartedProcess(name, handle.pid(), start.toEpochMilli());
  }

  /** Returns the process, or empty if it has exited or its id was reused. */
  public Optional<ProcessHandle> findAlive() {
    return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::isSame);
  }

  private boolean isSame(ProcessHandle handle) {
    long start = handle.info().startInstant().orElse(Instant.EPOCH).toEpochMilli();
    return Math.abs(start - startedMillis) <= TOLERANCE.toMillis();
  }

  public static void write(Path file, List<StartedProcess> all) throws IOException {

    Path next = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(
        next, Json.toTree(new Listing(FolderId.ofParent(file), all)).toPrettyString() + "\n");
    Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Reads the list of started processes from a file. Returns an empty list if the file does not
   * exist, or was written in another folder.
   */
  public static List<StartedProcess> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    JsonNode json = JsonMapper.shared().readTree(Files.readString(file));
    if (!json.has("folder")) {
      return List.of();
    }
    Listing listing = Json.read(json, Listing.class);
    return listing.folder().isSame(FolderId.ofParent(file)) ? listing.processes() : List.of();
  }
}
