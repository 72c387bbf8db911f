package org.alphadelta.operator.proposal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.GenesisAccounts;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;

/**
 * An upgrade proposal that has not been submitted.
 *
 * @param folder has the directory {@code state}, if the genesis stores its accounts separately
 */
public record UpgradeDraft(ProposalTerms terms, GenesisPair target, Optional<Path> folder) {
  public static final String TERMS = "upgrade.terms";

  /**
   * Reads the directory that {@link #write} has created, or a file of terms. Fails with exit code 4
   * if a parameter file is missing, and 3 if they do not yield the terms.
   *
   * @param parameters the directory of the genesis, if it is not that of the terms
   */
  public static UpgradeDraft read(Path path, Optional<Path> parameters) throws IOException {
    ProposalTerms terms = readTerms(path);
    Path folder = parameters.orElse(folderOf(path));
    return new UpgradeDraft(
        terms,
        ProposedFiles.ofDirectory(folder).rebuildGenesis(TermsJson.of(terms)),
        Optional.of(folder));
  }

  public static ProposalTerms readTerms(Path path) throws IOException {
    return InputFile.read(
        Files.isDirectory(path) ? path.resolve(TERMS) : path, ProposalTerms.CODEC);
  }

  public static Path folderOf(Path path) {
    return Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling("");
  }

  /** Writes the terms, the genesis, its accounts and its pin file. */
  public void write(Path out, ProgressDisplay progress) throws IOException {
    copyAccounts(out.resolve(AccountsFile.STATE), progress);
    GenesisFolder.create(out, target);
    HomeFiles.createFile(out.resolve(TERMS), terms.canonical().toArray(), false);
  }

  /** Copies the separately stored accounts. Fails with exit code 2 if neither place has them. */
  public void copyAccounts(Path state, ProgressDisplay progress) {
    if (folder.isEmpty()) {
      return;
    }
    Path from = folder.get().resolve(AccountsFile.STATE);
    StateFiles copy = new StateFiles(new FileDisk(), state);
    for (AccountsRoot missing :
        GenesisAccounts.of(target, new StateFiles(new FileDisk(), from), progress)
            .verifyAndCopy(Optional.of(copy))) {
      if (!copy.hasValidatedAccounts(missing)) {
        throw OperatorError.usage(
            from + " does not contain " + missing + ". Copy the state directory of the genesis.");
      }
    }
  }
}
