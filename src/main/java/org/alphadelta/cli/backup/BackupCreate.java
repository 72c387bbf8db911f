package org.alphadelta.cli.backup;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.backup.Backup;
import org.alphadelta.operator.backup.BackupManifest;
import org.alphadelta.operator.backup.MoveTicket;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.signing.SigningHold;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn backup create}: writes a backup, and with {@code --move-to} retires the home. */
@Command(
    name = "create",
    description =
        "Write a checked backup of a home to a new directory. The node may be running. Unchanged "
            + "files become hard links to the newest backup beside it, and each backup is complete by "
            + "itself. It holds no keys or passwords, so save keys/ separately.",
    footer = {
      "  adn backup create node1-monday --home node1",
      "  adn backup create node1-move --home node1 --move-to TICKET"
    })
final class BackupCreate extends AdnCommand {
  private static final Duration ANNOUNCE_TIMEOUT = Duration.ofSeconds(3);

  @Mixin private final HomeOption home = new HomeOption();

  @Parameters(paramLabel = "BACKUP", description = "Directory to create. It must not exist.")
  private Path directory = Path.of("");

  @Option(
      names = "--move-to",
      paramLabel = "TICKET",
      description =
          "Move the validator to the home that printed this ticket ('adn backup ticket'). The "
              + "node must be stopped. This home is retired and signs no more.")
  private Optional<String> moveTo = Optional.empty();

  @Option(
      names = "--verify",
      description =
          "Also read and check the blocks and accounts that the newest backup already has. Files that are damaged there are copied again.")
  private boolean verifies;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException {
    HomeLayout existing = home.requireHome();
    AdminAccess.authorizeCaller(existing, shell(), Scope.OPERATE);
    if (moveTo.isPresent()) {
      AdminAccess.authorizeCaller(
          existing, shell(), Scope.GOVERN); // it hands the validator to another home
    }
    HomeVolumes.requireWithArchive(existing);
    SigningHold.of(existing).requireRestoreFinished();
    requireNewDirectory();
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    var origin =
        new BackupManifest.Origin(
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
            HomeFiles.readCurrentNetwork(config),
            SignStates.findValidator(existing),
            config.hasSeparateSigner(),
            moveTo.map(MoveTicket::parse).map(MoveTicket::text));
    Backup backup =
        new Backup(new FileDisk(), existing, origin, BackupCommand.createHomeCheck(context()));
    if (moveTo.isEmpty()) {
      askNodeToJournalBackup(existing);
      writeAndReport(backup, "");
      return ExitCode.DONE;
    }
    try (HomeLock lock = HomeFiles.lock(existing)) {
      backup.requireMovable();
      confirmation.warnAndConfirm(shell(), existing + " will be retired, and will sign no more.");
      writeAndReport(
          backup, existing + " is retired. Restore the backup in the new home within 24 hours.");
    }
    return ExitCode.DONE;
  }

  /** Lets a running node journal the caller. A stuck node must not prevent its own backup. */
  private void askNodeToJournalBackup(HomeLayout existing) {
    try {
      if (AdminFile.readIfRunning(existing).isPresent()) {
        AdminAccess.adminClient(existing.root(), shell())
            .postEmpty("/v1/admin/backups", ANNOUNCE_TIMEOUT);
      }
    } catch (OperatorError | IOException unconfirmed) {
      printNote("note: the node has not confirmed that its journal names this backup.");
    }
  }

  private void requireNewDirectory() throws IOException {
    if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(directory.toString());
    }
    if (!Files.isDirectory(parentDirectory()) || !Files.isWritable(parentDirectory())) {
      throw OperatorError.usage(
          parentDirectory()
              + " is not a directory that this user can write. Create it, or choose another.");
    }
  }

  private Path parentDirectory() {
    return Objects.requireNonNull(directory.toAbsolutePath().getParent());
  }

  private void writeAndReport(Backup backup, String next) throws IOException {
    progress().showActivity("Copying and checking");

    try (ScratchFolder scratch = ScratchFolder.createOnDiskOf(parentDirectory())) {
      Backup.Made made = backup.writeTo(directory, scratch.path(), verifies);
      progress().erase();
      made.suspects().stream()
          .findFirst()
          .ifPresent(
              suspect ->
                  printNote(
                      lenientFormat(
                          "note: %s differs from the home's file, and was not reused. Run 'adn backup verify %s'.",
                          suspect, ShellWord.quote(made.earlier().orElseThrow()))));
      BackupReport report = BackupReport.of(directory, made, next);
      print(report.toTable("created " + directory), report);
    }
  }
}
