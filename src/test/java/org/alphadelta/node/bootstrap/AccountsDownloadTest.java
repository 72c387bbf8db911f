package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountsDownloadTest {
  private static final int RECEIPTS = 2_000;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartHasRoomForTheLargestReceiptsAndAProposalHasNone(boolean isProposal) {
    Hash any = Sha256.plain(Bytes.EMPTY);
    ChainId old = new ChainId(NetworkId.TESTNET, Integer.MAX_VALUE, ChainKind.DELTA, any);
    Bytes receipt = new Receipt(any, old, Long.MAX_VALUE, Long.MAX_VALUE, any).canonical();
    Map<Bytes, Bytes> entries = new HashMap<>();
    entries.put(Actors.v(1).bytes(), new Account(Long.MAX_VALUE, Long.MAX_VALUE).canonical());
    for (int i = 0; i < RECEIPTS; i++) {
      entries.put(Receipt.treeKey(Actors.v(1), Receipt.nonceOf("key " + i)), receipt);
    }
    Map<StatePart, StateChunk> chunks = new HashMap<>();
    StateOutline outline =
        StatePartitioner.divide(StateTree.EMPTY.with(entries).leaves(), chunks::put);
    long bytes = chunks.values().stream().mapToLong(chunk -> chunk.canonical().length()).sum();
    var restart = new AccountsRoot.Restart(old, new BlockId(1, any), RECEIPTS);
    var wanted =
        new AccountsDownload.Wanted(
            new AccountsRoot(outline.root(), 1, Optional.of(restart)), isProposal);
    AccountsDownload download =
        new AccountsDownload(
            new StateFiles(new FileDisk(), directory), wanted, ProposalBudget.STANDARD, Set.of());

    assertThat(download.tryAdmitOutline(outline)).isEqualTo(!isProposal);
    chunks.forEach(
        (part, chunk) ->
            assertThat(download.tryAdmitChunk(part, chunk, bytes)).isEqualTo(!isProposal));
  }
}
