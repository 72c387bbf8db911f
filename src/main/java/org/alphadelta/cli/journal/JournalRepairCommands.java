package org.alphadelta.cli.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.inspect.read.StoredJournalAnchor;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.home.JournalRepair;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that repair a node's journal when damage to it prevents the node from starting. */
final class JournalRepairCommands {
  private JournalRepairCommands() {}

  /** The sequence number and hash of a stream's newest record, in JSON output. */
  record Link(String stream, long sequence, Hash link) {}

  private static List<Link> toJson(List<HashChain> links) {
    return Json.mapList(links, end -> new Link(end.stream(), end.sequence(), end.link()));
  }

  private static List<String> formatStreamHeads(List<HashChain> links) {
    Table table = new Table();
    links.forEach(end -> table.row(end.stream(), end.sequence(), end.link()));
    return table.lines();
  }

  @Command(
      name = "anchor",
      hidden = true,
      description =
          "Show or reset the journal's anchor. The anchor is a file in signing/ with the "
              + "hash of the newest record of each event stream. The node uses it to detect "
              + "lost records.",
      footer = {"  adn journal anchor --home node1", "  adn journal anchor --accept --home node1"})
  static final class Anchor extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Option(
        names = "--accept",
        description =
            "Reset the anchor (the saved newest record hashes) to match the current journal. Use "
                + "this only if the home has no anchor yet, or if you know that the journal is correct.")
    private boolean accept;

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    @Override
    protected int run() {
      HomeLayout layout = home.requireHome();
      JournalAnchor anchor = accept ? confirmAndReset(layout) : readAnchor(layout);
      Map<String, List<Link>> json = Map.of("streams", toJson(anchor.newest()));
      print(
          anchor.newest().isEmpty()
              ? List.of("the anchor has no links")
              : formatStreamHeads(anchor.newest()),
          json);
      return ExitCode.DONE;
    }

    private JournalAnchor confirmAndReset(HomeLayout layout) {
      try (HomeLock lock = HomeFiles.lock(home.requireHome())) {
        confirmation.warnAndConfirm(
            shell(),
            "The journal will be accepted as it is now. Records that were lost or changed before can no longer be detected.");
        HomeFiles.convert(layout, shell());
        return new JournalRepair(new FileDisk(), layout).resetAnchor(Instant.now());
      } catch (StoreDamage damage) {
        throw OperatorError.no(
            "Cannot accept a damaged journal ("
                + damage.getMessage()
                + "). Run 'adn journal retire' to start a new journal.");
      }
    }

    private static JournalAnchor readAnchor(HomeLayout layout) {
      return StoredJournalAnchor.read(layout)
          .orElseThrow(
              () ->
                  OperatorError.cannotTell(
                      layout.journalAnchor()
                          + " does not exist. If you know that the journal is correct, create "
                          + "the anchor with 'adn journal anchor --accept'."));
    }
  }

  @Command(
      name = "retire",
      hidden = true,
      description =
          "Move a damaged journal to the quarantine directory. At its next start, the node "
              + "creates a new journal that refers to the last readable records of the old "
              + "journal.",
      footer = "  adn journal retire --home node1 --yes")
  static final class Retire extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    @Override
    protected int run() {
      HomeLayout layout = home.requireHome();
      try (HomeLock lock = HomeFiles.lock(home.requireHome())) {
        confirmation.warnAndConfirm(
            shell(),
            layout.journal()
                + " will be moved to "
                + layout.quarantine()
                + ". Data that is only in the journal, such as this validator's votes that "
                + "are not in a block yet, is not copied to the new journal. The chains and "
                + "the signing state are not changed.");
        HomeFiles.convert(layout, shell());
        JournalRepair.Retired retired =
            new JournalRepair(new FileDisk(), layout).quarantineJournal();
        List<String> lines = new ArrayList<>(formatStreamHeads(retired.links()));
        lines.add(
            retired
                .kept()
                .map(path -> "the old journal is kept in " + path)
                .orElse("there was no journal to keep"));
        record Report(String kept, List<Link> streams) {}
        print(
            lines,
            new Report(retired.kept().map(Object::toString).orElse(""), toJson(retired.links())));
        return ExitCode.DONE;
      }
    }
  }
}
