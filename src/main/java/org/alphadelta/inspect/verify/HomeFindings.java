package org.alphadelta.inspect.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.chain.RecordAudit;
import org.alphadelta.store.chain.StoreFiles;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.genesis.AttestationFile;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import org.alphadelta.store.genesis.ParameterStore;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.leveldb.OtherPrograms;
import org.alphadelta.store.signing.SigningCheck;

/** Checks the files of a home other than its journal. */
public final class HomeFindings {
  private final HomeLayout home;
  private final List<Finding> findings = new ArrayList<>();

  private HomeFindings(HomeLayout home) {
    this.home = home;
  }

  /** Checks the files of a stopped node, including every byte of its block stores. */
  public static List<Finding> ofStopped(HomeLayout home) {
    HomeFindings found = new HomeFindings(home);
    FileCheck files = new FileCheck(home, found::damaged);
    files.chains(found::checkBlocks, SharedBlocks.NONE);
    files.torn().forEach(torn -> found.findings.add(Finding.of(torn)));
    found.restorable(files.genesis());
    return found.findings;
  }

  /** Checks only the files that can be read safely while the node is running. */
  public static List<Finding> ofRunning(HomeLayout home) {
    HomeFindings found = new HomeFindings(home);
    GenesisFiles genesis = GenesisFiles.read(new ReadOnlyDisk(), home);
    SigningCheck.runBesideNode(home, genesis, found::damaged);
    for (String pair : home.pairNamesWithBlocks(new ReadOnlyDisk())) {
      for (ChainKind kind : ChainKind.values()) {
        for (Path database : new StoreFiles(home.blocks(pair, kind)).databases()) {
          LevelFiles.checkTables(database).damages().forEach(found::damaged);
        }
      }
    }
    found.restorable(genesis);
    return found.findings;
  }

  private LevelFiles.Report checkBlocks(Path store) {
    if (OtherPrograms.haveOpen(store)) {
      findings.add(Finding.ofOpenDatabase(store));
    }
    return RecordAudit.check(store);
  }

  private void restorable(GenesisFiles genesis) {
    genesis.faults().forEach(fault -> damaged(new StoreDamage(fault.file(), 0, fault.what())));
    ParameterStore.damages(new ReadOnlyDisk(), home).forEach(this::damaged);
    for (GenesisSummary pair : genesis.pairs()) {
      new AttestationFile(new ReadOnlyDisk(), home, pair.pair())
          .damage(Ed25519.verifier())
          .ifPresent(what -> damaged(new StoreDamage(home.attestations(pair.pair()), 0, what)));
    }
  }

  private void damaged(StoreDamage damage) {
    findings.add(Finding.of(Finding.Kind.DAMAGED, damage.file(), damage.offset(), damage.what()));
  }

  private void damaged(LevelFiles.Damage damage) {
    findings.add(Finding.of(Finding.Kind.DAMAGED, damage.file(), damage.offset(), damage.what()));
  }
}
