package org.alphadelta.chaos.sim;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainState;

/** Blocks and messages for the tests of oracles that check neither signatures nor state roots. */
final class HandMade {
  static final Hash ANYWHERE = Sha256.tagged("anywhere");
  private static final Signature ANY = SimWorld.pair(0).sign(Bytes.utf8("anything"));

  private HandMade() {}

  /** Returns an empty block of a chain whose committee does not change. */
  static Block block(
      ChainId chain,
      long height,
      Committee committee,
      PublicKey proposer,
      Optional<Anchor> anchor) {
    Header header =
        new Header(
            chain,
            height,
            height,
            ANYWHERE,
            Block.transactionRoot(List.of()),
            ANYWHERE,
            committee.hash(),
            committee.hash(),
            proposer,
            Optional.empty(),
            anchor);
    return new Block(header, List.of());
  }

  /** Stores the block with this next committee, and returns its commit certificate. */
  static CommitCertificate append(
      SimStore store, Block block, Committee next, int round, List<PublicKey> signers) {
    Header header = Records.with(block.header(), "nextCommittee", next.hash());
    List<VoteSignature> signatures = signers.stream().map(k -> new VoteSignature(k, ANY)).toList();
    CommitCertificate commit =
        CommitCertificate.of(header.height(), round, header.hash(), signatures);
    ChainState state = ChainState.empty(header.chain().network(), header.chain().kind());
    store.append(new CertifiedBlock(new Block(header, block.transactions()), commit), next, state);
    return commit;
  }

  static Optional<Anchor> anchor(long height) {
    return Optional.of(new Anchor(height, ANYWHERE));
  }

  static ConsensusMessage vote(int voter, long height, Optional<Hash> value) {
    Vote vote = new Vote(VoteType.PREVOTE, height, 0, value, key(voter));
    return new ConsensusMessage.VoteMessage(new SignedVote(vote, ANY));
  }

  static ConsensusMessage proposal(int proposer, Block block) {
    BlockProposal proposal =
        new BlockProposal(block.height(), 0, block.hash(), Optional.empty(), key(proposer));
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(proposal, ANY, Optional.empty()), Optional.of(block.canonical()));
  }

  static PublicKey key(int index) {
    return SimWorld.pair(index).publicKey();
  }

  static List<PublicKey> keys(int... indexes) {
    return IntStream.of(indexes).mapToObj(HandMade::key).toList();
  }
}
