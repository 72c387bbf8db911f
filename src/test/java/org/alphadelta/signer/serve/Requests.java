package org.alphadelta.signer.serve;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.signer.SignerMessage;

/** Requests that a node could send to its signer. */
public final class Requests {
  public static final KeyPair KEY = KeyPair.ofSeed(hash("key").bytes());
  public static final KeyPair NEXT = KeyPair.ofSeed(hash("next").bytes());
  public static final ChainId ALPHA =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, hash("alpha"));
  public static final ChainId DELTA =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.DELTA, hash("delta"));
  public static final GenesisPairId TARGET =
      new GenesisPairId(NetworkId.MAINNET, 0, hash("new alpha"), hash("new delta"));
  public static final ProposalTerms TERMS = TermsBuilder.from(ALPHA, Actors.TARGET).build();
  public static final Transaction SUBMISSION =
      new Transaction(ALPHA, NEXT.publicKey(), 7, new Payload.SubmitProposal(TERMS));
  public static final Hash PROPOSAL = TERMS.id(ALPHA, NEXT.publicKey(), 7);

  private Requests() {}

  public static Hash hash(String text) {
    return Sha256.plain(Bytes.utf8(text));
  }

  public static SignerMessage.Sign sign(Bytes message) {
    return new SignerMessage.Sign(KEY.publicKey(), message, Optional.empty(), 0, false);
  }

  public static SignerMessage.Sign vote(
      ChainId chain, KeyPair key, long height, VoteType type, String block) {
    Vote vote = new Vote(type, height, 0, Optional.of(hash(block)), key.publicKey());
    return new SignerMessage.Sign(
        key.publicKey(), vote.signingBytes(chain), Optional.empty(), 0, false);
  }

  public static SignerMessage.Sign vote(ChainId chain, long height, String block) {
    return vote(chain, KEY, height, VoteType.PREVOTE, block);
  }

  public static SignerMessage.Sign transaction(long sequence, Payload payload) {
    return sign(new Transaction(ALPHA, KEY.publicKey(), sequence, payload).signingBytes());
  }

  public static SignerMessage.Sign yes(Hash proposal, Transaction context) {
    Bytes message = transaction(0, new Payload.CastVote(proposal, Ballot.YES)).message();
    return new SignerMessage.Sign(
        KEY.publicKey(), message, Optional.of(context.canonical()), 0, false);
  }

  public static SignerMessage.Sign attestation(GenesisPairId pair, KeyPair key) {

    Attestation attestation = new Attestation(pair, key.publicKey());
    return new SignerMessage.Sign(
        key.publicKey(), attestation.signingBytes(), Optional.empty(), 0, false);
  }
}
