package org.alphadelta.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.backup.HomeCheck;
import org.alphadelta.operator.backup.MoveTicket;
import org.alphadelta.operator.backup.RestoreTarget;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn backup}: saves and restores a home, and moves a validator to another machine. */
@Command(
    name = "backup",
    subcommands = {
      BackupCreate.class,
      BackupCommand.Verify.class,
      BackupRestore.class,
      BackupCommand.Ticket.class
    },
    description =
        "Back up a node's home without its keys, restore it, or move a validator to another "
            + "machine.",
    footer = {
      "  adn backup create node1-monday --home node1",
      "  adn backup restore node1-monday --home node1"
    })
public final class BackupCommand extends CommandGroup {

  static HomeCheck createHomeCheck(CliContext context) {
    return new HomeCheck(
        new JournalVerifier(context.codecs(), Ed25519.verifier(), context.checks()));
  }

  @Command(
      name = "verify",
      description =
          "Verify a backup's hashes, then check it like 'adn start' and 'adn journal verify'. "
              + "Exits with 3 if it is damaged, or has a block that its genesis does not lead to.",
      footer = "  adn backup verify node1-monday")
  static final class Verify extends AdnCommand {
    @Parameters(paramLabel = "BACKUP", description = "The backup's directory.")
    private Path directory = Path.of("");

    @Override
    protected int run() throws IOException {
      progress().showActivity("Checking");
      StoredBackup backup = StoredBackup.openAndVerify(directory);
      try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
        backup
            .checkOnScratchCopy(scratch.path(), createHomeCheck(context()))
            .forEach(doubt -> printNote("note: " + doubt));
      }
      BackupReport report = BackupReport.of(directory, backup.manifest(), "");
      print(report.toTable("ok: " + directory), report);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "ticket",
      description =
          "Prepare a home to receive a validator, and print its ticket for 'adn backup create "
              + "--move-to'. Only this home can then take over without 'adn signer recover'.",
      footer = "  adn backup ticket --home node2")
  static final class Ticket extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Override
    protected int run() throws IOException {
      HomeLayout layout = new HomeLayout(home.path());
      HomeFiles.requireAccess(layout.root());
      RestoreTarget.requireHomeOrNew(layout);
      SyncedFiles.createPrivateDirectory(layout.root());
      try (HomeLock lock = HomeLock.acquire(layout)) {
        record Report(String ticket) {}
        String ticket = MoveTicket.readOrCreate(layout, shell().random()).text();
        print(ticket, new Report(ticket));
      }
      return ExitCode.DONE;
    }
  }
}
