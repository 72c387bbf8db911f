package org.alphadelta.chaos.flood;

import java.util.function.LongSupplier;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The chains that a flood attacks, and what the attacker has there.
 *
 * @param key the attacker's validator key, which need not be in the committee
 * @param impersonated an honest validator, in whose name the attacker forges messages
 * @param nextSequence gives the next sequence number of the attacker's Alpha account. It may block.
 */
public record FloodTarget(
    GenesisPair genesis, Signer key, PublicKey impersonated, LongSupplier nextSequence, long seed) {
  GenesisPairId pair() {
    return genesis.id();
  }

  SignedTransaction sign(Signer by, long sequence, Payload payload) {
    return SignedTransaction.sign(
        new Transaction(pair().chain(ChainKind.ALPHA), by.publicKey(), sequence, payload), by);
  }
}
