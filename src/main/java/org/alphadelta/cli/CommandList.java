package org.alphadelta.cli;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Writes the list of commands in {@code --help}: one sentence each, and long lists by job. */
public final class CommandList {
  /** The commands of the tools jar. The node's jar lists them, but cannot load them. */
  private static final Map<String, Map<String, String>> TOOLS =
      Map.of(
          "adn",
          ImmutableMap.of(
              "testnet", "Run a local network, to develop against or to try an upgrade.",
              "chaos", "Test a network against Byzantine peers and faults.",
              "bench",
                  "Measure what a validator needs on this machine, or make its nodes start sooner."),
          "adn upgrade",
          Map.of("rehearse", "Try a proposed upgrade on a copy of the live accounts."));

  /** The headings and commands of each long list, with the most used first. */
  private static final Map<String, Map<String, String>> JOBS =
      Map.of(
          "adn",
              ImmutableMap.of(
                  "Run a node",
                  "init start status watch config debug bench",
                  "Develop and test",
                  "testnet chaos",
                  "Hold and send credits",
                  "keys account tx block",
                  "Found and govern a network",
                  "genesis validator proposal upgrade",
                  "Protect a validator",
                  "backup signer cluster token",
                  "Audit",
                  "journal verify",
                  "About adn",
                  "version completion"),
          "adn journal",
              ImmutableMap.of(
                  "Read", "explain show serve", "Audit", "verify checkpoint diff export"),
          "adn proposal",
              ImmutableMap.of(
                  "Review and vote",
                  "list show vote",
                  "Propose a change of the validators or parameters",
                  "add-validator remove-validator replace-key set-role set-parameters",
                  "Propose an upgrade",
                  "publish submit withdraw"),
          "adn signer",
              ImmutableMap.of(
                  "Run a remote signer",
                  "init serve add-key add leave",
                  "Decide what it signs",
                  "approvals approve withdraw log",
                  "Any validator's signing state",
                  "status recover adopt stop"),
          "adn chaos",
              ImmutableMap.of(
                  "Scenarios",
                  "check run list show replay shrink explore join",
                  "Campaigns",
                  "simulate twins kill cluster flood upgrade"));

  private CommandList() {}

  /** Returns the summaries, by name, of the tools' commands that belong to this group. */
  static Map<String, String> toolSummaries(CommandSpec group) {
    return TOOLS.getOrDefault(group.qualifiedName(), Map.of());
  }

  /** Returns the names of a group's commands, without those for developers. */
  public static List<String> visibleNames(CommandSpec group) {
    return group.subcommands().entrySet().stream()
        .filter(one -> !one.getValue().getCommandSpec().usageMessage().hidden())
        .map(Map.Entry::getKey)
        .toList();
  }

  static String render(CommandLine.Help help) {
    CommandSpec group = help.commandSpec();
    Map<String, String> summaries = new LinkedHashMap<>();
    help.subcommands().forEach((name, below) -> summaries.put(name, summary(below.commandSpec())));
    summaries.putAll(toolSummaries(group));
    int indent = 4 + summaries.keySet().stream().mapToInt(String::length).max().orElse(0);
    Map<String, String> jobs =
        JOBS.getOrDefault(
            group.qualifiedName(), Map.of("Commands", String.join(" ", summaries.keySet())));
    StringBuilder text = new StringBuilder();
    jobs.forEach(
        (job, names) -> {
          text.append('\n').append(job).append(":\n");
          for (String name : Splitter.on(' ').split(names)) {
            String summary = summaries.get(name);
            if (summary != null) { // the mainnet build has no 'upgrade'
              text.append(formatRow(name, summary, indent, group.usageMessage().width()));
            }
          }
        });
    List<String> hidden =
        group.subcommands().keySet().stream()
            .filter(name -> !summaries.containsKey(name))
            .sorted()
            .toList();
    if (!hidden.isEmpty()) {
      text.append("\nFor developers, or if an error message asks for it: ")
          .append(String.join(", ", hidden))
          .append('\n');
    }
    return summaries.isEmpty() ? "" : text.toString();
  }

  /** Returns the first sentence of the description, without its explanations in brackets. */
  private static String summary(CommandSpec command) {
    return String.join(" ", command.usageMessage().description())
        .replaceAll(" \\([^)]*\\)", "")
        .replaceFirst("\\. .*", ".");
  }

  private static String formatRow(String name, String summary, int indent, int width) {
    StringBuilder text = new StringBuilder(Strings.padEnd("  " + name, indent - 1, ' '));
    for (String word : Splitter.on(' ').split(summary)) {
      if (text.length() - text.lastIndexOf("\n") + word.length() > width) {
        text.append('\n').append(" ".repeat(indent - 1));
      }
      text.append(' ').append(word);
    }
    return text + "\n";
  }
}
