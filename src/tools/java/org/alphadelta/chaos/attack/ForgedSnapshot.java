package org.alphadelta.chaos.attack;

import java.util.Optional;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.wire.StateMessage;

/** Offers a snapshot with an empty state, from which a credulous joiner could start at once. */
final class ForgedSnapshot extends Attack {
  /** A joiner prefers the newest snapshot. */
  private static final long HEIGHT = 1L << 40;

  private Optional<GenesisPair> asked = Optional.empty();

  ForgedSnapshot() {
    super(
        Attacks.FORGED_SNAPSHOT,
        "Offers a joiner a snapshot from far ahead in which all accounts are gone, with a certificate that only it has signed.",
        "The joiner starts only from certified state.",
        CatalogEntry.ON_NODES,
        Need.JOINER);
  }

  @Override
  public void receiving(Message message, Context context) {
    if (message.content() instanceof StateMessage.SnapshotRequest(GenesisPairId pair)) {
      asked = Forgeries.findKnownGenesis(context, pair::equals);
    }
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof StateMessage.SnapshotResponse && asked.isPresent()) {
      Signer signer = context.host().signer();
      StateSnapshot alpha = forgeSnapshot(asked.get().alpha(), Optional.empty(), signer);
      BlockId anchor = new BlockId(HEIGHT, alpha.header().hash());
      StateSnapshot delta = forgeSnapshot(asked.get().delta(), Optional.of(anchor), signer);
      message.replace(
          new StateMessage.SnapshotResponse(new PairSnapshot(alpha, delta).canonical()));
    }
  }

  private static StateSnapshot forgeSnapshot(
      Genesis genesis, Optional<BlockId> anchor, Signer signer) {
    ChainId chain = genesis.header().chain();
    ChainState state = ChainState.empty(chain.network(), chain.kind());
    Block block =
        Forgeries.emptyBlockOnGenesis(genesis, HEIGHT, state.root(), signer.publicKey(), anchor);
    CommitCertificate certificate =
        new Forger(chain, signer)
            .forgedCommit(block.header(), genesis.parameters().committee().keys());
    return StateSnapshot.of(
        new CertifiedBlock(block, certificate),
        state,
        Optional.empty(),
        Forger.fakeAncestorTree(HEIGHT));
  }
}
