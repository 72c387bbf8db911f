package org.alphadelta.protocol.ledger.transaction;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.jspecify.annotations.Nullable;

/**
 * A transaction with its sender's signature. Creating it does not verify the signature.
 *
 * <p>This is an immutable value and is thread-safe. It is not a record, because it keeps its size
 * and remembers that its signature is valid. It does not keep a second copy of the transaction's
 * bytes.
 */
public final class SignedTransaction implements Canonical {
  public static final Codec<SignedTransaction> CODEC =
      Codec.of(Fields.class, "signed transaction", BlockLimits.MAX_TRANSACTION_BYTES)
          .as(
              read -> new SignedTransaction(read.transaction, read.signature),
              signed -> new Fields(signed.transaction, signed.signature));

  private record Fields(@Field(1) Transaction transaction, @Field(2) Signature signature) {}

  private final Transaction transaction;
  private final Signature signature;

  /** The size of the encoding in bytes, or 0 until it is known. */
  private int size;

  /** The verifier that last accepted the signature. */
  private @Nullable SignatureVerifier acceptedBy;

  public SignedTransaction(Transaction transaction, Signature signature) {
    this.transaction = transaction;
    this.signature = signature;
  }

  public static SignedTransaction sign(Transaction transaction, Signer signer) {
    return new SignedTransaction(transaction, signer.sign(transaction.signingBytes()));
  }

  public Transaction transaction() {
    return transaction;
  }

  public Signature signature() {
    return signature;
  }

  public Hash id() {
    return transaction.id();
  }

  public boolean isTransfer() {
    return transaction.payload() instanceof Payload.TransferPublic;
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  /** Returns the length of {@link #canonical} in bytes. */
  public int size() {
    int known = size;
    if (known == 0) {
      known =
          CanonicalWriter.delimitedFieldSizeBytes(transaction.canonical().length())
              + CanonicalWriter.delimitedFieldSizeBytes(Signature.LENGTH);
      size = known;
    }
    return known;
  }

  /**
   * Returns whether the signature is the sender's, and any application inside is its key's. A
   * verifier that has accepted this object is not asked again, because it would give the same
   * answer. Any other verifier is asked.
   */
  public boolean verify(SignatureVerifier verifier) {
    if (isAcceptedBy(verifier)) {
      return true;
    }
    boolean valid =
        verifier.verify(transaction.sender(), transaction.signingBytes(), signature)
            && verifyApplication(verifier);
    if (valid) {
      acceptedBy = verifier;
    }
    return valid;
  }

  /** Returns whether {@link #verify} would succeed without asking this verifier. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isAcceptedBy(SignatureVerifier verifier) {
    return acceptedBy == verifier;
  }

  private boolean verifyApplication(SignatureVerifier verifier) {
    return !(transaction.payload() instanceof Payload.ProposeChange(ValidatorChange change))
        || change.incomingApplication().stream()
            .allMatch(one -> one.verify(transaction.chain(), verifier));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SignedTransaction that
        && signature.equals(that.signature)
        && transaction.equals(that.transaction);
  }

  @Override
  public int hashCode() {
    return 31 * transaction.hashCode() + signature.hashCode();
  }

  @Override
  public String toString() {
    return "SignedTransaction[transaction=" + transaction + ", signature=" + signature + "]";
  }
}
