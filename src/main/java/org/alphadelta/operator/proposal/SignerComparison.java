package org.alphadelta.operator.proposal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.signer.policy.ShownUpgrade;
import org.alphadelta.signer.store.GenesisCopies;
import org.alphadelta.signer.store.SignerHome;

/**
 * Both sides of an upgrade, from files that a remote signer has verified.
 *
 * @param hasTargetGenesis if false, {@code after} has only the facts of the proposal's terms
 */
public record SignerComparison(PairSummary before, PairSummary after, boolean hasTargetGenesis) {
  private static final AccountCounts LISTED =
      new AccountCounts(Optional.empty(), List.of(), Duration.ZERO);

  /** Returns empty if the node has not sent the genesis of the source chains. */
  public static Optional<SignerComparison> read(SignerHome home, ShownUpgrade upgrade) {
    SignerHome.View state = home.readView();
    List<ChainId> served = state.chainIds().chains();
    GenesisCopies copies = new GenesisCopies(home);
    Optional<GenesisPair> source =
        copies.findPair(upgrade.source().genesis(), served.stream().map(ChainId::genesis).toList());
    Optional<GenesisPair> target =
        copies.findPair(upgrade.target()).filter(pair -> GenesisGenerator.check(pair).isEmpty());
    if (source.isEmpty()) {
      return Optional.empty();
    }
    Committee voters =
        upgrade
            .voters()
            .or(() -> state.findChangedCommittee(upgrade.source()))
            .orElse(source.get().committee());
    PairSummary after =
        target
            .map(
                pair ->
                    PairSummary.ofProposed(
                        pair.alpha().parameters(), pair.delta().parameters(), LISTED))
            .orElseGet(() -> PairSummary.ofProposed(TermsJson.of(upgrade.terms())));
    return Optional.of(
        new SignerComparison(
            PairSummary.ofRunning(new SourcePair(source.get(), voters), LISTED),
            after,
            target.isPresent()));
  }
}
