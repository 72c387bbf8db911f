package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.node.config.BuildInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code adn version}: shows the version of this build and its variant (mainnet, network-upgrades
 * or dev).
 */
@Command(
    name = "version",
    description =
        "Show the version of this build, its kind, which determines the networks that "
            + "it can run, and its newest version of the rules.",
    footer = {"  adn version", "  adn version --verbose -o json"})
public final class VersionCommand extends AdnCommand {

  @Option(
      names = "--verbose",
      description = "Also show the supported networks, the Java version and the included modules.")
  private boolean verbose;

  /** Returns the line that {@code adn version} and {@code --version} print. */
  public static String formatVersionLine(BuildInfo build) {
    return lenientFormat(
        "adn %s (%s build, rules up to version %s)",
        build.version(), build.kind(), RulesVersion.newest());
  }

  /** Runs the command without options. It needs no codecs and no parser, which are slow to load. */
  public static int printVersionLine(Shell shell, BuildInfo build) {
    shell.out().println(formatVersionLine(build));
    return StandardOutput.exitCodeAfterOutputCheck(ExitCode.DONE, shell.out(), shell.err());
  }

  @Override
  protected int run() {
    BuildInfo build = context().build();

    String title = formatVersionLine(build);
    if (!verbose && format() == OutputFormat.TEXT) {
      printLine(title);
      return ExitCode.DONE;
    }
    record Full(
        String version,
        String build,
        int newestRulesVersion,
        List<String> networks,
        String java,
        Map<String, String> modules) {}
    String java = Runtime.version() + " (" + System.getProperty("java.vendor", "unknown") + ")";
    String networks = build.kind().describeNetworks();
    Table table = new Table().row(title).row("networks", networks).row("java", java);
    Map<String, String> modules = new LinkedHashMap<>();
    build.modules().forEach(m -> modules.put(m.name(), m.present() ? "present" : "absent"));
    modules.forEach(table::row);
    print(
        table,
        new Full(
            build.version(),
            build.kind().label(),
            RulesVersion.newest(),
            List.of(networks.split(", ")),
            java,
            modules));
    return ExitCode.DONE;
  }
}
