package org.alphadelta.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Builds an in-process Alpha chain with one validator, and transfers between its accounts. */
public final class BenchChain {
  /**
   * A verifier that accepts every signature. Benchmarks of the ledger state use it, because the
   * time to verify a signature does not depend on the size of the state.
   */
  public static final SignatureVerifier TRUSTING = (key, message, signature) -> true;

  static final Signature NONE = new Signature(Bytes.of(new byte[Signature.LENGTH]));
  private static final ChainParameters PARAMETERS =
      new ChainParameters(400, 5, 8, 2, 100, 3, 1, 0, 0, 0);
  private static final long BALANCE = 1_000_000;

  private BenchChain() {}

  /**
   * Returns a made-up public key for the account with this number. No private key exists for it, so
   * the account cannot sign.
   */
  public static PublicKey accountKey(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("account " + number)).bytes());
  }

  /** Returns an Alpha genesis with so many funded accounts. */
  public static ChainOrigin genesisWithFundedAccounts(int accounts) {
    SortedMap<PublicKey, Account> all = new TreeMap<>();
    for (int i = 0; i < accounts; i++) {
      all.put(accountKey(i), new Account(BALANCE, 0));
    }
    Committee committee = Committee.of(List.of(new Member(accountKey(0), Role.GOVERNOR)));
    ChainState state =
        ChainState.empty(NetworkId.DEVNET, ChainKind.ALPHA).with(all, GovernanceState.EMPTY);
    GenesisHeader header =
        new GenesisHeader(
            NetworkId.DEVNET,
            0,
            ChainKind.ALPHA,
            Optional.empty(),
            Sha256.plain(Bytes.EMPTY),
            committee.hash(),
            state.root(),
            0,
            Optional.empty());
    return new ChainOrigin(header, PARAMETERS, committee, state);
  }

  /**
   * Returns unsigned transfers between random accounts. They apply in order on top of {@code head}.
   */
  public static List<SignedTransaction> randomTransfers(
      ChainHead head, int count, int accounts, Random random) {
    SortedMap<PublicKey, Long> sequences = new TreeMap<>();
    List<SignedTransaction> signed = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      PublicKey sender = accountKey(random.nextInt(accounts));
      long sequence =
          sequences.merge(sender, head.state().account(sender).nextSequence(), (a, b) -> a + 1);
      Payload payment = new Payload.TransferPublic(accountKey(random.nextInt(accounts)), 1);
      signed.add(
          new SignedTransaction(new Transaction(head.chain(), sender, sequence, payment), NONE));
    }
    return List.copyOf(signed);
  }

  /** Builds and executes the next block without consensus. The {@code signers} certify it. */
  public static LedgerStep.Applied buildNextBlock(
      ChainHead head,
      AlphaView alpha,
      PublicKey proposer,
      long millis,
      List<SignedTransaction> signed,
      List<KeyPair> signers) {
    if (!(BlockBuilder.build(head, alpha, proposer, millis, signed, TRUSTING)
            instanceof BuiltBlock.Built built)
        || built.block().transactions().size() != signed.size()) {
      throw new IllegalStateException(
          "cannot build block " + head.nextHeight() + " of " + head.chain());
    }
    Hash hash = built.block().hash();
    List<VoteSignature> precommits =
        signers.parallelStream().map(key -> signPrecommit(head, hash, key)).toList();
    CommitCertificate certificate = CommitCertificate.of(head.nextHeight(), 0, hash, precommits);
    return Ledger.applied(
        head, new CertifiedBlock(built.block(), certificate), built.selection().executed());
  }

  private static VoteSignature signPrecommit(ChainHead head, Hash block, KeyPair key) {
    Vote vote =
        new Vote(VoteType.PRECOMMIT, head.nextHeight(), 0, Optional.of(block), key.publicKey());
    return new VoteSignature(key.publicKey(), key.sign(vote.signingBytes(head.chain())));
  }

  /** Stores a block of these transfers, whose commit certificate has no signatures. */
  public static ChainHead appendBlock(
      ChainHead head, BlockStore store, List<SignedTransaction> signed) {
    AlphaView alpha = new StoredAlphaView(head.origin(), store);
    return buildNextBlock(head, alpha, accountKey(0), 0, signed, List.of()).storeIn(store);
  }
}
