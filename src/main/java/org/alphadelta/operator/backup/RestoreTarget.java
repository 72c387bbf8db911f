package org.alphadelta.operator.backup;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.HomeOwner;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.home.HomePins;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.signing.SigningHold;

/**
 * The directory into which a backup is to be restored. It may be missing, hold only keys and a
 * configuration, or be a whole home.
 *
 * @param network the network in its configuration, if it has one
 */
public record RestoreTarget(HomeLayout home, Optional<NetworkId> network) {
  private static final Set<String> BEFORE_DATA =
      Set.of(
          "keys",
          "signer",
          ValidatorKeyFiles.SPARE_DIRECTORY,
          "config",
          "signing",
          "run",
          "lock",
          "restoring.new");

  /**
   * Fails with exit code 2 if a path holds something other than a home or the start of one, and
   * with 11 for a home of another version.
   */
  public static void requireHomeOrNew(HomeLayout home) {
    HomeVolumes.requireWithArchive(home);
    Disk disk = new FileDisk();
    if (FileStatus.isRegularFile(home.root())) {
      throw OperatorError.usage(home.root() + " is a file. Choose a new or empty directory.");
    }
    HomeOwner.requireMayWrite(home.root()); // before the operator is asked to confirm
    new FormatFile(home).requireReadable();
    boolean known =
        FileStatus.exists(home.config())
            || FileStatus.exists(home.journalAnchor())
            || SigningHold.of(home).restoringMarker().isSet();
    for (String name : disk.list(home.root())) {
      Path entry = home.root().resolve(name);
      boolean foreign = !BEFORE_DATA.contains(name) && !name.startsWith(".");
      if (!known
          && foreign
          && FileStatus.isDirectory(entry)
          && new FileTree(disk, entry).containsAnyFile()) {
        throw OperatorError.usage(
            home.root() + " holds " + name + ", and is no node's home. Choose an empty directory.");
      }
    }
  }

  /**
   * Fails with exit code 3 unless the backup is of this home's validator, network and chains.
   *
   * @param saved the backup's signing states, and the files that identify its chains, unpacked
   */
  void requireMatchingBackup(BackupManifest manifest, HomeLayout saved) {
    BackupManifest.Origin origin = manifest.origin();
    new CertificateStore(new ReadOnlyDisk(), home).readAll(); // they stay, so they must be intact
    Optional<ValidatorId> key = SignStates.findValidator(home);
    if (key.isPresent() && !key.equals(origin.validator())) {
      throw mismatchError(
          lenientFormat(
              "belongs to the validator %s, but the backup to %s",
              key.get().brief(),
              origin.validator().map(one -> "the validator " + one.brief()).orElse("an observer")));
    }
    Optional<GenesisPairId> chains = GenesisFiles.read(new ReadOnlyDisk(), saved).current();
    if (chains.isEmpty() && network.filter(own -> own != origin.network()).isPresent()) {
      throw mismatchError(
          "is configured for " + network.get() + ", but the backup for " + origin.network());
    }
    if (HomeCheck.readPins(home).filter(own -> !fitsBackup(own, saved, chains)).isPresent()) {
      throw mismatchError("pins the governors of another network than the backup");
    }
    if (!FileStatus.exists(home.pins())
        && HomeCheck.readPins(saved).filter(pins -> !fitsBackup(pins, saved, chains)).isPresent()) {
      throw OperatorError.no(
          "The backup's pin file is not for the backup's chains, so its node could not start. Put the network's pin file at "
              + home.pins()
              + ", and repeat the command.");
    }
    requireBackupCoversLocalChains(manifest, saved);
  }

  /** The home keeps its own pin file, and must be able to start with it. */
  private static boolean fitsBackup(Pins own, HomeLayout saved, Optional<GenesisPairId> chains) {
    return chains.isPresent()
        ? new HomePins(saved, own).findFor(chains.get()).isPresent()
        : HomeCheck.readPins(saved).stream().noneMatch(other -> areConflicting(own, other));
  }

  /** A pin file of another generation may belong to the same network. */
  private static boolean areConflicting(Pins one, Pins other) {
    return one.network() != other.network()
        || (one.generation() == other.generation() && !one.equals(other));
  }

  private void requireBackupCoversLocalChains(BackupManifest manifest, HomeLayout saved) {
    Set<Hash> known = new HashSet<>();
    manifest.chains().forEach(chain -> known.add(chain.genesis()));
    SignStates.readAll(saved).values().forEach(state -> known.add(state.chain().genesis()));
    List<ChainId> own = new ArrayList<>();
    SignStates.readAll(home).values().forEach(state -> own.add(state.chain()));
    GenesisFiles.read(new ReadOnlyDisk(), home)
        .pairs()
        .forEach(pair -> own.add(pair.pair().chain(ChainKind.ALPHA)));
    for (ChainId chain : own) {
      if (!known.contains(chain.genesis())) {
        throw mismatchError(
            "has run " + chain + ", but the backup is older than that or of another network");
      }
    }
  }

  private OperatorError mismatchError(String what) {
    return OperatorError.no(
        home.root() + " " + what + ". Choose another backup, or restore into a new directory.");
  }
}
