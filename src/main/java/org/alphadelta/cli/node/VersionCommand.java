package org.alphadelta.cli.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.JsonText;
import org.alphadelta.cli.Shell;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code adn version}: shows the version and kind of this build. */
@Command(
    name = "version",
    description = "Show the version and kind of this build.",
    footer = {"Examples:", "  adn version", "  adn version --verbose -o json", ""})
public final class VersionCommand extends AdnCommand {
  private final BuildInfo build;

  @Option(
      names = "--verbose",
      description = "Also show the supported networks, the Java version and the included modules.")
  private boolean verbose;

  public VersionCommand(Shell shell, BuildInfo build) {
    super(shell);
    this.build = build;
  }

  @Override
  public int run() {
    List<String> lines = new ArrayList<>();
    lines.add("adn " + build.version() + " (" + build.kind() + " build)");
    ObjectNode json = JsonText.object();
    json.put("version", build.version());
    json.put("build", build.kind().label());
    if (verbose) {
      String java = Runtime.version() + " (" + System.getProperty("java.vendor", "unknown") + ")";
      lines.add("networks  " + build.kind().networks());
      lines.add("java      " + java);
      json.set("networks", JsonText.array(List.of(build.kind().networks().split(", "))));
      json.put("java", java);
      ObjectNode modules = json.putObject("modules");
      for (BuildInfo.Module module : build.modules()) {
        String state = module.present() ? "present" : "absent";
        lines.add(String.format(Locale.ROOT, "%-24s %s", module.name(), state));
        modules.put(module.name(), state);
      }
    }
    print(lines, json);
    return ExitCode.DONE;
  }
}
