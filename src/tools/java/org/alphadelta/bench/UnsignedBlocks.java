package org.alphadelta.bench;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Appends blocks as consensus would, but with random bytes in place of all signatures. A store
 * verifies none of them, and can compress them as little as real ones.
 */
final class UnsignedBlocks {
  private final Random random = new Random(1);
  private final List<PublicKey> accounts;
  private final long[] sequences;
  private int memoBytes = Senders.BYTES / 4;

  /**
   * Takes the number of accounts, which must be those of {@link
   * BenchChain#genesisWithFundedAccounts}.
   */
  UnsignedBlocks(int accounts) {
    this(IntStream.range(0, accounts).mapToObj(BenchChain::accountKey).toList());
  }

  /** Takes funded accounts that have sent nothing yet. */
  UnsignedBlocks(List<PublicKey> accounts) {
    this.accounts = accounts;
    this.sequences = new long[accounts.size()];
  }

  List<SignedTransaction> nextTransfers(ChainHead head, int count) {
    return Stream.generate(() -> nextTransfer(head)).limit(count).toList();
  }

  /** Stores a block of transfers between random accounts, with the certificate of a bare quorum. */
  ChainHead append(ChainHead head, BlockStore store, AlphaView alpha, long millis, int transfers) {
    List<SignedTransaction> content = nextTransfers(head, transfers);
    List<PublicKey> members = head.committee().keys();
    PublicKey proposer = members.get((int) (head.height() % members.size()));
    if (!(BlockBuilder.build(head, alpha, proposer, millis, content, BenchChain.TRUSTING)
            instanceof BuiltBlock.Built built)
        || built.block().transactions().size() != transfers) {
      throw new IllegalStateException(
          "cannot build block " + head.nextHeight() + " of " + head.chain());
    }
    List<VoteSignature> precommits =
        members.stream()
            .limit(Quorum.agreementNeeded(members.size()))
            .map(key -> new VoteSignature(key, randomSignature()))
            .toList();
    CommitCertificate certificate =
        CommitCertificate.of(head.nextHeight(), 0, built.block().hash(), precommits);
    return Ledger.applied(
            head, new CertifiedBlock(built.block(), certificate), built.selection().executed())
        .storeIn(store);
  }

  /** Each memo makes up for the size of the last transfer, so the mean is {@link Senders#BYTES}. */
  private SignedTransaction nextTransfer(ChainHead head) {
    int sender = random.nextInt(accounts.size());
    Payload payment =
        new Payload.TransferPublic(
            accounts.get(random.nextInt(accounts.size())), 1, randomBytes(memoBytes));
    SignedTransaction transfer =
        new SignedTransaction(
            new Transaction(head.chain(), accounts.get(sender), sequences[sender]++, payment),
            randomSignature());
    memoBytes += Senders.BYTES - transfer.canonical().length();
    return transfer;
  }

  private Signature randomSignature() {
    return new Signature(randomBytes(Signature.LENGTH));
  }

  private Bytes randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }
}
