package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads a tree of about 30 chunks, whose outline may list only 16 parts. */
class StateDownloadTest {
  private static final List<Leaf> LEAVES =
      IntStream.range(0, 100)
          .mapToObj(
              i ->
                  Leaf.of(Sha256.plain(Bytes.utf8("key " + i)).bytes(), Bytes.of(new byte[40_000])))
          .sorted(Comparator.comparing(Leaf::path))
          .toList();

  @TempDir private Path directory;
  private final List<Server> servers = new ArrayList<>();
  private final Set<PeerConnection> peers = new LinkedHashSet<>();
  private StateOutline outline;
  private StatePart section;

  /** A peer that has all files of the tree, and offers its own outline. */
  private final class Server {
    final TestInbox<Peer.Command> inbox = TestInbox.create();
    final PeerConnection connection =
        FakePeer.connection(inbox.getRef(), "peer " + servers.size(), PeerClass.UNTRUSTED);
    final StateOutline offered;
    final List<Hash> asked = new ArrayList<>();

    Server(StateOutline offered) {
      this.offered = offered;
      servers.add(this);
      peers.add(connection);
    }

    void serve(StateDownload download) {
      for (Peer.Command command : inbox.getAllReceived()) {
        StateAnswer answer = new StateAnswer.Outline(offered.canonical());
        if (((Peer.Send) command).frame().message() instanceof StateMessage.ChunkRequest ask) {
          asked.add(ask.part());
          answer =
              new StateAnswer.Chunk(
                  ask.part(),
                  served().readEncodedChunk(ask.part()).orElse(Bytes.EMPTY),
                  Optional.empty());
        }
        assertThat(download.onResponse(connection, answer)).as("a reason to drop it").isEmpty();
      }
    }
  }

  @BeforeEach
  void divide() {
    outline =
        StatePartitioner.divide(
            LEAVES.iterator(),
            served()::write,
            (part, below) -> served().writeEncoded(part, below.canonical()),
            16);
    section = outline.parts().stream().filter(StatePart::isSection).findFirst().orElseThrow();
  }

  private StateFiles served() {
    return new StateFiles(new FileDisk(), directory.resolve("served"));
  }

  private StateFiles fetched() {
    return new StateFiles(new FileDisk(), directory.resolve("fetched"));
  }

  private StateDownload download() {
    return new StateDownload(fetched(), outline.root(), peers, StateDownload.Admission.ALL);
  }

  private boolean completes(StateDownload download, int ticks) {
    for (int i = 0; i < ticks && !download.verifyNextChunksIfDownloaded(); i++) {
      download.tick();
      servers.forEach(server -> server.serve(download));
    }
    return download.verifyNextChunksIfDownloaded();
  }

  private void assertCompletes(StateDownload download) {
    assertThat(completes(download, 500)).isTrue();
    assertThat(fetched().hasCompleteTree(outline.root())).isTrue();
  }

  @Test
  void aTreeWithSectionsArrivesWholeAndSurvivesACleanUp() {
    new Server(outline);
    assertCompletes(download());

    assertThat(fetched().tryDeleteOrphanChunks()).isTrue();
    assertThat(fetched().hasCompleteTree(outline.root())).isTrue();
  }

  @Test
  void aRestartFetchesOnlyWhatIsWrongInAnEarlierSection() {
    Server peer = new Server(outline);
    assertCompletes(download());
    List<StatePart> chunks = fetched().readSection(section).orElseThrow().parts();
    fetched().write(chunks.getFirst(), served().readChunk(chunks.getLast()).orElseThrow());
    peer.asked.clear();

    assertCompletes(download());
    assertThat(peer.asked).containsOnly(chunks.getFirst().hash());
  }

  /**
   * Honest peers serve the named file, so blaming them would let a Byzantine node set the node
   * against them.
   */
  @Test
  void anOutlineThatNamesAnotherSectionIsReplacedAndNobodyIsBlamed() {
    StatePart other =
        outline.parts().reversed().stream().filter(StatePart::isSection).findFirst().orElseThrow();
    List<StatePart> parts = new ArrayList<>(outline.parts());
    parts.set(parts.indexOf(section), Records.with(section, "section", other.section()));
    Server byzantine = new Server(new StateOutline(parts));
    StateDownload download = download();
    assertThat(completes(download, 40)).isFalse();
    assertThat(byzantine.asked).contains(other.storageHash());

    new Server(outline);
    assertCompletes(download);
    assertThat(fetched().readOutline(outline.root())).hasValue(outline);
  }

  /** A count of one section's accounts would make the genesis look invalid. */
  @Test
  void theAccountsOfAGenesisIgnoreAStoredOutlineWithSections() {
    served().write(outline);
    AccountsRoot accounts = new AccountsRoot(outline.root(), LEAVES.size());
    AccountsDownload download =
        new AccountsDownload(
            served(), new AccountsDownload.Wanted(accounts, false), ProposalBudget.STANDARD, peers);
    assertThat(download.download().hasOutline()).isFalse();
  }
}
