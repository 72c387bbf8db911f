package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** The JSON records of an account's feed. Amounts are in credits. */
public interface FeedApi {
  /**
   * A page of the feed.
   *
   * @param cursor where the next page begins. It moves on even if there is no entry.
   * @param more whether to ask again at once. A short or empty page does not mean the end.
   */
  record FeedJson(List<FeedEntryJson> entries, String cursor, boolean more) {}

  /** An entry of the feed. The JSON key {@code type} names the variant. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes({
    @JsonSubTypes.Type(name = "transfer", value = TransferEntryJson.class),
    @JsonSubTypes.Type(name = "balance", value = BalanceEntryJson.class),
    @JsonSubTypes.Type(name = "upgrade", value = UpgradeEntryJson.class)
  })
  sealed interface FeedEntryJson {
    /** Returns the cursor that continues after this entry. */
    String cursor();

    ChainIdJson chain();

    long height();
  }

  /**
   * A final transfer that counts. It changes the account's balance by {@code credit - debit}.
   *
   * @param index its zero-based position in the block
   * @param credit the amount if the account is the recipient, and otherwise 0
   * @param debit the amount and the fee if the account is the sender, and otherwise 0
   * @param fee the fee that the sender has paid
   */
  record TransferEntryJson(
      String cursor,
      ChainIdJson chain,
      long height,
      int index,
      @Numeric long timeMillis,
      Hash block,
      long credit,
      long debit,
      long fee,
      TransactionJson transaction,
      @JsonInclude(NON_ABSENT) Optional<InclusionProofJson> proof)
      implements FeedEntryJson {
    /** Returns the entry for the transaction at {@code index}, which must be a transfer. */
    public static TransferEntryJson of(
        String cursor,
        PublicKey owner,
        Block block,
        int index,
        long fee,
        Optional<InclusionProofJson> proof) {
      return of(cursor, owner, block.header(), block.transactions().get(index), index, fee, proof);
    }

    /** Returns the entry for a transfer in the block with this header. */
    public static TransferEntryJson of(
        String cursor,
        PublicKey owner,
        Header header,
        SignedTransaction signed,
        int index,
        long fee,
        Optional<InclusionProofJson> proof) {
      var transfer = (Payload.TransferPublic) signed.transaction().payload();
      return new TransferEntryJson(
          cursor,
          ChainIdJson.of(header.chain()),
          header.height(),
          index,
          header.timeMillis(),
          header.hash(),
          transfer.recipient().equals(owner) ? transfer.amount() : 0,
          signed.transaction().sender().equals(owner) ? transfer.amount() + fee : 0,
          fee,
          TransactionJson.of(signed),
          proof);
    }
  }

  /**
   * The account's balance where the feed starts, or in a genesis that does not inherit.
   *
   * @param height the block after which the balance holds, or 0 for the genesis
   * @param proof the canonical bytes of a state proof. A genesis that lists its accounts needs
   *     none.
   */
  record BalanceEntryJson(
      String cursor,
      ChainIdJson chain,
      long height,
      long balance,
      @JsonInclude(NON_ABSENT) Optional<Bytes> proof)
      implements FeedEntryJson {}

  /**
   * The boundary between two generations, for both chains.
   *
   * @param chain the old Alpha
   * @param height the activation height
   * @param target the new Alpha
   * @param inherits whether the balances carry over
   */
  record UpgradeEntryJson(
      String cursor,
      ChainIdJson chain,
      long height,
      @Numeric long timeMillis,
      Hash proposal,
      ChainIdJson target,
      boolean inherits)
      implements FeedEntryJson {
    public static UpgradeEntryJson of(String cursor, Header activation, GenesisHeader target) {
      return new UpgradeEntryJson(
          cursor,
          ChainIdJson.of(activation.chain()),
          activation.height(),
          activation.timeMillis(),
          activation.upgrade().orElseThrow(),
          ChainIdJson.of(target.chain()),
          target.inheritsAccounts());
    }
  }

  /**
   * Proves that a block holds a transaction. Its index is proven only together with the witnesses.
   *
   * @param header the canonical bytes of the block's header
   * @param certificate the canonical bytes of its commit certificate, if this node has one
   * @param transactions the number of transactions in the block
   * @param path the audit path to the header's transaction root (RFC 6962, section 2.1.1)
   * @param witnesses the transactions at {@link MerkleTree#witnessesOfIndex}. They are left out if
   *     there are none, or if one is no transfer and so may be large.
   */
  record InclusionProofJson(
      Bytes header,
      @JsonInclude(NON_ABSENT) Optional<Bytes> certificate,
      int transactions,
      List<Hash> path,
      @JsonInclude(NON_ABSENT) Optional<List<WitnessJson>> witnesses) {
    /** Hashes a block once, and returns the proof for each index. */
    public static IntFunction<InclusionProofJson> of(CommittedBlock committed) {
      List<Hash> leaves =
          Json.mapList(
              committed.block().transactions(), one -> MerkleTree.leafHash(one.canonical()));
      IntFunction<List<Hash>> paths = MerkleTree.auditPaths(leaves);
      Bytes header = committed.block().header().canonical();
      Optional<Bytes> certificate = committed.certificate().map(CommitCertificate::canonical);
      List<SignedTransaction> all = committed.block().transactions();
      return index -> {
        List<Integer> others = MerkleTree.witnessesOfIndex(index, all.size());
        Optional<List<WitnessJson>> witnesses =
            !others.isEmpty() && others.stream().allMatch(at -> all.get(at).isTransfer())
                ? Optional.of(
                    Json.mapList(
                        others, at -> new WitnessJson(all.get(at).canonical(), paths.apply(at))))
                : Optional.empty();
        return new InclusionProofJson(
            header, certificate, all.size(), paths.apply(index), witnesses);
      };
    }
  }

  /** The canonical bytes of another transaction of the same block, and its audit path. */
  record WitnessJson(Bytes transaction, List<Hash> path) {}
}
