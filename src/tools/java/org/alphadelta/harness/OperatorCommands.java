package org.alphadelta.harness;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;

/** Commands of an operator, run in this process with the environment that nodes get. */
public final class OperatorCommands {
  private OperatorCommands() {}

  /**
   * Runs an operator's command in this process, to save the start of a JVM; returns the JSON it
   * prints.
   */
  public static JsonNode json(List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("-o", "json"));
    String out = run(all);
    try {
      return new JsonMapper().readTree(out);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("adn " + all + " printed no JSON: " + out, e);
    }
  }

  /** The output of an operator's command, which must succeed. */
  public static String run(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Shell shell =
        new Shell(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            environment(System.getenv()),
            Optional.empty(),
            new SecureRandom());
    int exitCode = Main.run(shell, arguments.toArray(String[]::new));
    if (exitCode != 0) {
      throw new IllegalStateException(
          "adn " + arguments + " ended with " + exitCode + ": " + err + out);
    }
    return out.toString();
  }

  /** The environment without the keys that would give every node the same port. */
  public static Map<String, String> environment(Map<String, String> all) {
    Map<String, String> kept = new TreeMap<>(all);
    List<String> ours = List.of("ADN_BUILD", "ADN_JAVA_OPTS", "ADN_LOG");
    kept.keySet().removeIf(name -> name.startsWith("ADN_") && !ours.contains(name));
    return kept;
  }
}
