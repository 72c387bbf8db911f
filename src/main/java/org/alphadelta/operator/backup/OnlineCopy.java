package org.alphadelta.operator.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.ConfigSecrets;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.signing.FileSignState;

/**
 * Copies a home whose node may be running. It only reads files, so it cannot hold up consensus.
 *
 * <p>A node writes a fact after the facts that it refers to, so the copy goes the other way: the
 * journal's anchor, the journal, the signing states, the other small files, Delta's blocks, and
 * Alpha's blocks last. Every reference then finds its target. The few rules that lead the other way
 * can still be broken, so the caller must check the copy and call {@link #syncCopyWithHome} again.
 */
record OnlineCopy(HomeLayout from, HomeLayout to, BackupManifest.Origin origin, FileReuse reuse) {
  /** Large folders whose files rarely change. */
  private static final List<String> UNCHANGING = List.of("params", "state", "archive");

  /**
   * Copies the bulk of the data ahead, so that the next {@link #syncCopyWithHome} takes little
   * time.
   */
  void copyBulkData() throws IOException {
    copyBlocks(from, to);
    for (String folder : UNCHANGING) {
      mirrorFiles(folder);
    }
  }

  /** Brings the copy up to date. */
  void syncCopyWithHome() throws IOException {
    copyJournal(from, to);
    mirrorFiles("signing");
    for (String entry : List.of("upgrade-info.json", "chains", "genesis.cache", "config")) {
      mirrorFiles(entry);
    }
    copyBulkData();
    copyJournal(from.archive(), to.archive());
    copyBlocks(from.archive(), to.archive());
    mirrorFiles("format"); // last, because a node raises it before it writes data of a new format
    if (origin.moveTo().isPresent()) {
      mirrorFiles("mempool");
      mirrorFile(from.orders(), to.orders());
    } else {
      raiseWatermarksToBlocks();
    }
  }

  private void copyJournal(HomeLayout source, HomeLayout target) throws IOException {
    mirrorFile(source.journalAnchor(), target.journalAnchor());
    copyDatabase(source.journal(), target.journal());
  }

  void copyBlocks(HomeLayout source, HomeLayout target) throws IOException {
    for (String pair : target.pairNames(new FileDisk())) {
      if (!FileStatus.exists(source.chains().resolve(pair))) {
        new FileTree(new FileDisk(), target.chains().resolve(pair)).delete(); // archived meanwhile
      }
    }
    for (String pair : source.pairNamesWithBlocks(new FileDisk())) {
      for (ChainKind kind : List.of(ChainKind.DELTA, ChainKind.ALPHA)) {
        StoreFiles store = new StoreFiles(source.blocks(pair, kind));
        if (store.isUnfinished()) {
          // Without its marker, the copy would pass for a complete store.
          new FileTree(new FileDisk(), target.blocks(pair, kind)).delete();
        } else {
          new AnyStore(store)
              .copyTo(target.blocks(pair, kind), this::copyDatabase, reuse::linkOrCopy);
        }
      }
    }
  }

  /** A database that has lost its file {@code CURRENT} must not pass for one that never existed. */
  private void copyDatabase(Path source, Path target) throws IOException {
    if (LevelCopy.isDatabase(source)) {
      new LevelCopy(source, target).update(reuse::linkOrCopy);
    } else {
      LevelFiles.checkBeforeOpening(source).requireUndamaged();
      new FileTree(new FileDisk(), target).delete();
    }
  }

  /** Makes the plain files at or below a path equal to the home's. */
  private void mirrorFiles(String path) throws IOException {
    Set<String> files = new LinkedHashSet<>(Contents.listFilesBelow(to.root(), path));
    files.addAll(Contents.listFilesBelow(from.root(), path));
    for (String file : files) {
      Path source = from.root().resolve(file);
      Path target = to.root().resolve(file);
      boolean copied =
          Contents.isImmutable(file)
              && FileStatus.exists(source)
              && FileStatus.exists(target)
              && source.toFile().length() == target.toFile().length();
      if (needsNoSpecialCopyStep(file) && !copied && !isUnusedConfigFile(file)) {
        mirrorFile(source, target);
      }
    }
  }

  /** Leaves out what other steps write. */
  private boolean needsNoSpecialCopyStep(String file) {
    return !file.matches("(archive/)?(journal/.*|chains/.*/blocks/.*|signing/journal\\.anchor)")
        && !file.matches("signing/(origin|validator)")
        && !file.equals(Contents.ORDERS);
  }

  /** A file that the node's configuration does not include may hold another program's secrets. */
  private boolean isUnusedConfigFile(String file) {
    Path path = from.root().resolve(file);
    HomeLayout owner = file.startsWith("archive/") ? from.archive() : from;
    return Contents.isConfiguration(file)
        && !path.equals(owner.config())
        && !ConfigLoader.listIncludes(owner).contains(path);
  }

  private void mirrorFile(Path source, Path target) throws IOException {
    if (!FileStatus.exists(source)) {
      Files.deleteIfExists(target);
      return;
    }
    try {
      Files.createDirectories(target.resolveSibling(".").normalize());
      String path = to.root().relativize(target).toString();
      if (Contents.isImmutable(path)) {
        reuse.linkOrCopy(source, target);
      } else if (Contents.isConfiguration(path)) {
        Files.write(target, ConfigSecrets.removeFrom(Files.readAllBytes(source)));
      } else {
        FileCopy.copy(source, target);
      }
    } catch (NoSuchFileException deletedMeanwhile) {
      Files.deleteIfExists(target);
    }
  }

  /**
   * Raises each copied signing state to the newest copied block, which may carry later signatures.
   * A consensus log is useless without the signature that belongs to it, and is dropped.
   */
  private void raiseWatermarksToBlocks() throws IOException {
    Map<Path, SignRecord> states = SignStates.readAll(to);
    for (GenesisSummary pair : GenesisFiles.read(new FileDisk(), to).pairs()) {
      for (SignRecord record : states.values()) {
        ChainKind kind = record.chain().kind();
        if (record.chain().equals(pair.pair().chain(kind))) {
          SignRecord covering =
              record.covering(StoredBlocks.readHeight(to.blocks(pair.pair(), kind)));
          FileSignState.overwrite(new FileDisk(), to, covering);
          if (covering.last().isEmpty()) {
            Files.deleteIfExists(to.consensusLog(pair.pair(), kind));
          }
        }
      }
    }
  }
}
