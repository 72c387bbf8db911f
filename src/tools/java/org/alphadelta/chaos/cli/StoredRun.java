package org.alphadelta.chaos.cli;

import com.google.common.collect.Streams;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * An earlier run, named by its directory or by a history file in it.
 *
 * @param result the content of its {@code result.json}, or a missing node if that is unreadable
 */
record StoredRun(RunDirectory directory, Path history, JsonNode result) {
  static StoredRun read(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw OperatorError.usage(path + " does not exist. Give the directory of a run.");
    }
    boolean isDirectory = Files.isDirectory(path);
    RunDirectory directory =
        new RunDirectory(
            isDirectory ? path : Objects.requireNonNull(path.toAbsolutePath().getParent()));
    boolean isHistory =
        !isDirectory && !path.toString().matches(".*\\.(conf|html|xml)|.*(result|trace)\\.json");
    return new StoredRun(directory, isHistory ? path : directory.history(), readResult(directory));
  }

  private static JsonNode readResult(RunDirectory directory) throws IOException {
    try {
      return Files.isRegularFile(directory.result())
          ? Json.parse(new String(Files.readAllBytes(directory.result()), StandardCharsets.UTF_8))
          : MissingNode.getInstance();
    } catch (Json.MalformedException e) {
      return MissingNode.getInstance();
    }
  }

  /** Requires the files from which a run can be replayed. */
  StoredRun requireReplayable() {
    if (result.has("runs") && !Files.exists(directory.scenario())) {
      throw OperatorError.usage(
          directory.path()
              + " holds several runs. Give one of them, as in: "
              + result.path("replay").asString(""));
    }
    for (Path file : List.of(directory.scenario(), history)) {
      if (!Files.isRegularFile(file)) {
        throw OperatorError.usage(
            file + " is missing. Give a directory that 'adn chaos run' has written.");
      }
    }
    return this;
  }

  /** Returns the mode that the history begins with, or else the mode of the stored result. */
  Mode readMode() throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(history, StandardCharsets.ISO_8859_1)) {
      JsonNode first = Json.parse(Objects.requireNonNullElse(lines.readLine(), ""));
      return parseMode(first.has("mode") ? first : result);
    } catch (Json.MalformedException e) {
      return parseMode(result);
    }
  }

  private static Mode parseMode(JsonNode json) {
    return Labeled.of(Mode.class, json.path("mode").asString("")).orElse(Mode.ENGINE);
  }

  /** Reads the run's scenario. Jars are never loaded just because a stored file names them. */
  Scenario readScenario(ChaosCatalog catalog, Set<Mode> modes) {
    try {
      Scenario scenario = catalog.read(ScenarioSource.file(directory.scenario()), modes);
      String name = result.path("scenario").asString("");
      return name.isEmpty() || name.contains("/") ? scenario : scenario.withName(name);
    } catch (OperatorError e) {
      List<String> lines = new ArrayList<>(e.lines());
      // The jars of this command may lack a class that the scenario names.
      if (usedExtensionJars()) {
        lines.add(jarHint());
      }
      throw new OperatorError(e.exitCode(), lines);
    }
  }

  /** Returns whether {@code adn chaos join} has made this run. */
  boolean isJoinRun() {
    return result.has(ChaosJoinCommand.HOME);
  }

  /** Returns whether the run had jars of the user, and this command has none. */
  boolean lacksExtensionJars(ChaosCatalog catalog) {
    return catalog.jars().isEmpty() && usedExtensionJars();
  }

  /** Returns the names of the properties that the run has violated. */
  List<String> violatedProperties() {
    return Streams.stream(result.path("properties"))
        .filter(one -> one.path("verdict").asString("").equals(Verdict.INVALID.label()))
        .map(one -> one.path("name").asString(""))
        .toList();
  }

  private boolean usedExtensionJars() {
    return result.path("replay").asString("").contains(" --with ");
  }

  String jarHint() {
    return "The run used classes of your own. Name them again: "
        + result.path("replay").asString("");
  }
}
