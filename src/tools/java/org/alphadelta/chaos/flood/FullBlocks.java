package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A Byzantine validator's copy of the Alpha chain, on which the validator builds valid blocks of
 * maximum size. The transfers in these blocks were never gossiped, so the other validators must
 * verify every signature. Thread-safe.
 */
final class FullBlocks {
  /**
   * A verifier that accepts every signature. The attacker needs no checks, because it gets its
   * blocks from honest nodes and signs its transfers itself.
   */
  private static final SignatureVerifier TRUSTING = (key, message, signature) -> true;

  /**
   * The maximum number of transactions in a block. This many transfers stay below the block's size
   * limit.
   */
  static final int TRANSFERS = BlockLimits.MAX_TRANSACTIONS;

  private final Signer author;

  private final SimStore store = new SimStore();
  private final AlphaView alpha;
  private ChainHead head;
  private List<SignedTransaction> transfers;
  private Optional<PeerMessage> proposal = Optional.empty();
  private volatile List<PeerMessage> requests = List.of();

  FullBlocks(Genesis genesis, Signer author) {
    ChainOrigin origin = GenesisGenerator.origin(genesis);
    this.author = author;

    this.head = ChainHead.genesis(origin);
    this.alpha = new StoredAlphaView(origin, store);
    store.initialize(origin);
    this.transfers = signTransfers();
  }

  synchronized long nextHeight() {
    return head.nextHeight();
  }

  /**
   * Applies the block to the attacker's copy of the chain if the block has the next height. Other
   * blocks are ignored.
   */
  synchronized void applyIfNext(BlockBatch batch) {
    if (batch.first().height() != head.nextHeight()
        || !(Ledger.apply(head, batch, alpha, TRUSTING) instanceof LedgerStep.Applied applied)) {
      return;
    }
    head = applied.storeIn(store);
    proposal = Optional.empty();
    if (areTransfersStale()) {
      transfers = signTransfers(); // sign ahead for the member's next proposal
    }
  }

  /**
   * Returns a proposal with a block of maximum size for the next height, or empty if the attacker
   * is not the proposer of round 0.
   */
  synchronized Optional<PeerMessage> tryBuildProposal() {
    PublicKey proposer = Proposers.ROTATING.proposer(head.nextHeight(), 0, head.committee());
    if (proposal.isEmpty() && proposer.equals(author.publicKey())) {
      transfers = areTransfersStale() ? signTransfers() : transfers;
      proposal =
          BlockBuilder.build(head, alpha, author.publicKey(), 0, transfers, TRUSTING)
                  instanceof BuiltBlock.Built built
              ? Optional.of(signProposalAndUpdateRequests(built.block()))
              : Optional.empty();
    }
    return proposal;
  }

  /** Returns the requests for the newest proposed block, and for all of its transactions. */
  List<PeerMessage> requestsForLastProposal() {
    return requests;
  }

  private PeerMessage signProposalAndUpdateRequests(Block block) {
    BitSet all = new BitSet();
    all.set(0, TRANSFERS);
    requests =
        List.of(
            new PeerMessage.ConsensusFrame(
                ChainKind.ALPHA, new ConsensusMessage.ValueRequest(block.height(), block.hash())),
            new CompactMessage.MissingRequest(
                ChainKind.ALPHA, block.hash(), Bytes.of(all.toByteArray())),
            new PeerMessage.BlocksRequest(ChainKind.ALPHA, block.height(), 1));

    return FloodStatements.signProposal(
        head.chain(), author, block.height(), 0, block.hash(), block.canonical());
  }

  private boolean areTransfersStale() {
    return transfers.getFirst().transaction().sequence()
        != head.state().account(author.publicKey()).nextSequence();
  }

  private List<SignedTransaction> signTransfers() {
    long first = head.state().account(author.publicKey()).nextSequence();
    List<SignedTransaction> all = new ArrayList<>();
    for (int i = 0; i < TRANSFERS; i++) {
      Payload payload = new Payload.TransferPublic(author.publicKey(), 1);
      Transaction next = new Transaction(head.chain(), author.publicKey(), first + i, payload);
      all.add(SignedTransaction.sign(next, author));
    }
    return all;
  }
}
