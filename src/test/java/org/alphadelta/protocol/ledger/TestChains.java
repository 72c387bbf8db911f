package org.alphadelta.protocol.ledger;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * In-memory Alpha and Delta chains of one generation. The fixture holds every key, so it builds,
 * certifies and applies a block in one call.
 */
public final class TestChains {
  /** Caches valid signatures, as a node does. */
  public static final SignatureVerifier VERIFIER = new VerifiedSignatures(Ed25519.verifier());

  /** Voting 5, notice 8, freeze 2, horizon 100, pause 3, fee 1. */
  public static final ChainParameters PARAMETERS =
      new ChainParameters(400, 5, 8, 2, 100, 3, 1, 0, 0, 0);

  public static final long START_BALANCE = 1000;

  public final List<CertifiedBlock> alphaBlocks = new ArrayList<>();
  public final List<CertifiedBlock> deltaBlocks = new ArrayList<>();
  public final List<ChainHead> alphaHeads = new ArrayList<>();
  public ChainHead alpha;
  public ChainHead delta;
  public final View view = new View();

  /** Alpha's executed blocks as a list. */
  public static final class View implements AlphaView {
    private final List<AlphaBlock> blocks = new ArrayList<>();

    @Override
    public Optional<AlphaBlock> at(long height) {
      return height < 0 || height >= blocks.size()
          ? Optional.empty()
          : Optional.of(blocks.get((int) height));
    }

    @Override
    public AlphaBlock newest() {
      return blocks.get(blocks.size() - 1);
    }

    @Override
    public AlphaView snapshot() {
      return this;
    }

    @Override
    public OptionalLong nextCommitteeChangeAfter(long height) {
      return IntStream.range((int) height + 1, blocks.size())
          .filter(h -> !blocks.get(h).nextCommittee().equals(blocks.get(h - 1).nextCommittee()))
          .asLongStream()
          .findFirst();
    }
  }

  public TestChains(Committee committee, long deltaMin) {
    this(origins(committee, deltaMin));
  }

  public TestChains(List<ChainOrigin> origins) {
    alpha = ChainHead.genesis(origins.get(0));
    delta = ChainHead.genesis(origins.get(1));
    alphaHeads.add(alpha);
    view.blocks.add(new AlphaBlock(0, alpha.hash(), alpha.origin().founders(), Optional.empty()));
  }

  /** Creates chains with other parameters than {@link #PARAMETERS}. */
  public static TestChains with(Committee committee, ChainParameters parameters) {
    return new TestChains(
        origins(committee, 0).stream()
            .map(o -> Records.with(o, "parameters", parameters))
            .toList());
  }

  /** Creates both chains for testnet g0. Every validator starts with {@link #START_BALANCE}. */
  public static List<ChainOrigin> origins(Committee committee, long deltaMin) {
    return origins(committee, deltaMin, 0);
  }

  /** Also funds so many accounts that cannot sign. */
  public static List<ChainOrigin> origins(Committee committee, long deltaMin, int others) {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    for (int i = 0; i < others; i++) {
      accounts.put(new PublicKey(hash("account " + i).bytes()), new Account(START_BALANCE, 0));
    }
    committee.keys().forEach(k -> accounts.put(k, new Account(START_BALANCE, 0)));
    ChainState alphaState = ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, accounts);
    ChainState deltaState = ChainState.of(NetworkId.TESTNET, ChainKind.DELTA, accounts);
    GenesisHeader alpha =
        header(ChainKind.ALPHA, committee, alphaState, deltaMin, Optional.empty());
    GenesisHeader delta =
        header(
            ChainKind.DELTA,
            committee,
            deltaState,
            deltaMin,
            Optional.of(new BlockId(0, alpha.hash())));
    return List.of(
        new ChainOrigin(alpha, PARAMETERS, committee, alphaState),
        new ChainOrigin(delta, PARAMETERS, committee, deltaState));
  }

  private static GenesisHeader header(
      ChainKind kind,
      Committee committee,
      ChainState state,
      long deltaMin,
      Optional<BlockId> anchor) {
    return new GenesisHeader(
        NetworkId.TESTNET,
        0,
        kind,
        Optional.empty(),
        hash("parameters"),
        committee.hash(),
        state.root(),
        deltaMin,
        anchor);
  }

  /**
   * Adds an Alpha block with these transactions, all of which must be valid. The first member
   * proposes it.
   */
  public CertifiedBlock alphaBlock(SignedTransaction... transactions) {
    return acceptAlpha(certify(alpha, build(alpha, transactions)));
  }

  public CertifiedBlock acceptAlpha(CertifiedBlock block) {
    LedgerStep step = Ledger.apply(alpha, block, view, VERIFIER);
    assertThat(step).isInstanceOf(LedgerStep.Applied.class);
    LedgerStep.Applied applied = (LedgerStep.Applied) step;
    alpha = applied.head();
    alphaBlocks.add(block);
    alphaHeads.add(alpha);
    view.blocks.add(
        new AlphaBlock(
            alpha.height(), alpha.hash(), alpha.committee(), block.block().header().upgrade()));
    return block;
  }

  public CertifiedBlock deltaBlock(SignedTransaction... transactions) {
    return acceptDelta(certify(delta, build(delta, transactions)));
  }

  public CertifiedBlock acceptDelta(CertifiedBlock block) {
    LedgerStep step = Ledger.apply(delta, block, view, VERIFIER);
    assertThat(step).isInstanceOf(LedgerStep.Applied.class);
    delta = ((LedgerStep.Applied) step).head();
    deltaBlocks.add(block);
    return block;
  }

  public Block build(ChainHead head, SignedTransaction... transactions) {
    BuiltBlock built =
        BlockBuilder.build(
            head,
            view,
            head.committee().keys().get(0),
            1000 + head.height() * 400,
            List.of(transactions),
            VERIFIER);
    assertThat(built).isInstanceOf(BuiltBlock.Built.class);
    Selection selection = ((BuiltBlock.Built) built).selection();
    assertThat(selection.refused()).isEmpty();
    return ((BuiltBlock.Built) built).block();
  }

  /** Returns the block with another value in one field of its header. */
  public static Block edit(Block block, String field, Object value) {
    return new Block(Records.with(block.header(), field, value), block.transactions());
  }

  BlockVerdict verdict(ChainHead head, Block block) {
    return BlockRules.validateAndExecute(head, block, view, VERIFIER);
  }

  /** Returns the rejection code of a block, which must be invalid after this head. */
  String code(ChainHead head, Block block) {
    return ((BlockVerdict.Invalid) verdict(head, block)).rejection().code();
  }

  /** Stores Alpha's genesis and all its blocks. */
  public void storeAlpha(BlockStore store) {
    store.initialize(alpha.origin());
    for (CertifiedBlock block : alphaBlocks) {
      ChainHead head = alphaHeads.get((int) block.block().height());
      store.append(block, head.committee(), head.state());
    }
  }

  /** Returns a store with a chain's blocks so far, which is only good for blocks and proofs. */
  public BlockStore inMemory(ChainKind kind) {
    SimStore store = new SimStore();
    ChainHead head = kind == ChainKind.ALPHA ? alpha : delta;
    (kind == ChainKind.ALPHA ? alphaBlocks : deltaBlocks)
        .forEach(block -> store.append(block, head.committee(), head.state()));
    return store;
  }

  /** Returns blocks as a node serves them with all their certificates. */
  public static List<CommittedBlock> committed(List<CertifiedBlock> blocks) {
    return blocks.stream().map(CommittedBlock::of).toList();
  }

  /** Returns consecutive blocks with the certificate of only the last. */
  public static BlockBatch batch(List<CertifiedBlock> blocks) {
    return new BlockBatch(
        blocks.stream().limit(blocks.size() - 1).map(CertifiedBlock::block).toList(),
        blocks.getLast());
  }

  public void alphaTo(long height) {
    while (alpha.height() < height) {
      alphaBlock();
    }
  }

  /** Returns a certificate signed by the smallest quorum of the head's committee. */
  public static CertifiedBlock certify(ChainHead head, Block block) {
    int quorum = (int) Quorum.agreementNeeded(head.committee().size());
    return certify(head.chain(), block, head.committee().keys().subList(0, quorum));
  }

  public static CertifiedBlock certify(ChainId chain, Block block, List<PublicKey> signers) {
    return new CertifiedBlock(block, commit(chain, block.height(), 0, block.hash(), signers));
  }

  public static CommitCertificate commit(
      ChainId chain, long height, int round, Hash value, List<PublicKey> signers) {
    return CommitCertificate.of(
        height,
        round,
        value,
        signers.stream()
            .map(
                key -> {
                  Vote vote = new Vote(VoteType.PRECOMMIT, height, round, Optional.of(value), key);
                  return new VoteSignature(key, Actors.pair(key).sign(vote.signingBytes(chain)));
                })
            .toList());
  }

  /** Signs a transaction with the sender's next sequence number in the head's state. */
  public static SignedTransaction sign(ChainHead head, KeyPair sender, Payload payload) {
    return sign(
        head.chain(), sender, head.state().account(sender.publicKey()).nextSequence(), payload);
  }

  /** Returns the commit certificate of a sole validator. */
  public static CommitCertificate commit(Header header, KeyPair sole) {
    Vote vote =
        new Vote(
            VoteType.PRECOMMIT, header.height(), 0, Optional.of(header.hash()), sole.publicKey());
    return CommitCertificate.of(
        header.height(),
        0,
        header.hash(),
        List.of(new VoteSignature(sole.publicKey(), sole.sign(vote.signingBytes(header.chain())))));
  }

  public static SignedTransaction sign(
      ChainId chain, KeyPair sender, long sequence, Payload payload) {
    return SignedTransaction.sign(
        new Transaction(chain, sender.publicKey(), sequence, payload), sender);
  }

  public static Payload pay(PublicKey to, long amount) {
    return new Payload.TransferPublic(to, amount);
  }

  /** Returns an idempotent transfer. */
  public static Payload.TransferPublic payOnce(PublicKey to, long amount, String idempotencyKey) {
    return new Payload.TransferPublic(
        to, amount, Bytes.EMPTY, Receipt.nonceOf(idempotencyKey), 0, true, Long.MAX_VALUE);
  }

  public static Payload.TransferPublic payUntil(PublicKey to, long amount, long lastValidHeight) {
    return new Payload.TransferPublic(
        to, amount, Bytes.EMPTY, Bytes.EMPTY, lastValidHeight, false, Long.MAX_VALUE);
  }

  /** Returns valid terms for an upgrade to {@link Actors#TARGET}. */
  public ProposalTerms terms(long activation) {
    return TermsBuilder.from(alpha.chain(), Actors.TARGET).activation(activation).build();
  }

  /**
   * Runs an upgrade that {@code committee(4, 1)} approves, after which only validator 4 remains.
   */
  public Hash splitAt(long activation) {
    return upgrade(terms(activation), List.of(1, 2, 3, 5));
  }

  /**
   * Runs an upgrade. Validator 1 proposes the terms, the given validators vote Yes in the following
   * block, and the chain advances to the activation height.
   */
  public Hash upgrade(ProposalTerms terms, List<Integer> yes) {
    SignedTransaction submit = sign(alpha, Actors.pair(1), new Payload.SubmitProposal(terms));
    alphaBlock(submit);
    Hash id = terms.id(alpha.chain(), Actors.v(1), submit.transaction().sequence());
    alphaBlock(
        yes.stream()
            .map(i -> sign(alpha, Actors.pair(i), new Payload.CastVote(id, Ballot.YES)))
            .toArray(SignedTransaction[]::new));
    alphaTo(terms.activationHeight());
    return id;
  }

  /** Returns a forged state in which a closed proposal is replaced, as no block could do. */
  public static ChainState rewritten(ChainState state, Proposal proposal) {
    ChainState governed =
        ChainState.empty(state.network(), state.kind())
            .with(new TreeMap<>(), state.governance().with(proposal));
    List<StateTree> trees = new ArrayList<>(governed.trees());
    trees.set(0, state.trees().getFirst());
    return ChainState.of(state.network(), state.kind(), trees);
  }

  /** Returns the state key of a testnet account. */
  public static StateKey accountKey(ChainKind kind, PublicKey owner) {
    return new StateKey(
        Mappings.program(kind), Mappings.ACCOUNT, new Address(NetworkId.TESTNET, owner).toString());
  }

  /** Proves one of a chain's blocks, which must be listed from block 1 on, under a later one. */
  public static AncestorProof prove(List<CertifiedBlock> blocks, long height, long under) {
    List<Header> headers = blocks.stream().limit(under).map(one -> one.block().header()).toList();
    List<Hash> leaves =
        headers.stream()
            .limit(under - 1)
            .map(one -> MerkleTree.leafHash(one.hash().bytes()))
            .toList();
    int index = (int) height - 1;
    return new AncestorProof(
        BlockId.of(headers.get(index)),
        headers.getLast(),
        MerkleTree.auditPaths(leaves).apply(index));
  }
}
