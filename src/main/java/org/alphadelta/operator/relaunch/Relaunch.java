package org.alphadelta.operator.relaunch;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.Founders;
import org.alphadelta.operator.founding.FoundingFile;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Founds a new network on the accounts of one that has lost its quorum for good
 * (docs/design.md#relaunch).
 *
 * @param oldHome any node's home on the old network. It is not trusted, and not changed.
 * @param oldPins the old network's pin file, at which all trust begins
 * @param reports the stop reports, by the files from which they were read
 */
public record Relaunch(Path oldHome, Path oldPins, Map<Path, StopReport> reports) {
  /**
   * The new genesis, and the facts about the old network that its founders must see.
   *
   * @param chains Alpha, and then Delta
   * @param names those of the old validators
   * @param hasSplit whether an upgrade has activated on the old Alpha
   * @param endsAtSplit whether the blocks after that upgrade's split are left out
   */
  public record Result(
      GenesisPair genesis,
      List<OldChain> chains,
      ValidatorNames names,
      boolean hasSplit,
      boolean endsAtSplit) {
    public List<DeadChain.End> ends() {
      return chains.stream().map(OldChain::end).toList();
    }
  }

  /**
   * The verified end of an old chain.
   *
   * @param behind a warning that the old home may lack blocks
   * @param unproven a later height that a report claims without proof
   */
  public record OldChain(
      ChainId id, DeadChain.End end, Optional<String> behind, Optional<Long> unproven) {}

  /**
   * Verifies the old chains, and writes the new genesis with its accounts into {@code out}. Fails
   * with exit code 3 if the old home is forged or a later block is certified, and with 4 if it is
   * behind.
   *
   * @param confirm sees the final parameters before anything is written, and throws to cancel
   */
  public Result verifyChainsAndWriteGenesis(
      Founders founders, Path out, OperatorShell shell, Consumer<FoundingFile> confirm)
      throws IOException, ConfigException {
    FoundingFile founding = founders.file();
    Function<DisplayName, PublicKey> keys = founders::keyOf;
    try (Closer closer = Closer.create()) {

      HomeLayout layout = HomeFiles.requireHome(oldHome);
      ScratchFolder scratch = ScratchFolder.createOnDiskOf(out);
      closer.register(scratch::close);
      ForeignHome copy = new ForeignHome(layout, oldPins, reports, scratch.path(), closer);
      DeadNetwork old = DeadNetwork.open(copy, reports, founding);
      old.requireChosenBlocksAreLast(founding.relaunch().orElseThrow(), shell);
      old.requireNoReusedKeys(founding.buildGenesis(keys, Map.of()).committee());
      FoundingFile filled = founding.withDefaultsFrom(old.parametersInForce());
      var unused =
          filled.buildGenesis(keys, Map.of()); // finds a mistake before anything is written
      confirm.accept(filled);
      // A forged page shows only when it is read, and must leave nothing in the directory.
      Path state = scratch.path().resolve(AccountsFile.STATE);
      StateFiles files = new StateFiles(new FileDisk(), state);
      Map<ChainKind, AccountsRoot> accounts = new EnumMap<>(ChainKind.class);
      old.chains().forEach(chain -> accounts.put(chain.head().kind(), chain.writeAccounts(files)));
      SyncedFiles.createDirectories(out);
      SyncedFiles.syncParentDirectory(Files.move(state, out.resolve(AccountsFile.STATE)));
      GenesisPair genesis = filled.buildGenesis(keys, accounts);
      GenesisFolder.create(out, genesis);
      return old.summarize(genesis);
    } catch (StoreDamage damage) {
      throw ForeignHome.forgedHomeError(damage.what());
    } catch (IllegalArgumentException malformed) {
      throw ForeignHome.forgedHomeError(String.valueOf(malformed.getMessage()));
    }
  }
}
