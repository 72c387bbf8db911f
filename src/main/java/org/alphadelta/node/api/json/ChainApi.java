package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;
import static java.util.Optional.empty;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The JSON records for blocks, transactions and committees. A field named {@code canonical} holds
 * the value's canonical binary encoding. From those bytes, a client can recompute the hash and
 * verify the signatures.
 *
 * <p>Throughout this package, {@code afterSplit} marks data from an old chain after an upgrade has
 * split it. Such data does not count on the new chain. The field is {@code true} or left out.
 */
public interface ChainApi {
  /** The identity of one chain. */
  record ChainIdJson(NetworkId network, int generation, ChainKind chain, Hash genesisHash) {
    public static ChainIdJson of(ChainId id) {
      return new ChainIdJson(id.network(), id.generation(), id.kind(), id.genesis());
    }
  }

  /** The latest executed block of a chain. At height 0, the hash is the genesis hash. */
  record HeadJson(
      ChainIdJson chain,
      long height,
      Hash hash,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {}

  /** A validator's public key, both as an address and in hexadecimal. */
  record KeyJson(Address address, PublicKey key) {
    public static KeyJson of(NetworkId network, PublicKey key) {
      return new KeyJson(new Address(network, key), key);
    }
  }

  record MemberJson(
      Address address, PublicKey key, Role role, PublicKey firstKey, Optional<DisplayName> name) {}

  /**
   * A validator set. {@code tolerates} is the number of Byzantine validators that the set can
   * withstand, or "none" for zero. {@code parameters} is present once a vote has replaced those of
   * the genesis.
   */
  record CommitteeJson(
      Hash hash,
      int size,
      String tolerates,
      GovernorBound governorBound,
      List<MemberJson> members,
      @JsonInclude(NON_ABSENT) Optional<ParametersJson> parameters) {
    public static CommitteeJson of(NetworkId network, Committee committee) {
      List<MemberJson> members =
          Json.mapList(
              committee.members(),
              m ->
                  new MemberJson(
                      new Address(network, m.key()),
                      m.key(),
                      m.role(),
                      m.id().firstKey(),
                      m.name()));
      return new CommitteeJson(
          committee.hash(),
          committee.size(),
          formatTolerance(committee.toleratedFaults()),
          committee.governorBound(),
          members,
          committee.parameters().map(ParametersJson::of));
    }
  }

  /** The validator set that signs the block at {@code height}. */
  record CommitteeAtJson(
      ChainIdJson chain, long height, @JsonUnwrapped CommitteeJson committee, Bytes canonical) {}

  /**
   * A block header. Each block of the Delta chain refers to a committed block of the Alpha chain,
   * called its {@code anchor}. Alpha blocks have no anchor.
   *
   * @param inherited the root of the accounts that the chain took over from its predecessor;
   *     present only in block 1 of a chain that inherits
   */
  record HeaderJson(
      ChainIdJson chain,
      long height,
      @Numeric long timeMillis,
      Hash previous,
      Hash ancestorRoot,
      Hash transactionRoot,
      Hash stateRoot,
      Hash committee,
      Hash nextCommittee,
      int epoch,
      Address proposer,
      Optional<Hash> upgrade,
      Optional<BlockId> anchor,
      @JsonInclude(NON_ABSENT) Optional<Hash> inherited,
      Bytes canonical) {
    static HeaderJson of(Header h) {
      return new HeaderJson(
          ChainIdJson.of(h.chain()),
          h.height(),
          h.timeMillis(),
          h.previous(),
          h.ancestorRoot(),
          h.transactionRoot(),
          h.stateRoot(),
          h.committee(),
          h.nextCommittee(),
          h.epoch(),
          new Address(h.chain().network(), h.proposer()),
          h.upgrade(),
          h.anchor(),
          h.inherited(),
          h.canonical());
    }
  }

  /**
   * A final block.
   *
   * @param certificate absent for most old blocks, and if the node has caught up past this block
   */
  record BlockJson(
      Hash hash,
      HeaderJson header,
      List<TransactionJson> transactions,
      @JsonInclude(NON_ABSENT) Optional<CommitJson> certificate,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {

    public static BlockJson of(CertifiedBlock certified, boolean afterSplit) {
      return of(CommittedBlock.of(certified), afterSplit);
    }

    public static BlockJson of(CommittedBlock committed, boolean afterSplit) {
      Block block = committed.block();
      var transactions =
          Json.mapList(block.transactions(), one -> TransactionJson.of(one, afterSplit));
      var commit =
          committed.certificate().map(own -> CommitJson.of(block.header().chain().network(), own));
      return new BlockJson(
          block.hash(),
          HeaderJson.of(block.header()),
          transactions,
          commit,
          Json.trueOrAbsent(afterSplit));
    }
  }

  /**
   * Proves the hash of a block to a client that trusts a later block.
   *
   * @param block the hash of the block at {@code height}
   * @param under the height of the later block
   * @param canonical the {@link AncestorProof}, which holds the later header and the audit path
   */
  record AncestorProofJson(
      ChainIdJson chain, long height, Hash block, long under, Bytes canonical) {
    public static AncestorProofJson of(AncestorProof proof) {
      return new AncestorProofJson(
          ChainIdJson.of(proof.descendant().chain()),
          proof.ancestor().height(),
          proof.ancestor().hash(),
          proof.descendant().height(),
          proof.canonical());
    }
  }

  /** The precommit signatures that committed a block. */
  record CommitJson(
      long height,
      @Numeric long round,
      Hash block,
      List<PrecommitJson> signatures,
      Bytes canonical) {
    static CommitJson of(NetworkId network, CommitCertificate c) {
      var signatures =
          Json.mapList(
              c.signatures(),
              s -> new PrecommitJson(new Address(network, s.validator()), s.signature().bytes()));
      return new CommitJson(c.height(), c.round(), c.value(), signatures, c.canonical());
    }
  }

  record PrecommitJson(Address validator, Bytes signature) {}

  /** A signed transaction. {@code sequence} counts the sender's earlier transactions. */
  record TransactionJson(
      Hash id,
      ChainIdJson chain,
      Address sender,
      long sequence,
      PayloadJson payload,
      Bytes signature,
      Bytes canonical,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit) {
    public static TransactionJson of(SignedTransaction signed, boolean afterSplit) {
      return of(signed).withAfterSplit(afterSplit);
    }

    public static TransactionJson of(SignedTransaction signed) {
      var body = signed.transaction();
      NetworkId network = body.chain().network();
      return new TransactionJson(
          signed.id(),
          ChainIdJson.of(body.chain()),
          new Address(network, body.sender()),
          body.sequence(),
          PayloadJson.of(network, body.payload()),
          signed.signature().bytes(),
          signed.canonical(),
          Optional.empty());
    }

    private TransactionJson withAfterSplit(boolean isAfterSplit) {
      return new TransactionJson(
          id,
          chain,
          sender,
          sequence,
          payload,
          signature,
          canonical,
          Json.trueOrAbsent(isAfterSplit));
    }
  }

  /** What a node knows about a transaction. */
  enum TransactionStatus implements Labeled {
    /** It waits in the node's mempool. */
    PENDING,
    /** It is in a final block, and counts. */
    INCLUDED,
    /** It has left the node's mempool without a block. */
    DROPPED,
    /** It is in a final block, which the node no longer stores. */
    PRUNED,
    /** It is in a block of an old chain after the split, and does not count on the new chain. */
    AFTER_SPLIT;

    @Override
    public String toString() {
      return label();
    }
  }

  /**
   * The status of a transaction. Fields that do not apply to the status are left out.
   *
   * @param height the height of its block, if it is in one. Only {@code status} says whether it
   *     counts.
   * @param block the hash of that block
   * @param index its zero-based position in the block, if the node stores the block
   * @param transaction the transaction, if it is pending or in a stored block
   * @param expiresInMs the time until this node drops it, if it is pending
   * @param chain the chain of its block
   * @param proof present on request, if the node stores the block
   * @param successor the newest attempt, if this node has signed an idempotent order again
   * @param fee the credits that it has paid as a fee, if the node stores the block and can tell
   */
  record TransactionStatusJson(
      TransactionStatus status,
      @JsonInclude(NON_ABSENT) Optional<Long> height,
      @JsonInclude(NON_ABSENT) Optional<Hash> block,
      @JsonInclude(NON_ABSENT) Optional<Integer> index,
      @JsonInclude(NON_ABSENT) Optional<TransactionJson> transaction,
      @JsonInclude(NON_ABSENT) Optional<Long> expiresInMs,
      @JsonInclude(NON_ABSENT) Optional<DropJson> dropped,
      @JsonInclude(NON_ABSENT) Optional<ChainIdJson> chain,
      @JsonInclude(NON_ABSENT) Optional<InclusionProofJson> proof,
      @JsonInclude(NON_ABSENT) Optional<Hash> successor,
      @JsonInclude(NON_ABSENT) Optional<Long> fee) {

    public TransactionStatusJson withSuccessor(Optional<Hash> newest) {
      return new TransactionStatusJson(
          status,
          height,
          block,
          index,
          transaction,
          expiresInMs,
          dropped,
          chain,
          proof,
          newest,
          fee);
    }

    /** Adds the chain that holds the transaction, and its proof. */
    public TransactionStatusJson withChainAndProof(
        ChainId holder, Optional<InclusionProofJson> inclusion) {
      return new TransactionStatusJson(
          status,
          height,
          block,
          index,
          transaction,
          expiresInMs,
          dropped,
          Optional.of(ChainIdJson.of(holder)),
          inclusion,
          successor,
          fee);
    }

    /** Returns this status for a transaction that has, or has not, missed its chain's split. */
    public TransactionStatusJson withAfterSplit(boolean afterSplit) {
      return new TransactionStatusJson(
          afterSplit && height.isPresent() ? TransactionStatus.AFTER_SPLIT : status,
          height,
          block,
          index,
          transaction.map(one -> one.withAfterSplit(afterSplit)),
          expiresInMs,
          dropped,
          chain,
          proof,
          successor,
          fee);
    }

    public static TransactionStatusJson included(
        long height, Hash block, int index, TransactionJson transaction, Optional<Long> fee) {
      return new TransactionStatusJson(
          TransactionStatus.INCLUDED,
          Optional.of(height),
          Optional.of(block),
          Optional.of(index),
          Optional.of(transaction),
          empty(),
          empty(),
          empty(),
          empty(),
          empty(),
          fee);
    }

    public static TransactionStatusJson pruned(long height, Optional<Hash> block) {
      return new TransactionStatusJson(
          TransactionStatus.PRUNED,
          Optional.of(height),
          block,
          empty(),
          empty(),
          empty(),
          empty(),
          empty(),
          empty(),
          empty(),
          empty());
    }

    public static TransactionStatusJson pending(TransactionJson transaction, long expiresInMs) {
      return new TransactionStatusJson(
          TransactionStatus.PENDING,
          empty(),
          empty(),
          empty(),
          Optional.of(transaction),
          Optional.of(expiresInMs),
          empty(),
          empty(),
          empty(),
          empty(),
          empty());
    }

    public static TransactionStatusJson dropped(Rejection reason) {
      DropJson drop =
          DropReasons.isFinal(reason.code())
              ? new DropJson(
                  reason.code(),
                  reason.message(),
                  "every-node",
                  "No node can include the transaction any more.")
              : new DropJson(
                  reason.code(),
                  reason.message(),
                  "this-node",
                  "Only this node has dropped the transaction. Another node may still include it until its sequence number is used.");
      return new TransactionStatusJson(
          TransactionStatus.DROPPED,
          empty(),
          empty(),
          empty(),
          empty(),
          empty(),
          Optional.of(drop),
          empty(),
          empty(),
          empty(),
          empty());
    }
  }

  /**
   * Why a node dropped a transaction.
   *
   * @param reason a stable code, such as {@code expired}
   * @param scope {@code every-node} if the drop is final, and otherwise {@code this-node}; {@code
   *     note} explains it
   */
  record DropJson(String reason, String detail, String scope, String note) {}

  /** The operation that a transaction performs. The JSON key {@code type} names the variant. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes({
    @JsonSubTypes.Type(name = "transfer_public", value = TransferJson.class),
    @JsonSubTypes.Type(name = "submit_proposal", value = SubmitProposalJson.class),
    @JsonSubTypes.Type(name = "withdraw_proposal", value = WithdrawProposalJson.class),
    @JsonSubTypes.Type(name = "cast_vote", value = CastVoteJson.class),
    @JsonSubTypes.Type(name = "attest_readiness", value = AttestReadinessJson.class),
    @JsonSubTypes.Type(name = "propose_change", value = ProposeChangeJson.class),
    @JsonSubTypes.Type(name = "vote_on_change", value = VoteOnChangeJson.class),
    @JsonSubTypes.Type(name = "confirm_sync", value = ConfirmSyncJson.class)
  })
  sealed interface PayloadJson {
    static PayloadJson of(NetworkId network, Payload payload) {
      return switch (payload) {
        case Payload.TransferPublic p -> TransferJson.of(network, p);
        case Payload.SubmitProposal p -> new SubmitProposalJson(TermsJson.of(p.terms()));
        case Payload.WithdrawProposal p -> new WithdrawProposalJson(p.proposal());
        case Payload.CastVote p -> new CastVoteJson(p.proposal(), p.ballot());
        case Payload.AttestReadiness p ->
            new AttestReadinessJson(p.proposal(), p.alpha(), p.delta());
        case Payload.ProposeChange(ValidatorChange change) ->
            new ProposeChangeJson(
                change.kind(),
                change.summary(key -> new Address(network, key).toString()),
                change.member().map(key -> new Address(network, key)),
                change.incomingApplication().map(one -> new Address(network, one.key())),
                change.newRole());
        case Payload.VoteOnChange p -> new VoteOnChangeJson(p.change(), p.ballot());
        case Payload.ConfirmSync p ->
            new ConfirmSyncJson(p.change(), p.block().height(), p.block().hash());
      };
    }
  }

  /** A transfer. Fields that are empty, zero or false are left out. */
  record TransferJson(
      Address recipient,
      long amount,
      @JsonInclude(NON_ABSENT) Optional<Bytes> memo,
      @JsonInclude(NON_ABSENT) Optional<Bytes> nonce,
      @JsonInclude(NON_ABSENT) Optional<Long> lastValidHeight,
      @JsonInclude(NON_ABSENT) Optional<Boolean> idempotent,
      @JsonInclude(NON_ABSENT) Optional<Long> maxFee)
      implements PayloadJson {
    public static TransferJson of(NetworkId network, Payload.TransferPublic transfer) {
      return new TransferJson(
          new Address(network, transfer.recipient()),
          transfer.amount(),
          Optional.of(transfer.memo()).filter(memo -> !memo.isEmpty()),
          Optional.of(transfer.nonce()).filter(nonce -> !nonce.isEmpty()),
          Optional.of(transfer.lastValidHeight()).filter(height -> height != 0),
          Json.trueOrAbsent(transfer.idempotent()),
          Optional.of(transfer.maxFee()).filter(credits -> credits != 0));
    }
  }

  record SubmitProposalJson(TermsJson terms) implements PayloadJson {}

  record WithdrawProposalJson(Hash proposal) implements PayloadJson {}

  record CastVoteJson(Hash proposal, Ballot ballot) implements PayloadJson {}

  record AttestReadinessJson(Hash proposal, Hash alpha, Hash delta) implements PayloadJson {}

  /** The fields are those of {@link ValidatorApi.ChangeJson}. */
  record ProposeChangeJson(
      String kind,
      String summary,
      Optional<Address> validator,
      Optional<Address> newKey,
      Optional<Role> role)
      implements PayloadJson {}

  record VoteOnChangeJson(Hash change, Ballot ballot) implements PayloadJson {}

  record ConfirmSyncJson(Hash change, long height, Hash block) implements PayloadJson {}

  /**
   * Formats the number of Byzantine validators that a committee tolerates. Zero is written as
   * "none", because a zero is easy to overlook.
   */
  static String formatTolerance(int faults) {
    return faults == 0 ? "none" : Integer.toString(faults);
  }
}
