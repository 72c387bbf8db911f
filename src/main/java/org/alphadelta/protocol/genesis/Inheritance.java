package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.governance.HistoryBudget;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;

/**
 * Proves the root of the accounts tree that one chain inherits from its predecessor
 * (docs/design.md#inherited-accounts).
 *
 * <p>The two kinds of proof rest on different keys. {@link FromFirstBlock} is signed by the new
 * committee, and anybody may accept it from a peer. {@link FromSource} is signed by the old
 * committee, whose keys may since have been retired. From a peer, only a member of the new
 * committee should accept it, because block 1 may need that member's vote. That member needs it
 * from more than a third of the new committee.
 */
public sealed interface Inheritance extends Canonical {
  /** The size limit of an encoded proof, in bytes. */
  int MAX_BYTES =
      HistoryBudget.MAX_BYTES
          + 2 * SplitProof.MAX_BYTES
          + Committee.MAX_BYTES
          + 2 * Codec.SMALL_BYTES;

  Codec<Inheritance> CODEC =
      Codec.oneOf(
          "inheritance",
          MAX_BYTES,
          Family.of(Inheritance.class)
              .with(1, FromSource.class)
              .with(2, FromFirstBlock.class)
              .build());

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }

  /**
   * Returns the claimed root of the accounts tree. It means nothing until {@link #check} passes.
   */
  Hash root();

  /** Returns the header of the block that proves {@link #root}. */
  Header header();

  /** Returns the chain that this proof is for. Callers must compare it with the one they need. */
  ChainKind kind();

  /**
   * Verifies that the chain {@link #kind} of {@code target} inherits {@link #root}. Returns the
   * first problem, or empty. The caller must already trust {@code target}.
   */
  Optional<Rejection> check(GenesisPair target, SignatureVerifier verifier);

  /**
   * The last blocks that the old committee certified on the source chains.
   *
   * @param source the source Alpha's genesis header, whose hash is the target's predecessor
   * @param founders the committee of that genesis
   * @param activation the source Alpha's activation block
   * @param closing the source Delta's closing block, which is anchored at the activation block and
   *     changes the committee; present exactly if this proof is for Delta
   * @param changes the source Alpha's validator changes, oldest first. Delta has made the same
   *     changes before its closing block, so they prove the signers of both blocks.
   */
  @Encoded(name = "inheritance from source", maxBytes = MAX_BYTES)
  record FromSource(
      @Field(1) GenesisHeader source,
      @Field(2) Committee founders,
      @Field(3) SplitProof activation,
      @Field(4) Optional<SplitProof> closing,
      @Field(value = 5, max = HistoryBudget.MAX_CHANGES) List<CommitteeChange> changes)
      implements Inheritance {
    public FromSource {
      checkArgument(
          !closing.orElse(activation).trees().isEmpty(), "the proof names no accounts tree");
      changes = List.copyOf(changes);
    }

    /** Returns the history of the source Alpha that this proof claims. */
    public History history() {
      return History.of(source.chain(), changes, Optional.of(activation.header()));
    }

    @Override
    public Header header() {
      return closing.orElse(activation).header();
    }

    @Override
    public Hash root() {
      return closing.orElse(activation).trees().getFirst();
    }

    @Override
    public ChainKind kind() {
      return closing.isPresent() ? ChainKind.DELTA : ChainKind.ALPHA;
    }

    @Override
    public Optional<Rejection> check(GenesisPair target, SignatureVerifier verifier) {
      GenesisHeader heir = target.of(kind()).header();
      return checkInherits(heir)
          .or(() -> checkSource(heir))
          .or(
              () ->
                  new ChainTrust(source.chain(), founders, verifier)
                      .verifyChanges(changes)
                      .check(
                          alpha ->
                              alpha
                                  .checkSplit(activation)
                                  .or(() -> closing.flatMap(block -> checkClosing(block, alpha)))));
    }

    private Optional<Rejection> checkSource(GenesisHeader heir) {
      return rejectUnless(
          heir.predecessor().equals(Optional.of(source.hash()))
              && source.committee().equals(founders.hash()),
          "inheritance-other-source",
          "The proof is not from the genesis and the committee of this chain's predecessor.");
    }

    /**
     * The target does not name the source Delta's genesis. The anchor identifies that chain
     * instead, because it holds the hash of the activation block.
     */
    private Optional<Rejection> checkClosing(SplitProof block, ChainTrust alpha) {
      Header header = block.header();
      BlockId anchor = new BlockId(activation.header().height(), activation.header().hash());
      ChainId delta =
          new ChainId(
              source.network(), source.generation(), ChainKind.DELTA, header.chain().genesis());
      return rejectUnless(
              header.anchor().equals(Optional.of(anchor))
                  && block.stayers().equals(activation.stayers()),
              "inheritance-not-closing",
              lenientFormat(
                  "Block %s is not the Delta block that closes the upgrade of Alpha block %s.",
                  header.height(), anchor.height()))
          .or(() -> alpha.checkDeltaSplit(delta, block));
    }
  }

  /** Block 1 of the chain that inherits, certified by that chain's genesis committee. */
  @Encoded(
      name = "inheritance from first block",
      maxBytes = Certificates.MAX_BYTES + 2 * Codec.SMALL_BYTES)
  record FromFirstBlock(@Field(1) Header header, @Field(2) CommitCertificate certificate)
      implements Inheritance {
    public FromFirstBlock {
      checkArgument(
          header.inherited().isPresent(), "block %s names no inherited accounts", header.height());
    }

    @Override
    public Hash root() {
      return header.inherited().orElseThrow();
    }

    @Override
    public ChainKind kind() {
      return header.chain().kind();
    }

    @Override
    public Optional<Rejection> check(GenesisPair target, SignatureVerifier verifier) {
      GenesisHeader heir = target.of(kind()).header();
      ChainTrust trust = new ChainTrust(heir.chain(), target.committee(), verifier);
      return checkInherits(heir).or(() -> trust.checkHeader(header, certificate, Optional.empty()));
    }
  }

  private static Optional<Rejection> checkInherits(GenesisHeader heir) {
    return rejectUnless(
        heir.inheritsAccounts(),
        "inheritance-unexpected",
        "The genesis of " + heir.chain() + " inherits no accounts.");
  }

  private static Optional<Rejection> rejectUnless(boolean holds, String code, String message) {
    return holds ? Optional.empty() : Optional.of(Rejection.of(code, message));
  }
}
