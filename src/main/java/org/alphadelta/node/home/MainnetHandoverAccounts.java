package org.alphadelta.node.home;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Takes the accounts that mainnet inherits out of the source chains, before those leave the home.
 * If the source stores lack the accounts, the node later gets them from its peers.
 *
 * <p>A node that comes late gets state files instead of block stores. Its peers may have pruned the
 * first mainnet blocks, and only a chain without a store can begin from a snapshot.
 */
record MainnetHandoverAccounts(Disk disk, HomeLayout home, SignatureVerifier verifier) {
  /**
   * Can be repeated after a crash.
   *
   * @param nowMillis the time, in milliseconds since 1970
   * @throws OperatorError if the disk has too little space
   */
  void copyFromSource(GenesisPair target, GenesisPair source, Retention retention, long nowMillis) {
    InheritedStores stores = new InheritedStores(disk, home);

    try (LevelBlockStore alpha = LevelBlockStore.open(home.blocks(source.id(), ChainKind.ALPHA));
        LevelBlockStore delta = LevelBlockStore.open(home.blocks(source.id(), ChainKind.DELTA))) {
      SourceAccounts.Stores own =
          new SourceAccounts.Stores(source.alpha(), alpha, Optional.of(delta));
      long ageMillis =
          alpha.splitProof().map(split -> nowMillis - split.header().timeMillis()).orElse(0L);
      boolean late = retention.mayPeersHavePruned(ageMillis, target.alpha());
      for (ChainKind kind : ChainKind.values()) {
        Optional<SourceAccounts> found = SourceAccounts.readAndVerify(target, kind, own, verifier);
        if (late) {
          found.ifPresent(accounts -> writeStateFiles(target, accounts, stores));
        } else {
          found.ifPresent(accounts -> stores.createFromSource(target, accounts));
        }
      }
    } catch (DiskFailure failure) {
      if (failure.operation().equals(InheritedStores.FINDING_ROOM)) {
        throw new OperatorError(
            ExitCode.NO_ROOM,
            "the inherited accounts do not fit, because "
                + failure.reason()
                + ". Free some space.");
      }
      throw failure;
    }
  }

  private void writeStateFiles(
      GenesisPair target, SourceAccounts accounts, InheritedStores stores) {
    InheritanceFiles files = new InheritanceFiles(disk, home);
    files.trees().markInherited(accounts.proof().root());
    StateFiles.runWithCleanupBlocked(
        () -> files.trees().write(accounts.tree(), () -> stores.requireRoom(home.state())));
    files.saveProof(target.id().chain(accounts.proof().kind()), accounts.proof());
  }
}
