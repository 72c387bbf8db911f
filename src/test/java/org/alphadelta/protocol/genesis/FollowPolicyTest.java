package org.alphadelta.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests joining after two upgrades. Validators 1, 2 and 3 approved the upgrade from testnet g0 to
 * g1, and validator 4 did not. Validators 1, 2, 3 and the new 5 then approved the upgrade to
 * mainnet.
 */
class FollowPolicyTest {
  private static final Committee NEXT = Actors.committee(List.of(1, 2, 3, 5), List.of());
  private static final GenesisPair SOURCE = TestGenesis.testnet(0, Actors.committee(4, 0));
  private static final TestGenesis.Upgrade FIRST =
      TestGenesis.upgrade(SOURCE, NetworkId.TESTNET, 1, NEXT, List.of(1, 2, 3));
  private static final TestGenesis.Upgrade SECOND =
      TestGenesis.upgrade(FIRST.target(), NetworkId.MAINNET, 0, NEXT, List.of(1, 2, 3, 5));
  private static final Succession LINE =
      new Succession(Pairs.pins(SOURCE), List.of(FIRST.certificate(), SECOND.certificate()));

  /**
   * Validator 0 means a node without a validator key. {@code signedIn} is the testnet generation in
   * which the node has signed.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an observer goes to the newest generation     | true  | true  | 0 | none | 2
          a stranger's validator too                    | true  | true  | 9 | none | 2
          whoever is told to stay stays                 | false | true  | 0 | none | 0
          no build goes to a network that it cannot run | true  | false | 0 | none | 1
          a No voter keeps its chain                    | true  | true  | 4 | none | 0
          a No voter that is recovered on g1 goes on    | true  | false | 4 | 1    | 1
          a Yes voter with an empty home joins          | true  | true  | 1 | none | 2
          a Yes voter that signed leaves by its upgrade | true  | true  | 1 | 0    | 0
          also where it is a member since that upgrade  | true  | true  | 5 | 1    | 1
          """)
  void aNodeJoinsTheNewestGenerationThatIsItsOwn(
      String promise, boolean follows, boolean runsMainnet, int key, String signedIn, int joined) {
    FollowRule rule =
        new FollowRule(
            follows,
            key == 0 ? Optional.empty() : Optional.of(new ValidatorId(Actors.v(key))),
            network -> runsMainnet || network != NetworkId.MAINNET,
            false);
    assertThat(
            followPolicy(rule, key, Optional.empty())
                .upgradesToJoin(LINE, pair -> signedIn.equals(String.valueOf(pair.generation()))))
        .as(promise)
        .isEqualTo(LINE.prefix(joined));
  }

  private static FollowRule following(int validator) {
    return new FollowRule(
        true, Optional.of(new ValidatorId(Actors.v(validator))), any -> true, false);
  }

  private static FollowPolicy followPolicy(
      FollowRule rule, int key, Optional<GenesisPairId> current) {
    return new FollowPolicy(
        rule,
        key == 0 ? Optional.empty() : Optional.of(ValidatorKeys.of(Actors.pair(key))),
        LINE.pinned(),
        current);
  }

  @Test
  void pairsBeforeTheCurrentOneAreLeftAndAllOthersAwaited() {
    FollowPolicy moved = followPolicy(following(1), 1, Optional.of(FIRST.target().id()));

    assertThat(
            Stream.of(SOURCE, FIRST.target(), SECOND.target())
                .map(pair -> moved.statusOf(pair.id())))
        .containsExactly(PairStatus.LEFT, PairStatus.CURRENT, PairStatus.AWAITED);
    assertThat(PairStatus.of(SOURCE.id(), Optional.empty())).isEqualTo(PairStatus.AWAITED);
  }

  @Test
  void anInvalidBlockAboveASplitStopsOnlyARemainingValidatorAndReachesNoArchive() {
    GenesisPair source = Pairs.testnet(4);
    Optional<GenesisPairId> current = Optional.of(source.id());
    TestChains chains = Pairs.chains(source);
    FollowRule testnetOnly = new FollowRule(false, Optional.empty(), any -> false, false);
    FollowPolicy sentry = followPolicy(testnetOnly, 0, current);
    assertThat(sentry.shouldInvalidBlockStopNode(source.id(), chains.alpha)).isTrue();

    ProposalTerms terms = Pairs.terms(source, Pairs.successor(source, 3, 1000), 30);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));

    assertThat(sentry.shouldInvalidBlockStopNode(source.id(), chains.alpha)).isFalse();
    assertThat(
            followPolicy(following(4), 4, current)
                .shouldInvalidBlockStopNode(source.id(), chains.alpha))
        .isTrue();
    FollowRule archive = new FollowRule(false, Optional.empty(), any -> false, true);
    assertThat(sentry.stopsChainsAtUpgrade(source.id(), chains.alpha)).isFalse();
    assertThat(followPolicy(archive, 0, current).stopsChainsAtUpgrade(source.id(), chains.alpha))
        .isTrue();
  }

  @Test
  void aStandbyGoesByItsIdentityAndAReplacedValidatorByItsKey() {
    assertThat(followPolicy(following(4), 0, Optional.empty()).upgradesToJoin(LINE, pair -> false))
        .as("the standby of a remaining validator")
        .isEqualTo(LINE.prefix(0));
    for (int identity : List.of(1, 4)) {
      assertThat(
              followPolicy(following(identity), 9, Optional.empty())
                  .upgradesToJoin(LINE, SOURCE.id()::equals))
          .as("replaced by a Yes voter or a remaining validator")
          .isEqualTo(LINE);
    }
  }

  @Test
  void aRemainingValidatorGoesOnOnlyIfItHasMoved() {
    assertThat(
            followPolicy(following(4), 4, Optional.of(SOURCE.id()))
                .upgradesToJoin(LINE, pair -> true))
        .isEqualTo(LINE.prefix(0));
    assertThat(
            followPolicy(following(4), 4, Optional.of(FIRST.target().id()))
                .upgradesToJoin(LINE, pair -> pair.network() == NetworkId.TESTNET))
        .isEqualTo(LINE);
  }

  @Test
  void anUpgradedValidatorFollowsALaterUpgradeInWhichItHadNoVote() {
    TestGenesis.Upgrade out =
        TestGenesis.upgrade(SOURCE, NetworkId.TESTNET, 1, NEXT, List.of(1, 2, 3, 4));
    TestGenesis.Upgrade later =
        TestGenesis.upgrade(out.target(), NetworkId.TESTNET, 2, NEXT, List.of(1, 2, 3, 5));
    Succession line =
        new Succession(Pairs.pins(SOURCE), List.of(out.certificate(), later.certificate()));
    FollowPolicy rule = followPolicy(following(4), 4, Optional.empty());

    assertThat(rule.upgradesToJoin(line, pair -> pair.generation() == 0))
        .as("before it")
        .isEqualTo(line.prefix(0));
    assertThat(rule.upgradesToJoin(line.prefix(1), pair -> true))
        .as("its own step")
        .isEqualTo(line.prefix(0));
    assertThat(rule.upgradesToJoin(line, pair -> pair.generation() < 2)).isEqualTo(line);
  }

  @ParameterizedTest(name = "validator {0} with {1}")
  @CsvSource({
    "4, disabled, false, false, false",
    "4, disabled split, true, false, false",
    "4, disabled stuck, true, true, false",
    "9, disabled stuck, false, false, false",
    "4, split stuck, false, false, false",
    "4, marked, false, false, true",
    "4, marked retired, false, false, false",
    "1, marked, false, false, false"
  })
  void openChainsAreLeftAfterARecoveryOrAChoice(
      int key, String facts, boolean afterRecovery, boolean skipsClosing, boolean byChoice) {
    UpgradeCertificate upgrade = FIRST.certificate();
    var source =
        new FollowPolicy.OpenSource(
            facts.contains("disabled")
                ? Optional.of(DisabledReason.RECOVERED_LATER)
                : Optional.empty(),
            Optional.of(upgrade.activation().height() + (facts.contains("marked") ? 0 : 1)),
            facts.contains("retired"),
            facts.contains("split"),
            facts.contains("stuck"));
    FollowPolicy policy = followPolicy(following(key), key, Optional.of(SOURCE.id()));

    assertThat(policy.followsAfterRecovery(upgrade, source)).isEqualTo(afterRecovery);
    assertThat(policy.skipsClosingBlock(upgrade, source)).isEqualTo(skipsClosing);
    assertThat(policy.followsByEarlierChoice(upgrade, source)).isEqualTo(byChoice);
  }
}
