package org.alphadelta.journal.inspect.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalScan;
import org.alphadelta.journal.inspect.read.StoredJournalAnchor;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.AttestationFile;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.OtherPrograms;
import org.alphadelta.storage.signing.SigningCheck;

/**
 * Checks that the files of a home are intact and consistent with each other. It changes no file. A
 * start, a backup and {@code adn journal verify} all use it.
 */
public final class FileCheck {
  private final Disk disk = new ReadOnlyDisk();
  private final HomeLayout home;
  private final HomeView view;
  private final Consumer<StoreDamage> found;
  private final List<LevelFiles.Torn> torn = new ArrayList<>();
  private final GenesisFiles genesis;

  /**
   * Creates a check of a home.
   *
   * @param found receives damage to data that exists only on this node and cannot be restored
   */
  public FileCheck(HomeLayout home, Consumer<StoreDamage> found) {
    this.home = home;
    this.view = new HomeView(home);
    this.found = found;
    this.genesis = GenesisFiles.read(disk, home);
  }

  /** Checks a stopped node's files other than its journal, with every byte of its block stores. */
  public static List<Finding> checkStoppedHome(HomeLayout home) {
    return checkStoppedHome(home, file -> false);
  }

  /** Leaves out the content of the segments and page files that the caller vouches for. */
  public static List<Finding> checkStoppedHome(HomeLayout home, Predicate<Path> isVouchedFor) {
    List<Finding> findings = new ArrayList<>();
    FileCheck files = new FileCheck(home, damage -> findings.add(Finding.of(damage)));
    files.view.databases().stream()
        .filter(OtherPrograms::haveOpen)
        .map(Finding::ofOpenDatabase)
        .forEach(findings::add);
    files.checkStoresAndSigningFiles(store -> store.audit(isVouchedFor));
    files.torn.forEach(torn -> findings.add(Finding.of(torn)));
    files.checkGenesisAndParameterFiles();
    return findings;
  }

  /** Checks only the files that can be read safely while the node is running. */
  public static List<Finding> checkRunningHome(HomeLayout home) {
    List<Finding> findings = new ArrayList<>();
    FileCheck files = new FileCheck(home, damage -> findings.add(Finding.of(damage)));
    SigningCheck.runWithoutConsensusLogs(home, files.genesis, files.found);
    files.view.databases().stream()
        .forEach(store -> LevelFiles.checkTables(store).damages().forEach(files::reportDamage));
    AnyStore.listIn(home)
        .forEach(
            store -> store.auditFilesOutsideLevelDb(file -> false).forEach(files::reportDamage));
    files.checkGenesisAndParameterFiles();
    return findings;
  }

  /** Checks the files that a node restores or fetches again by itself. */
  private void checkGenesisAndParameterFiles() {
    genesis.faults().forEach(fault -> found.accept(new StoreDamage(fault.file(), 0, fault.what())));
    ParameterStore.findDamage(disk, home).forEach(found);
    for (GenesisSummary pair : genesis.pairs()) {
      new AttestationFile(disk, home, pair.pair())
          .findDamage(Ed25519.verifier())
          .ifPresent(
              what -> found.accept(new StoreDamage(home.attestations(pair.pair()), 0, what)));
    }
  }

  /**
   * Returns the incomplete writes that this check has found. A crash can leave one at the end of an
   * append-only file, such as a LevelDB log.
   */
  public List<LevelFiles.Torn> tornWrites() {
    return torn;
  }

  /**
   * Returns the result of checking the home's genesis files. Damage to these files is reported here
   * and not with the other damage, because the caller can restore them.
   */
  public GenesisFiles checkedGenesisFiles() {
    return genesis;
  }

  /**
   * Checks every record of the journal. Also compares the journal with the record hashes saved in
   * {@code signing/journal.anchor}, to detect a shortened or rewritten journal.
   *
   * @return the event types in the journal
   */
  public List<String> checkJournal() {
    JournalScan scan = new JournalScan(readJournalAnchor());
    return reportDamageAndListEventTypes(scan, LevelFiles.checkAll(home.journal(), scan));
  }

  /** Like {@link #checkJournal}, but checks the audit only from its anchored record on. */
  public List<String> checkJournalForStart() {
    JournalScan scan = new JournalScan(readJournalAnchor());
    return reportDamageAndListEventTypes(scan, scan.scanSkippingOldAudit(home.journal()));
  }

  private List<String> reportDamageAndListEventTypes(JournalScan scan, LevelFiles.Report files) {
    files.damages().forEach(this::reportDamage);
    if (files.damages().isEmpty()) {
      scan.collectDamages(home.journal()).forEach(this::reportDamage);
    }
    torn.addAll(files.torn());
    return scan.seenEventTypes();
  }

  /**
   * Checks every chain's block store and consensus log, the signing states, the attestations and
   * the certificates.
   */
  public void checkStoresAndSigningFiles(Function<AnyStore, LevelFiles.Report> look) {
    for (AnyStore store : AnyStore.listIn(home)) {
      LevelFiles.Report files = look.apply(store);
      files.damages().forEach(this::reportDamage);
      torn.addAll(files.torn());
    }
    torn.addAll(SigningCheck.run(home, genesis, found));
  }

  private void reportDamage(LevelFiles.Damage damage) {
    found.accept(new StoreDamage(damage.file(), damage.offset(), damage.what()));
  }

  /**
   * Returns the journal anchor (the newest record hash of each stream). A missing anchor file is
   * damage, unless no node has ever run in this home.
   */
  private JournalAnchor readJournalAnchor() {
    try {
      Optional<JournalAnchor> anchor = StoredJournalAnchor.read(home);
      if (anchor.isEmpty() && !hasNeverRun()) {
        found.accept(
            new StoreDamage(
                home.journalAnchor(),
                0,
                "the file is missing, although a node has run in this home; if you trust the "
                    + "journal, run 'adn journal anchor --accept'"));
      }
      return anchor.orElse(JournalAnchor.EMPTY);
    } catch (StoreDamage damage) {
      found.accept(damage);
    } catch (DiskFailure failure) {
      found.accept(StoreDamage.of(failure));
    }
    return JournalAnchor.EMPTY;
  }

  private boolean hasNeverRun() {
    return disk.list(home.journal()).isEmpty()
        && home.pairNames(disk).stream()
            .noneMatch(
                name -> new FileTree(disk, home.chains().resolve(name)).existsAndIsNotEmptyMount());
  }
}
