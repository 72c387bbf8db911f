package org.alphadelta.chaos.flood;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Creates the upgrade proposals and votes for governance floods. Every proposal names the largest
 * target committee that could be approved, so that it has as many keys to validate as possible.
 */
final class FloodGovernance {
  /** As many votes as a mempool holds of one sender. */
  private static final int VOTES = 20;

  private static final long FRESH_MILLIS = 100;
  private static final Cid PARAMETERS = Cid.ofContent(Bytes.utf8("parameters that nobody has"));

  private final FloodTarget attacked;
  private final ChainId chain;
  private final Signer member;
  private final ProposalTerms valid;

  /** Terms that only the last key of their target committee makes invalid. */
  private final ProposalTerms invalid;

  /**
   * Prepares the terms.
   *
   * @param outsiders the keys from which the target committee's new members are taken
   * @param height an Alpha height that the chain has reached
   */
  FloodGovernance(FloodTarget attacked, List<KeyPair> outsiders, long height) {
    GenesisPair genesis = attacked.genesis();
    this.attacked = attacked;
    this.chain = attacked.pair().chain(ChainKind.ALPHA);
    this.member = attacked.key();
    List<Member> target = new ArrayList<>(genesis.committee().members());
    while (target.size() < Committee.MAX_MEMBERS
        && Quorum.agreementNeeded(target.size() + 1) <= genesis.committee().size()) {
      target.add(new Member(outsiders.get(target.size()).publicKey(), Role.PUBLIC));
    }
    long activation = height + genesis.alpha().parameters().chain().horizon();
    this.valid = terms(chain, Committee.of(target), activation);
    target.set(
        target.size() - 1, new Member(PublicKey.ofHex("ff".repeat(PublicKey.LENGTH)), Role.PUBLIC));
    this.invalid = terms(chain, Committee.of(target), activation);
  }

  private static ProposalTerms terms(ChainId source, Committee target, long activation) {
    GenesisHeader alpha = header(source, target, Optional.empty());
    GenesisHeader delta = header(source, target, Optional.of(new BlockId(0, alpha.hash())));
    return new ProposalTerms(
        source.network(),
        alpha.network(),
        alpha.generation(),
        activation,
        alpha.hash(),
        PARAMETERS,
        delta.hash(),
        PARAMETERS,
        ChainTiming.DELTA_GATE,
        1,
        0,
        false,
        alpha,
        delta,
        target,
        Optional.empty());
  }

  private static GenesisHeader header(ChainId source, Committee target, Optional<BlockId> anchor) {
    return new GenesisHeader(
        source.network(),
        source.generation() + 1,
        anchor.isPresent() ? ChainKind.DELTA : ChainKind.ALPHA,
        Optional.of(source.genesis()),
        PARAMETERS.digest(),
        target.hash(),
        PARAMETERS.digest(),
        ChainTiming.DELTA_GATE,
        anchor);
  }

  /** Returns a proposal in an honest validator's name that is valid except for its signature. */
  SignedTransaction forgeProposal() {
    Transaction proposal =
        new Transaction(chain, attacked.impersonated(), 0, new Payload.SubmitProposal(valid));
    return SignedTransaction.sign(proposal, member);
  }

  /**
   * Returns the member's next valid proposal, its withdrawal, and a proposal with an invalid key.
   */
  Supplier<FloodBatch> submitAndWithdrawBatches() {
    return batchesFromNextSequence(
        next ->
            List.of(
                sign(next, new Payload.SubmitProposal(valid)),
                sign(
                    next + 1,
                    new Payload.WithdrawProposal(valid.id(chain, member.publicKey(), next))),
                sign(next + 2, new Payload.SubmitProposal(invalid))));
  }

  /**
   * Returns a proposal, and the member's next votes on it, No and Abstain in turn.
   *
   * @param other the proposer, which has sent nothing yet, or empty if the member proposes
   */
  Supplier<FloodBatch> voteChangeBatches(Optional<Signer> other) {
    Signer proposer = other.orElse(member);
    long sequence = other.isPresent() ? 0 : attacked.nextSequence().getAsLong();
    SignedTransaction proposal =
        attacked.sign(proposer, sequence, new Payload.SubmitProposal(valid));
    Hash id = valid.id(chain, proposer.publicKey(), sequence);
    return batchesFromNextSequence(
        next -> {
          List<SignedTransaction> all = new ArrayList<>(List.of(proposal));
          for (long i = next; i < next + VOTES; i++) {
            all.add(sign(i, new Payload.CastVote(id, i % 2 == 0 ? Ballot.NO : Ballot.ABSTAIN)));
          }
          return all;
        });
  }

  /** Signs the transactions anew every few milliseconds, from the member's next sequence number. */
  private Supplier<FloodBatch> batchesFromNextSequence(
      LongFunction<List<SignedTransaction>> transactions) {
    return Suppliers.memoizeWithExpiration(
        () -> {
          List<SignedTransaction> signed = transactions.apply(attacked.nextSequence().getAsLong());
          return FloodBatch.withForgedSignatures(
              new PeerMessage.TransactionGossip(signed), signed.size(), List.of());
        },
        Duration.ofMillis(FRESH_MILLIS));
  }

  private SignedTransaction sign(long sequence, Payload payload) {
    return attacked.sign(member, sequence, payload);
  }
}
