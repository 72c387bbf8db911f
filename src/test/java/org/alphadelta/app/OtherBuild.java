package org.alphadelta.app;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Typed;
import org.alphadelta.node.config.BuildInfo;

/**
 * Runs commands as if this were another build. The dev and network-upgrades builds differ only in
 * the name that they give themselves.
 */
public final class OtherBuild {
  public static final String PROPERTY = "adn.test.build";

  /** Names the class file of another {@link Upgrades}. */
  public static final String UPGRADES = "adn.test.upgrades";

  private OtherBuild() {}

  /** Runs {@code adn start} as the build that {@link #PROPERTY} names. */
  public static void main(String[] arguments) throws IOException, IllegalAccessException {
    String upgrades = System.getProperty(UPGRADES, "");
    if (!upgrades.isEmpty()) {
      // A folder in front of the class path would switch off the class-data archive.
      MethodHandles.lookup().defineClass(Files.readAllBytes(Path.of(upgrades)));
    }
    BuildInfo.Kind kind = BuildInfo.Kind.valueOf(System.getProperty(PROPERTY));
    System.exit(
        Main.node(context(kind, Shell.ofProcess()), NodeWiring.standard()).execute(arguments));
  }

  /** Runs a command in this process. */
  public static Adn.Outcome run(BuildInfo.Kind kind, String... arguments) {
    Typed typed = new Typed();
    int exitCode = Main.fullCommandLine(context(kind, typed.shell()), List.of()).execute(arguments);
    return new Adn.Outcome(exitCode, typed.out(), typed.err());
  }

  private static CliContext context(BuildInfo.Kind kind, Shell shell) {
    CliContext own = Main.context(shell);
    BuildInfo build = new BuildInfo(kind, own.build().version(), own.build().modules());
    return new CliContext(shell, build, own.journal(), own.preflight());
  }
}
