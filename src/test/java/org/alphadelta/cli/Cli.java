package org.alphadelta.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.node.JournaledActors;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.NodeEvents;
import picocli.CommandLine;

/** Runs commands in this process and captures their stdout, stderr and exit code. */
public final class Cli {
  private final Map<String, String> environment = new LinkedHashMap<>();
  private Optional<String> answer = Optional.empty();
  private BuildInfo.Kind build = BuildInfo.Kind.NETWORK_UPGRADES;
  private EventCodecs codecs = NodeEvents.codecs();

  public record Outcome(int exitCode, String out, String err) {
    public List<String> errLines() {
      return err.lines().toList();
    }
  }

  public Cli with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public Cli build(BuildInfo.Kind kind) {
    build = kind;
    return this;
  }

  Cli codecs(EventCodecs known) {
    codecs = known;
    return this;
  }

  /** Simulates a user at a terminal who gives this answer to a prompt. */
  public Cli answering(String text) {
    answer = Optional.of(text);
    return this;
  }

  public CommandLine root(PrintWriter out, PrintWriter err) {
    Shell shell =
        new Shell(
            out,
            err,
            environment,
            answer.map(a -> new BufferedReader(new StringReader(a + "\n"))),
            new SecureRandom());
    BuildInfo info = new BuildInfo(build, "1.2.3", List.of(new BuildInfo.Module("extras", false)));
    return Commands.root(
        new CliContext(shell, info, List.of(), codecs, List.of(), JournaledActors.start()),
        List.of());
  }

  public Outcome run(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] texts = new String[arguments.length];
    for (int i = 0; i < texts.length; i++) {
      texts[i] = arguments[i].toString();
    }
    int exitCode = root(new PrintWriter(out, true), new PrintWriter(err, true)).execute(texts);
    return new Outcome(exitCode, out.toString(), err.toString());
  }

  /** Drafts a proposal for height 100000 and prints it as JSON. */
  Outcome draft(Path terms, Path parameters, Path source) {
    List<Object> words = new ArrayList<>(List.of("proposal", "draft", terms));
    words.addAll(List.of("--params", parameters, "--source", source));
    words.addAll(List.of("--activation-height", 100_000, "-o", "json"));
    return run(words.toArray());
  }

  /**
   * Copies a directory with its permissions. Copying a home is much faster than generating new
   * keys.
   */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(f -> !f.equals(from)).toList()) {
        Files.copy(
            file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
