package org.alphadelta.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.TestJvm;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/** Runs TLC in a JVM of its own, on a copy of {@code spec/} that a test may edit. */
final class Tlc {
  /** Outputs by the hash of all inputs, so that each seeded Java bug needs no new search. */
  private static final Path OUTPUTS = Path.of("target", "spec");

  /** With {@code -continue}, a broken property prints a trace for every bad state. */
  private static final int MAX_OUTPUT_BYTES = 16 << 20;

  private static final String WITNESS = " Witness is violated.";
  private static final String PASSED = "Model checking completed. No error has been found.";

  private final SortedMap<String, String> files = new TreeMap<>();
  private final Path scratch;
  private final String module;
  private final String config;

  /** The module that TLC starts with. Only a model with bounds or goals has one of its own. */
  private final String root;

  /** Chooses a model, such as {@code VotingSmall.cfg}, by its module and size. */
  Tlc(Path scratch, String module, String size) throws IOException {
    this.scratch = Files.createTempDirectory(scratch, "tlc");
    this.module = module;
    this.root = Files.exists(Path.of("spec", "MC" + module + ".tla")) ? "MC" + module : module;
    this.config = module + size + ".cfg";
    for (String name :
        List.of(config, module + ".tla", root + ".tla", "Committees.tla", "Witnesses.tla")) {
      files.put(name, Files.readString(Path.of("spec", name)));
    }
  }

  /** Replaces text that occurs exactly once in the module and its configuration. */
  Tlc edit(String found, String instead) {
    String name = files.get(config).contains(found) ? config : module + ".tla";
    assertThat(files.get(name)).containsOnlyOnce(found);
    files.put(name, files.get(name).replace(found, instead));
    return this;
  }

  /** Searches the model for a violation of this property alone, and returns TLC's errors. */
  List<String> violations(String property) throws Exception {
    String all = files.get(config);
    assertThat(all).contains(property);
    String keyword = all.contains("PROPERTY " + property) ? "PROPERTY " : "INVARIANT ";
    files.put(config, all.replaceAll("(INVARIANTS|PROPERTY) .*", "") + keyword + property);
    return errors(run());
  }

  /** Asserts that all properties hold in the whole model. */
  void check() throws Exception {
    passed(run("-lncheck", "final"), PASSED);
  }

  /** Like {@link #check}, and returns a shortest trace to each goal, one after the other. */
  List<TlaValue> witnesses() throws Exception {
    edit("Tracing = FALSE", "Tracing = TRUE");
    files.merge(config, "PROPERTY Witness", String::concat);
    return states(passed(run("-lncheck", "final", "-continue"), PASSED));
  }

  /**
   * Returns random traces from {@code -Dadn.seed}, on which the invariants hold, one after the
   * other.
   */
  List<TlaValue> walks(int count, int steps) throws Exception {
    edit("Tracing = FALSE", "Tracing = TRUE");
    String seed = System.getProperty("adn.seed", "1");
    String output =
        run("-simulate", "file=walks/w,num=" + count, "-depth", "" + steps, "-seed", seed);
    return states(passed(output, "Finished in"));
  }

  private String passed(String output, String end) {
    // After -continue, the last words and the exit code of TLC 2.18 ignore violated invariants.
    assertThat(errors(output))
        .as("errors in %s; spec/README.md says how to run it", config)
        .isEmpty();
    assertThat(output.contains(end)).as("TLC has finished %s", config).isTrue();
    return output;
  }

  private static List<String> errors(String output) {
    return output
        .lines()
        .filter(line -> line.startsWith("Error:") && !line.endsWith(WITNESS))
        .filter(line -> !line.matches("Error: The (following )?behavior .*:"))
        .distinct()
        .toList();
  }

  private static List<TlaValue> states(String output) {
    return Pattern.compile("/\\\\ seen = ")
        .splitAsStream(output)
        .skip(1)
        .map(TlaValue::parse)
        .toList();
  }

  private String run(String... options) throws Exception {
    URL jar = ClassLoader.getSystemResource("tlc2/TLC.class");
    Hash inputs = Sha256.plain(Bytes.utf8(jar + " " + files + List.of(options)));
    Path kept = Files.createDirectories(OUTPUTS).resolve(config + "-" + inputs + ".txt");
    if (Files.exists(kept)) {
      return Files.readString(kept);
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(scratch.resolve(file.getKey()), file.getValue());
    }
    Path walks = Files.createDirectories(scratch.resolve("walks"));
    StringBuilder output = new StringBuilder(execute(options));
    try (Stream<Path> written = Files.list(walks)) {
      for (Path walk : written.sorted().toList()) {
        output.append(Files.readString(walk));
      }
    }
    String text = output.toString();
    Path draft = Files.writeString(OUTPUTS.resolve(config + ".txt"), text);
    if (text.contains("Finished in") && errors(text).isEmpty()) {
      Files.move(draft, kept, StandardCopyOption.ATOMIC_MOVE);
    }
    return text;
  }

  private String execute(String... options) throws IOException, InterruptedException {
    // TLC unpacks its standard modules into the temporary directory, under fixed names.
    ProcessBuilder java =
        TestJvm.of(
            tlc2.TLC.class,
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=" + (config.matches(".*(Small|Walks).*") ? 1 : 4),
            "-Djava.io.tmpdir=" + scratch);
    java.command().addAll(0, List.of("nice", "-n", "19"));
    Collections.addAll(java.command(), options);
    Collections.addAll(java.command(), "-workers", "1", "-fp", "0", "-config", config, root);
    Process tlc = java.directory(scratch.toFile()).redirectErrorStream(true).start();
    try {
      return new String(tlc.getInputStream().readNBytes(MAX_OUTPUT_BYTES), UTF_8);
    } finally {
      tlc.destroyForcibly().waitFor();
    }
  }
}
