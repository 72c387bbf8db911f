package org.alphadelta.node.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ChangeVote;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.VoteKey;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * A few correctly signed blocks of both chains of a testnet, built from fixed seeds. Validators v1
 * to v4 are governors, and v5 is public.
 *
 * <p>There is one proposal. v1 and v2 voted Yes, and v4 voted No. v1 is ready, but v2 computed
 * other genesis hashes. v2 has also proposed to remove v5.
 */
final class SmallWorld {
  static final NetworkId NETWORK = NetworkId.TESTNET;
  static final ChainParameters PARAMETERS =
      new ChainParameters(400, 25, 12, 5, 1000, 0, 10, 0, 0, 0);

  final Committee committee;
  final GenesisPair pair;
  final GenesisPair successor;
  final Proposal proposal;
  final ChangeProposal change;
  final GovernanceState governance;
  final SortedMap<PublicKey, Account> accounts = new TreeMap<>();
  final SignedTransaction transfer;
  final SignedTransaction vote;
  final List<CertifiedBlock> alpha = new ArrayList<>();
  final List<CertifiedBlock> delta = new ArrayList<>();

  SmallWorld() {
    committee = Actors.named(Actors.committee(4, 1), 4, "dave");
    pair = pair(0, Optional.empty(), committee);
    successor =
        pair(
            1, Optional.of(pair.alpha().hash()), Actors.committee(List.of(1, 2, 3, 5), List.of(6)));
    ProposalTerms terms = terms();
    Hash id = terms.id(chain(ChainKind.ALPHA), Actors.v(1), 0);
    proposal =
        new Proposal(
            id,
            terms,
            Actors.v(1),
            0,
            1,
            26,
            new BallotCount(2, 1, 0),
            BallotCount.NONE,
            ProposalStatus.OPEN);
    transfer = signed(ChainKind.ALPHA, 2, 0, new Payload.TransferPublic(Actors.v(6), 250));
    vote = signed(ChainKind.ALPHA, 4, 0, new Payload.CastVote(id, Ballot.NO));
    ValidatorChange remove = new ValidatorChange.Remove(Actors.v(5), Optional.empty());
    change =
        new ChangeProposal(
            remove.id(chain(ChainKind.ALPHA), Actors.v(2), 1),
            remove,
            Actors.v(2),
            2,
            27,
            List.of(new ChangeVote(Actors.v(2), Ballot.YES, 3)),
            List.of(),
            0,
            ChangeStatus.OPEN,
            0);
    governance = governance(id).with(change);
    accounts.put(Actors.v(1), new Account(1_000_000, 1));
    accounts.put(Actors.v(2), new Account(999_740, 2));
    accounts.put(Actors.v(6), new Account(250, 0));
    makeBlocks(terms, id);
  }

  /** Returns the key of validator {@code v1} to {@code v6}. */
  KeyPair key(int validator) {
    return Actors.pair(validator);
  }

  ChainId chain(ChainKind kind) {
    return pair.id().chain(kind);
  }

  List<SignedAttestation> attestations() {
    return Pairs.attestations(pair, 1, 3).stream()
        .sorted(Comparator.comparing(signed -> signed.attestation().governor()))
        .toList();
  }

  ChainState state(ChainKind kind) {
    return ChainState.empty(NETWORK, kind)
        .with(accounts, kind == ChainKind.ALPHA ? governance : GovernanceState.EMPTY);
  }

  /** Returns a well-formed upgrade certificate, although its proposal was never approved. */
  UpgradeCertificate certificate() {
    CertifiedBlock last = alpha.get(alpha.size() - 1);
    return new UpgradeCertificate(
        pair.alpha().header(),
        committee,
        attestations(),
        proposal.id(),
        proposal.terms(),
        proposal.proposer(),
        proposal.sequence(),
        List.of(vote),
        Committee.EMPTY,
        last.block().header(),
        last.certificate(),
        List.of());
  }

  SignedTransaction signed(ChainKind kind, int sender, long sequence, Payload payload) {
    return SignedTransaction.sign(
        new Transaction(chain(kind), Actors.v(sender), sequence, payload), key(sender));
  }

  private GenesisPair pair(int generation, Optional<Hash> predecessor, Committee members) {
    List<GenesisAccount> owners =
        List.of(
            new GenesisAccount(Actors.v(1), 1_000_000), new GenesisAccount(Actors.v(2), 1_000_000));
    return GenesisGenerator.generatePair(
        GenesisParameters.of(NETWORK, generation, ChainKind.ALPHA, PARAMETERS, 3, members, owners),
        GenesisParameters.of(NETWORK, generation, ChainKind.DELTA, PARAMETERS, 3, members, owners),
        predecessor);
  }

  private ProposalTerms terms() {
    return Records.with(Pairs.terms(pair, successor, 40), "minGovernorValidators", 3);
  }

  private GovernanceState governance(Hash id) {
    Readiness ready = new Readiness(successor.alpha().hash(), successor.delta().hash(), 2);
    Readiness other = new Readiness(pair.alpha().hash(), pair.delta().hash(), 2);
    Hash elsewhere = Sha256.plain(Bytes.utf8("a transaction of another block"));
    return GovernanceState.EMPTY
        .with(proposal)
        .with(new VoteKey(id, Actors.v(1)), new CastBallot(Ballot.YES, 2, elsewhere))
        .with(new VoteKey(id, Actors.v(2)), new CastBallot(Ballot.YES, 2, elsewhere))
        .with(new VoteKey(id, Actors.v(4)), new CastBallot(Ballot.NO, 2, vote.id()))
        .with(new VoteKey(id, Actors.v(1)), ready)
        .with(new VoteKey(id, Actors.v(2)), other);
  }

  private void makeBlocks(ProposalTerms terms, Hash id) {
    SignedTransaction submit = signed(ChainKind.ALPHA, 1, 0, new Payload.SubmitProposal(terms));
    SignedTransaction ready =
        signed(
            ChainKind.ALPHA,
            1,
            1,
            new Payload.AttestReadiness(id, terms.alphaExpectedHash(), terms.deltaExpectedHash()));
    alpha.add(block(ChainKind.ALPHA, 1, List.of(submit), List.of(1, 2, 3, 4), Optional.empty()));
    alpha.add(
        block(ChainKind.ALPHA, 2, List.of(ready, vote), List.of(1, 2, 3, 5), Optional.empty()));
    alpha.add(block(ChainKind.ALPHA, 3, List.of(transfer), List.of(1, 2, 3, 5), Optional.empty()));
    BlockId anchor = new BlockId(3, alpha.get(2).block().hash());
    delta.add(block(ChainKind.DELTA, 1, List.of(), List.of(1, 2, 3, 4), Optional.of(anchor)));
  }

  private CertifiedBlock block(
      ChainKind kind,
      long height,
      List<SignedTransaction> transactions,
      List<Integer> signers,
      Optional<BlockId> anchor) {
    List<CertifiedBlock> before = kind == ChainKind.ALPHA ? alpha : delta;
    Hash previous =
        before.isEmpty() ? pair.of(kind).hash() : before.get(before.size() - 1).block().hash();
    Header header =
        new Header(
            chain(kind),
            height,
            1_790_000_000_000L + 400 * height,
            previous,
            Block.transactionRoot(transactions),
            Sha256.plain(Bytes.utf8("state after " + height)),
            committee.hash(),
            committee.hash(),
            Actors.v(1),
            Optional.empty(),
            anchor,
            Optional.empty(),
            0,
            MerkleTree.root(
                before.stream()
                    .map(earlier -> MerkleTree.leafHash(earlier.block().hash().bytes()))
                    .toList()));
    List<PublicKey> keys = signers.stream().map(Actors::v).toList();
    return TestChains.certify(chain(kind), new Block(header, transactions), keys);
  }

  /** Returns the values for the placeholders in {@link SampleRequests}. */
  Map<String, String> places() {
    return Map.of(
        "proposal", proposal.id().hex(),
        "change", change.id().hex(),
        "transaction", transfer.id().hex(),
        "address", new Address(NETWORK, Actors.v(2)).toString(),
        "voter", new Address(NETWORK, Actors.v(1)).toString(),
        "next", Actors.v(7).hex(),
        "signed_transaction", transfer.canonical().hex(),
        "terms", proposal.terms().canonical().hex(),
        "parameters", successor.alpha().parameters().canonical().hex(),
        "upgrade", proposal.id().hex());
  }
}
