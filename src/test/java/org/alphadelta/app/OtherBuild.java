package org.alphadelta.app;

import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Typed;
import org.alphadelta.config.BuildInfo;

/**
 * Runs commands as if this were another build. The dev and network-upgrades builds differ only in
 * the name that they give themselves.
 */
final class OtherBuild {
  static final String PROPERTY = "adn.test.build";

  private OtherBuild() {}

  /** Runs {@code adn start} as the build that {@link #PROPERTY} names. */
  public static void main(String[] arguments) {
    BuildInfo.Kind kind = BuildInfo.Kind.valueOf(System.getProperty(PROPERTY));
    System.exit(
        Main.node(context(kind, Shell.ofProcess()), NodeWiring.standard()).execute(arguments));
  }

  /** Runs a command in this process. */
  static Adn.Outcome run(BuildInfo.Kind kind, String... arguments) {
    Typed typed = new Typed();
    int exitCode = Main.commands(context(kind, typed.shell()), List.of()).execute(arguments);
    return new Adn.Outcome(exitCode, typed.out(), typed.err());
  }

  private static CliContext context(BuildInfo.Kind kind, Shell shell) {
    CliContext own = Main.context(shell);
    BuildInfo build = new BuildInfo(kind, own.build().version(), own.build().modules());
    return new CliContext(shell, build, own.settings(), own.codecs(), own.checks(), own.actors());
  }
}
