package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.harness.Directories;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code adn testnet clean}: deletes the directories of earlier runs. It refuses while any run has
 * live processes.
 */
@Command(
    name = "clean",
    description = "Delete the stopped local network and all finished runs.",
    footer = "  adn testnet clean --yes")
final class CleanCommand extends AdnCommand {
  private static final Pattern RUN = Pattern.compile("[0-9]{8}-[0-9]{6}(-[0-9]{1,3})?");

  @Mixin private final RunsOption where = new RunsOption();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  CleanCommand(Shell shell) {
    super(shell);
  }

  @Override
  protected int run() throws IOException {
    List<MissionDirectory> runs = runs();
    for (MissionDirectory run : runs) {
      if (!run.alive().isEmpty()) {
        throw OperatorError.usage(
            "The network in " + run + " is still running. Run 'adn testnet stop' first.");
      }
    }

    if (!runs.isEmpty()) {
      confirmation.require(
          shell(),
          "This deletes "
              + Quantities.counted(runs.size(), "network")
              + " in "
              + where.base()
              + ", including their home directories and keys.");
      for (MissionDirectory run : runs) {
        if (run.isLocal()) {
          try (LocalDirectory local = LocalDirectory.claim(run)) {
            local.stop();
            local.empty();
          }
        }
        Directories.delete(run.root());
      }
      Files.deleteIfExists(where.base().resolve("latest"));
    }
    print(
        "Deleted " + Quantities.counted(runs.size(), "network") + ".",
        Map.of("deleted", Json.list(runs, MissionDirectory::toString)));
    return ExitCode.DONE;
  }

  private List<MissionDirectory> runs() throws IOException {
    List<MissionDirectory> runs = new ArrayList<>();
    if (Files.isDirectory(where.base())) {
      try (Stream<Path> entries = Files.list(where.base())) {
        entries
            .filter(p -> RUN.matcher(p.getFileName().toString()).matches())
            .filter(p -> Files.isDirectory(p, LinkOption.NOFOLLOW_LINKS))
            .sorted()
            .forEach(p -> runs.add(new MissionDirectory(p)));
      }
    }
    Optional.of(MissionDirectory.local(where.base()))
        .filter(LocalDirectory::isMarked)
        .ifPresent(runs::add);
    return runs;
  }
}
