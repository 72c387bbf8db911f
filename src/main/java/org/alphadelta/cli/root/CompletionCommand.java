package org.alphadelta.cli.root;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Streams;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandList;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code adn completion}: prints a script with which a shell completes commands, options and
 * values.
 *
 * <p>A script starts no JVM. It is a template from the resources with a table of the command tree.
 * A row's key is a command, such as {@code adn tx transfer}, or a command and one of its options
 * that takes a value. The row lists the words that may follow. {@code @file} and {@code @directory}
 * stand for paths, and {@code @any} for a value that cannot be completed.
 */
@Command(
    name = "completion",
    description = {
      "Print a script with which a shell completes adn's commands and options.",
      "bash: add 'source <(adn completion bash)' to ~/.bashrc.",
      "zsh: add 'source <(adn completion zsh)' to ~/.zshrc, after compinit.",
      "fish: save the script as ~/.config/fish/completions/adn.fish."
    },
    footer = {"  adn completion bash", "  adn completion zsh", "  adn completion fish"})
final class CompletionCommand extends AdnCommand {
  enum Dialect implements Labeled {
    BASH,
    ZSH,
    FISH
  }

  @Spec private CommandSpec self = CommandSpec.create();

  @Parameters(paramLabel = "bash|zsh|fish", description = "The shell.")
  private Dialect dialect = Dialect.BASH;

  @Override
  protected int run() throws IOException {
    Map<String, List<String>> table = new LinkedHashMap<>();
    addCompletions(self.root(), table);
    String rows =
        table.entrySet().stream()
            .map(row -> formatRow(row.getKey(), row.getValue()))
            .collect(Collectors.joining("\n"));
    String script =
        Resources.toString(
                Resources.getResource(
                    CompletionCommand.class, "/completion/adn." + dialect.label()),
                StandardCharsets.UTF_8)
            .replace("# TABLE", rows);
    record Report(String shell, String script) {}
    print(script.lines().toList(), new Report(dialect.label(), script));
    return ExitCode.DONE;
  }

  private String formatRow(String key, List<String> words) {
    String layout =
        dialect == Dialect.FISH ? "    case '%s'; echo '%s'" : "    '%s') REPLY='%s' ;;";
    return lenientFormat(layout, key, String.join(" ", words));
  }

  private static void addCompletions(CommandSpec command, Map<String, List<String>> table) {
    List<String> words = new ArrayList<>(CommandList.visibleNames(command));
    table.put(command.qualifiedName(), words);
    command.positionalParameters().forEach(parameter -> words.addAll(listCandidates(parameter)));
    for (OptionSpec option : command.options()) {
      if (!option.hidden()) {
        words.add(option.longestName());
      }
      if (option.arity().max() > 0) {
        for (String name : option.names()) {
          table.put(command.qualifiedName() + " " + name, listCandidates(option));
        }
      }
    }
    command.subcommands().values().forEach(below -> addCompletions(below.getCommandSpec(), table));
  }

  private static List<String> listCandidates(ArgSpec argument) {
    Iterable<String> candidates = argument.completionCandidates();
    Class<?> type = argument.auxiliaryTypes()[0];
    String label = argument.paramLabel();
    if (label.matches("[a-z-]+(\\|[a-z-]+)+")) {
      return List.of(label.split("\\|"));
    }
    if (candidates != null) {
      return Streams.stream(candidates).map(word -> word.toLowerCase(Locale.ROOT)).toList();
    }
    if (type == Path.class) {
      return List.of(label.equals("DIR") ? "@directory" : "@file");
    }
    return List.of("@any");
  }
}
