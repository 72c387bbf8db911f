package org.alphadelta.operator.proposal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.serve.GenesisCopies;
import org.alphadelta.signer.serve.ShownUpgrade;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.FollowedCommittee;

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
    List<ChainId> served = home.readChains().chains();
    GenesisCopies copies = new GenesisCopies(home);
    Optional<GenesisPair> source =
        copies.findPair(upgrade.source().genesis(), served.stream().map(ChainId::genesis).toList());
    Optional<GenesisPair> target =
        copies.findPair(upgrade.target()).filter(pair -> GenesisGenerator.check(pair).isEmpty());
    if (source.isEmpty()) {
      return Optional.empty();
    }
    Committee voters = findVoters(home, upgrade).orElse(source.get().committee());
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

  private static Optional<Committee> findVoters(SignerHome home, ShownUpgrade upgrade) {
    return upgrade
        .voters()
        .or(
            () ->
                new FollowedCommittee(new ReadOnlyDisk(), home.layout(), upgrade.source())
                    .read()
                    .map(CommitteeChange::next));
  }
}
