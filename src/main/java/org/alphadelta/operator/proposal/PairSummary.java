package org.alphadelta.operator.proposal;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.ChainApi.MemberJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.AccountTotals;

/** The members, parameters and totals of a chain pair: one side of {@code UpgradeChanges}. */
public record PairSummary(
    NetworkId network,
    int generation,
    List<MemberJson> members,
    @Numeric long deltaMinAlphaBlocks,
    Chain alpha,
    Chain delta) {

  /**
   * One chain. An empty value is unknown.
   *
   * @param supply the sum of all balances, in credits
   * @param height the height of the source chain at which the accounts were counted
   */
  public record Chain(
      Optional<ParametersJson> parameters,
      @Numeric Optional<Long> accounts,
      Optional<Long> supply,
      Optional<Long> height) {
    private static final Chain UNKNOWN =
        new Chain(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Describes running chains, with their present accounts. */
  public static PairSummary ofRunning(SourcePair source, AccountCounts counts) {
    GenesisPair pair = source.pair();
    return of(
        pair.alpha().parameters(),
        source.members(),
        ofRunning(source, ChainKind.ALPHA, counts),
        ofRunning(source, ChainKind.DELTA, counts));
  }

  private static Chain ofRunning(SourcePair source, ChainKind kind, AccountCounts counts) {
    Optional<SupplyJson> now = counts.fetchSupply(source.pair().id().chain(kind));
    return new Chain(
        Optional.of(ParametersJson.of(source.parameters(kind))),
        now.map(SupplyJson::accounts),
        now.map(SupplyJson::supply),
        now.map(SupplyJson::height));
  }

  /** Describes the chains that these parameter files would start. */
  public static PairSummary ofProposed(
      GenesisParameters alpha, GenesisParameters delta, AccountCounts counts) {
    List<Optional<AccountTotals>> totals = counts.sumGenesisAccounts(List.of(alpha, delta));
    return of(
        alpha,
        alpha.committee(),
        ofProposed(alpha, totals.getFirst()),
        ofProposed(delta, totals.getLast()));
  }

  private static Chain ofProposed(GenesisParameters parameters, Optional<AccountTotals> totals) {
    return new Chain(
        Optional.of(ParametersJson.of(parameters.chain())),
        totals.map(AccountTotals::accounts).or(() -> parameters.stored().map(AccountsRoot::count)),
        totals.map(AccountTotals::supply),
        Optional.empty());
  }

  /** Describes proposed chains as far as the terms do, without the parameter files. */
  public static PairSummary ofProposed(TermsJson terms) {
    return new PairSummary(
        terms.targetNetwork(),
        terms.targetGeneration(),
        terms.successor().members(),
        terms.deltaMinAlphaBlocks(),
        Chain.UNKNOWN,
        Chain.UNKNOWN);
  }

  private static PairSummary of(
      GenesisParameters common, Committee members, Chain alpha, Chain delta) {
    return new PairSummary(
        common.network(),
        common.generation(),
        CommitteeJson.of(common.network(), members).members(),
        common.deltaMinAlphaBlocks(),
        alpha,
        delta);
  }

  /** Returns this summary with the accounts and the supply of {@code source}. */
  public PairSummary withAccountsOf(PairSummary source) {
    return new PairSummary(
        network,
        generation,
        members,
        deltaMinAlphaBlocks,
        withAccountsOf(alpha, source.alpha),
        withAccountsOf(delta, source.delta));
  }

  private static Chain withAccountsOf(Chain target, Chain source) {
    return new Chain(target.parameters, source.accounts, source.supply, source.height);
  }
}
