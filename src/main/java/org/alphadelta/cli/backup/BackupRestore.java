package org.alphadelta.cli.backup;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.ConfigSecrets;
import org.alphadelta.node.config.IpfsKeys;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.backup.Restore;
import org.alphadelta.operator.backup.RestoreTarget;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code adn backup restore}: restores a backup into a new directory or over a stopped home. */
@Command(
    name = "restore",
    description =
        "Restore a backup into a new directory, or over a stopped home. Keys and configuration "
            + "that are there stay, and no signing state is lowered. A validator then signs nothing "
            + "until 'adn signer recover' has run, unless it has a remote signer or has moved here with a ticket.",
    footer = "  adn backup restore node1-monday --home node1")
final class BackupRestore extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Parameters(paramLabel = "BACKUP", description = "The backup's directory.")
  private Path directory = Path.of("");

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException {
    HomeLayout layout = new HomeLayout(home.path());
    HomeFiles.requireAccess(layout.root());
    RestoreTarget.requireHomeOrNew(layout);
    Optional<HomeLock.InUse> running =
        HomeLock.findHolder(layout).or(() -> HomeLock.findHolder(layout.archive()));
    if (running.isPresent()) {
      throw OperatorError.of(ExitCode.SAFETY_STOP, running.get());
    }
    if (layout.root().startsWith(directory.toAbsolutePath().normalize())) {
      throw OperatorError.usage(
          layout.root() + " is part of the backup. Choose another directory.");
    }
    progress().showActivity("Checking");
    StoredBackup backup = StoredBackup.openAndVerify(directory);
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      backup.requireValidCommitSignatures(scratch.path());
    }
    progress().erase();
    // Taking the lock creates files, so a first plan finds the reasons to refuse.
    if (!planRestore(backup, layout).pathsToQuarantine().isEmpty()) {
      confirmation.warnAndConfirm(
          shell(),
          "The chains and the journal that are there will move to " + layout.quarantine() + ".");
    }
    SyncedFiles.createPrivateDirectory(layout.root());
    try (HomeLock lock = HomeLock.acquire(layout)) {
      restore(backup, layout);
    }
    return ExitCode.DONE;
  }

  private void restore(StoredBackup backup, HomeLayout layout) throws IOException, ConfigException {
    progress().showActivity("Restoring");
    Restore restore = planRestore(backup, layout);
    boolean configured = FileStatus.exists(layout.config());
    boolean pinned = FileStatus.exists(layout.pins());
    restore.run(this::printNote);
    progress().erase();
    if (configured) {
      printNote("note: " + layout.config() + " was already there, and is unchanged.");
    }
    for (Path file : ConfigLoader.listIncludes(layout)) {
      if (!FileStatus.exists(file)) {
        printNote(
            "note: the configuration includes "
                + file
                + ", which the backup does not hold. Copy it there before you start.");
      }
    }
    ConfigSecrets.findRemoved(layout)
        .forEach(
            (file, gateways) ->
                printNote(
                    lenientFormat(
                        "note: a backup holds no credentials. In %s, add the user, password, path or query of %s to %s again. Until then, the node runs, but may get parameter files only from its peers.",
                        file, String.join(" and ", gateways), IpfsKeys.GATEWAYS.key())));
    if (!pinned && FileStatus.exists(layout.pins())) {
      printNote(
          "note: the home now trusts the backup's pin file. If somebody else could have written the backup, replace the files in config/ before you start.");
    }
    restore
        .whyNotAMove()
        .ifPresent(
            why ->
                printNote(
                    "note: this backup was made for a move, but "
                        + why
                        + ". Make sure that no other home runs this validator."));
    BackupReport report =
        BackupReport.of(directory, backup.manifest(), describeNextStep(restore, layout));
    print(report.toTable("restored " + layout.root()), report);
  }

  private Restore planRestore(StoredBackup backup, HomeLayout layout)
      throws IOException, ConfigException {
    var to =
        new RestoreTarget(
            layout,
            layout.exists()
                ? Optional.of(HomeFiles.loadConfig(layout, context()).network())
                : Optional.empty());
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      return Restore.plan(new FileDisk(), backup, to, scratch.path(), Instant.now());
    }
  }

  private static String describeNextStep(Restore restore, HomeLayout layout) {
    String first =
        FileStatus.exists(layout.nodeKey()) ? "Next, " : "Next, copy keys/ into the home and ";
    return switch (restore.outcome()) {
      case MOVED -> "The validator has moved here. " + first + "run 'adn start'.";
      case READY -> first + "run 'adn start'.";
      case HELD ->
          lenientFormat(
              "The validator signs nothing yet. %srun 'adn signer recover --home %s --node"
                  + " URL'.",
              first, ShellWord.quote(layout.root()));
    };
  }
}
