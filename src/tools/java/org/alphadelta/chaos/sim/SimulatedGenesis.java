package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * The Alpha and Delta genesis blocks of a simulated network, created by the real genesis generator.
 * If the simulation includes an upgrade, this record also holds the upgrade proposal, the votes on
 * it and the genesis blocks of the new chains.
 */
record SimulatedGenesis(
    GenesisPair pair,
    ChainOrigin alpha,
    ChainOrigin delta,
    List<PlannedTransaction> planned,
    Optional<GenesisPair> successor) {
  private static final NetworkId NETWORK = NetworkId.DEVNET;
  private static final long BALANCE = 1_000;
  private static final int VOTING = 8;
  private static final int FREEZE = 1;

  /** A transaction that is available to all proposers from {@code fromHeight} on. */
  record PlannedTransaction(SignedTransaction transaction, long fromHeight) {}

  SimulatedGenesis {
    planned = List.copyOf(planned);
  }

  ChainOrigin origin(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  List<SignedTransaction> candidates(ChainKind kind, long height) {
    return kind == ChainKind.DELTA
        ? List.of()
        : planned.stream()
            .filter(w -> w.fromHeight() <= height)
            .map(PlannedTransaction::transaction)
            .toList();
  }

  /**
   * Returns the genesis of a network with this committee on both chains. No transactions are
   * planned for the network.
   */
  static SimulatedGenesis quiet(Committee members, long deltaMin) {
    return of(pair(0, members, deltaMin, Optional.empty()));
  }

  /**
   * Returns the genesis of the new network that the upgrade creates. No transactions are planned
   * for that network.
   */
  SimulatedGenesis next() {
    return of(successor.orElseThrow());
  }

  private static SimulatedGenesis of(GenesisPair pair) {
    return new SimulatedGenesis(
        pair,
        GenesisGenerator.origin(pair.alpha()),
        GenesisGenerator.origin(pair.delta()),
        List.of(),
        Optional.empty());
  }

  /**
   * Returns the minimum number of blocks between the block that includes an upgrade proposal and
   * the proposal's activation height.
   */
  static long leastNotice(int members) {
    return VOTING + FREEZE + members;
  }

  /**
   * Returns the genesis {@code quiet} with the transactions of an upgrade planned on top. The first
   * voter proposes the upgrade, and all voters vote Yes and form the committee of the new chains.
   *
   * @param fromHeights the height from which each voter's vote is available to proposers
   * @param nextMin the lowest height of the new Alpha chain that the new Delta chain's first block
   *     may refer to
   */
  static SimulatedGenesis upgrade(
      SimulatedGenesis quiet,
      List<Signer> voters,
      List<Long> fromHeights,
      long activation,
      long nextMin) {
    List<Member> members =
        voters.stream()
            .map(v -> quiet.pair.committee().member(v.publicKey()).orElseThrow())
            .toList();
    ChainId alpha = quiet.pair.alpha().header().chain();
    GenesisPair next =
        pair(1, Committee.of(members), nextMin, Optional.of(quiet.pair.alpha().hash()));
    ProposalTerms terms = terms(next, activation);
    PublicKey proposer = voters.getFirst().publicKey();
    Hash id = terms.id(alpha, proposer, 0);
    List<PlannedTransaction> planned = new ArrayList<>();
    planned.add(planned(alpha, voters.getFirst(), 0, new Payload.SubmitProposal(terms), 0));
    for (int i = 0; i < voters.size(); i++) {
      Payload vote = new Payload.CastVote(id, Ballot.YES);
      planned.add(planned(alpha, voters.get(i), i == 0 ? 1 : 0, vote, fromHeights.get(i)));
    }
    return new SimulatedGenesis(quiet.pair, quiet.alpha, quiet.delta, planned, Optional.of(next));
  }

  private static PlannedTransaction planned(
      ChainId chain, Signer sender, long sequence, Payload payload, long fromHeight) {
    Transaction transaction = new Transaction(chain, sender.publicKey(), sequence, payload);
    return new PlannedTransaction(SignedTransaction.sign(transaction, sender), fromHeight);
  }

  private static ProposalTerms terms(GenesisPair next, long activation) {
    return new ProposalTerms(
        NETWORK,
        NETWORK,
        1,
        activation,
        next.alpha().hash(),
        next.alpha().parameters().cid(),
        next.delta().hash(),
        next.delta().parameters().cid(),
        next.alpha().header().deltaMinAlphaBlocks(),
        1,
        0,
        false,
        next.alpha().header(),
        next.delta().header(),
        next.committee());
  }

  private static GenesisPair pair(
      int generation, Committee members, long deltaMin, Optional<Hash> predecessor) {
    return GenesisGenerator.pair(
        parameters(generation, ChainKind.ALPHA, members, deltaMin),
        parameters(generation, ChainKind.DELTA, members, deltaMin),
        predecessor);
  }

  private static GenesisParameters parameters(
      int generation, ChainKind kind, Committee members, long deltaMin) {
    var chain =
        new ChainParameters(100, VOTING, FREEZE + members.size(), FREEZE, 10_000, 1, 1, 0, 0, 0);
    List<GenesisAccount> accounts =
        members.keys().stream().map(k -> new GenesisAccount(k, BALANCE)).toList();
    return GenesisParameters.of(NETWORK, generation, kind, chain, deltaMin, members, accounts);
  }
}
