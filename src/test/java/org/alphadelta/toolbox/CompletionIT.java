package org.alphadelta.toolbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Presses the tab key in real shells. Each line has exactly one completion. */
class CompletionIT {
  private static final Map<String, String> LINES =
      ImmutableMap.of(
          "adn propo", "adn proposal",
          "adn signer rec", "adn signer recover",
          "adn chaos explore --kee", "adn chaos explore --keep-going",
          "adn status -o js", "adn status -o json",
          "adn status --output=js", "adn status --output=json",
          "adn proposal vote 5f0c abs", "adn proposal vote 5f0c abstain",
          "adn init --observer --network dev", "adn init --observer --network devnet",
          "adn journal show --home verify --sin", "adn journal show --home verify --since",
          "adn genesis show my", "adn genesis show my.pair",
          "adn status --home no", "adn status --home node1");

  private static final CommandTree TREE = new CommandTree();

  @TempDir private Path directory;

  @BeforeEach
  void makesFilesToComplete() throws IOException {
    Files.createDirectory(directory.resolve("node1"));
    Files.createFile(directory.resolve("notes"));
    Files.createFile(directory.resolve("my.pair"));
  }

  @Test
  void bash() throws Exception {
    assertCompletes(typeInto("bash", "", "bash --noprofile --rcfile .zshrc -i"));
  }

  @Test
  void zsh() throws Exception {
    assertCompletes(typeInto("zsh", "autoload compinit; compinit -D -u", "zsh -d -i"));
  }

  @Test
  void fish() throws Exception {
    writeScript("fish");
    StringBuilder commands = new StringBuilder("source script\n");
    for (String line : LINES.keySet()) {
      String before = line.substring(0, line.lastIndexOf(' '));
      commands.append(
          "echo %s (complete -C '%s' | string split -f 1 \\t) >>result\n".formatted(before, line));
    }

    assertCompletes(run("", "fish", "--no-config", "-c", commands.toString()));
  }

  /**
   * Types each line, a tab and a return. A function named adn records what the shell made of it.
   */
  private List<String> typeInto(String shell, String setUp, String command) throws Exception {
    writeScript(shell);
    assumeTrue(isInstalled("script"), "script is not installed");
    Files.writeString(
        directory.resolve(".zshrc"),
        setUp + "\nsource ./script\nadn() { echo adn \"$@\" >>result; }\n");
    String keys = String.join("\t\n", LINES.keySet()) + "\t\nexit\n";
    return run(keys, "script", "-qec", command, "/dev/null");
  }

  private void writeScript(String shell) throws IOException {
    assumeTrue(isInstalled(shell), shell + " is not installed");
    synchronized (TREE) {
      Files.writeString(
          directory.resolve("script"), TREE.type("adn completion " + shell).exitsWith(0).out());
    }
  }

  private List<String> run(String input, String... command) throws Exception {
    Path screen = directory.resolve("screen");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(screen.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(Map.of("HOME", directory.toString(), "TERM", "vt100"));
    Process process = builder.start();
    // Keep the input open: at its end, script would send an end-of-file character.
    try (Writer keyboard = process.outputWriter(StandardCharsets.UTF_8)) {
      keyboard.append(input).flush();
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(Files.readString(screen)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(directory.resolve("result"));
  }

  private static void assertCompletes(List<String> lines) {
    assertThat(lines)
        .map(line -> line.replaceFirst("/$", ""))
        .containsExactlyElementsOf(LINES.values());
  }

  private static boolean isInstalled(String program) {
    return Stream.of("/usr/bin", "/bin", "/usr/local/bin")
        .anyMatch(bin -> Files.isExecutable(Path.of(bin, program)));
  }
}
