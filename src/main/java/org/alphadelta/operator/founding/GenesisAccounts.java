package org.alphadelta.operator.founding;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.protocol.genesis.AccountsCheck;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;

/**
 * Verifies and copies the files that hold a chain's initial accounts. A genesis may contain just
 * the Merkle root of its accounts. The accounts are then in separate files, either in a node's home
 * directory or in a {@code state} directory next to the genesis file.
 */
public record GenesisAccounts(
    List<GenesisParameters> chains, StateFiles files, ProgressDisplay progress) {
  public static GenesisAccounts of(GenesisPair pair, StateFiles files, ProgressDisplay progress) {
    return new GenesisAccounts(
        List.of(pair.alpha().parameters(), pair.delta().parameters()), files, progress);
  }

  /** Returns the account files in the directory {@code state} next to a genesis file. */
  public static StateFiles stateFilesBeside(Path genesis) {
    return new StateFiles(
        new FileDisk(), genesis.toAbsolutePath().resolveSibling(AccountsFile.STATE));
  }

  /**
   * Returns the Merkle roots of the separately stored genesis accounts, without duplicates. Alpha
   * and Delta may have the same root.
   */
  private List<AccountsRoot> storedRoots() {
    return chains.stream().flatMap(parameters -> parameters.stored().stream()).distinct().toList();
  }

  /**
   * Verifies the account files against the Merkle roots in the genesis, and copies the files to
   * {@code copy} if it is given. Fails with exit code 3 if they do not match.
   *
   * @return the roots for which no account files were found
   */
  public List<AccountsRoot> verifyAndCopy(Optional<StateFiles> copy) {
    List<AccountsRoot> missing =
        storedRoots().stream()
            .filter(one -> files.readEncodedOutline(one.root()).isEmpty())
            .toList();
    storedRoots().stream()
        .filter(one -> !missing.contains(one))
        .forEach(one -> verifyAndCopy(one, copy));
    return missing;
  }

  private void verifyAndCopy(AccountsRoot accounts, Optional<StateFiles> copy) {
    StateOutline outline =
        files
            .readOutline(accounts.root())
            .orElseThrow(() -> damageError("the chunk list of " + accounts));
    AccountsCheck check = new AccountsCheck(accounts);
    copy.ifPresent(to -> to.markPermanent(accounts.root()));
    // Write the outline (the list of chunks) first, because a running node deletes chunks that no
    // outline lists.
    copy.ifPresent(to -> to.write(outline));
    try {
      long done = 0;
      for (StatePart part : outline.parts()) {
        StateChunk chunk = readVerifiedChunk(part);
        throwIfRejected(check.checkAndCount(chunk));
        if (part.entries() > 0) {
          copy.ifPresent(to -> to.write(part, chunk));
        }
        done += part.entries();
        progress.showCount(done, "of " + outline.countEntries() + " accounts checked");
      }
    } finally {
      progress.erase();
    }
    throwIfRejected(check.checkFinalCount());
    copy.ifPresent(to -> to.markValidated(accounts));
  }

  private StateChunk readVerifiedChunk(StatePart part) {
    Hash hash = part.hash();
    return files
        .readChunk(part)
        .filter(chunk -> part.check(chunk) instanceof StatePart.Content.Right)
        .orElseThrow(() -> damageError("account chunk " + hash));
  }

  private void throwIfRejected(Optional<Rejection> rejection) {
    OperatorError.requireValid(files.directory(), rejection);
  }

  private OperatorError damageError(String part) {
    return OperatorError.no(
        files.directory()
            + ": "
            + part
            + " is missing or damaged. Copy this directory again from its source.");
  }
}
