package org.alphadelta.chaos.run;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.text.UserText;
import org.alphadelta.operator.access.OperatorErrors;

/**
 * The text of a scenario, from a file or from the scenarios that ship with adn.
 *
 * @param name the path of the file, or the name of the shipped scenario
 */
public record ScenarioSource(String name, String text) {
  /** The scenarios in {@code chaos/scenarios}, from the simplest to the most involved. */
  public static final List<String> SHIPPED =
      List.of(
          "one-equivocator",
          "two-equivocators",
          "silent-validator",
          "split-brain",
          "left-behind",
          "bad-network",
          "crash-while-locked",
          "blackout",
          "kills-under-load",
          "failing-disks",
          "restored-backup",
          "rebuilt-node",
          "wrong-clocks",
          "twins",
          "lock-games",
          "forger",
          "outside-attacker",
          "two-of-seven",
          "everything-at-once",
          "socket-attacks",
          "lying-to-a-joiner",
          "kills-around-changes",
          "rejected-upgrade",
          "crash-during-an-upgrade",
          "byzantine-during-an-upgrade",
          "retired-quorum",
          "sentries",
          "failover",
          "payments",
          "runbooks",
          "to-mainnet",
          "mission",
          "mission-with-a-cluster",
          "mission-with-a-signer",
          "changing-validators",
          "founding-to-mainnet",
          "forty");

  private static final int MAX_BYTES_PER_CHARACTER = 4;

  /**
   * Returns the file with this path, or else the scenario that is shipped or in the {@link
   * CheckSet} with this name.
   *
   * @throws OperatorError if there is neither
   */
  public static ScenarioSource find(String nameOrFile) {
    Path path = Path.of(nameOrFile);
    if (SHIPPED.contains(nameOrFile) && !Files.isRegularFile(path)) {
      return shipped(nameOrFile);
    }
    if (nameOrFile.startsWith(CheckSet.PREFIX)
        && !nameOrFile.contains(".")
        && !Files.exists(path)) {
      return CheckSet.find(nameOrFile);
    }
    boolean isPath = nameOrFile.contains("/") || nameOrFile.contains(".") || Files.exists(path);
    return isPath ? file(path) : shipped(nameOrFile);
  }

  /** Returns advice for an unknown name. */
  public static String adviseOnName(String typed, List<String> known) {
    return Catalog.findSimilarName(typed, known)
            .map(name -> "Did you mean '" + name + "'? ")
            .orElse("")
        + Catalog.OWN_HINT;
  }

  /**
   * Returns a scenario that ships with adn.
   *
   * @throws OperatorError if there is none with this name
   */
  public static ScenarioSource shipped(String name) {
    if (!SHIPPED.contains(name)) {
      throw OperatorError.usage(
          "There is no file or shipped scenario '%s'. %s 'adn chaos list' shows all names."
              .formatted(name, adviseOnName(name, SHIPPED)));
    }
    try {
      return new ScenarioSource(
          name,
          Resources.toString(
              Resources.getResource(ScenarioSource.class, "/chaos/scenarios/" + name + ".conf"),
              StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads a scenario file. The reader refuses a file that is too long, so the rest is not read.
   *
   * @throws OperatorError if the file cannot be read
   */
  public static ScenarioSource file(Path file) {
    if (!Files.exists(file)) {
      throw OperatorError.usage("The file " + file + " does not exist. Check the path.");
    }
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(
          file + " is a directory. Give a scenario file, or use 'adn chaos replay' for a run.");
    }
    try {
      int maxBytes = MAX_BYTES_PER_CHARACTER * ScenarioLimits.CHARACTERS;
      return new ScenarioSource(file.toString(), UserText.read(file, maxBytes));
    } catch (UserText.TooLarge large) {
      throw OperatorErrors.of(large);
    } catch (IOException e) {
      throw OperatorError.usage("Cannot read " + file + ". Check its permissions.");
    }
  }
}
