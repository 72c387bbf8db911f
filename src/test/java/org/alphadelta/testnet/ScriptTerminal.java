package org.alphadelta.testnet;

import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Typed;
import org.alphadelta.cli.VotePreflight;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.config.BuildInfo;
import picocli.CommandLine;

/** Types {@code testnet} commands as a script would. */
final class ScriptTerminal {
  private final BuildInfo.Kind build;

  ScriptTerminal(BuildInfo.Kind build) {
    this.build = build;
  }

  record Outcome(int exitCode, String out, String err) {}

  Outcome type(Object... arguments) {
    Typed typed = new Typed();
    CliContext context =
        new CliContext(
            typed.shell(),
            new BuildInfo(build, "1.2.3", List.of()),
            () -> new CliContext.JournalTypes(NodeEvents.codecs(), List.of(), List.of()),
            VotePreflight.NONE);
    String[] texts = new String[arguments.length];
    for (int i = 0; i < texts.length; i++) {
      texts[i] = arguments[i].toString();
    }
    int exitCode = tree(context).execute(texts);
    return new Outcome(exitCode, typed.out(), typed.err());
  }

  private static CommandLine tree(CliContext context) {
    return Commands.of(context, List.of(new TestnetCommand()));
  }
}
