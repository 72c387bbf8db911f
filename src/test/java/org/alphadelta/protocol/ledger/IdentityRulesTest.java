package org.alphadelta.protocol.ledger;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;

/** The chain after an upgrade, before which validator 4 had rotated to key 6. */
class IdentityRulesTest {
  private static final ValidatorId FOURTH = new ValidatorId(v(4));
  private static final Committee FOUNDERS =
      Actors.named(Actors.rotated(Actors.committee(4, 0), 4, 6), 6, "dora");
  private static final GenesisPair PAIR =
      Pairs.pair(1, FOUNDERS, 1, Optional.of(Pairs.testnet(4).alpha().hash()));

  private final TestChains chains = Pairs.chains(PAIR);

  @Test
  void bothChainsKnowTheKeyOfEachHeight() {
    Pairs.include(
        chains,
        6,
        new Payload.ProposeChange(
            new ValidatorChange.Rotate(v(6), application(7, Optional.of(v(6))))));
    chains.alphaTo(20);
    chains.deltaBlock();
    chains.deltaBlock();

    for (CommitteeHistory history : List.of(chains.alpha.committees(), chains.delta.committees())) {
      assertThat(history.at(history.lastChangeHeight()).key(FOURTH)).contains(v(6));
      assertThat(history.at(history.lastChangeHeight() + 1).key(FOURTH)).contains(v(7));
      assertThat(history.current().name(v(7))).contains(new DisplayName("dora"));
    }
  }

  @Test
  void aProposalNamesAValidatorByItsIdentity() {
    Pairs.include(
        chains, 1, new Payload.ProposeChange(new ValidatorChange.Remove(v(4), Optional.empty())));

    assertThat(
            chains.alpha.state().governance().changes().openChanges().getFirst().change().member())
        .contains(v(6));
  }

  @Test
  void aFirstKeyCannotJoinAgain() {
    var add =
        new ValidatorChange.Add(application(4, Optional.empty()), Role.PUBLIC, Optional.empty());

    assertThat(verdict(new Payload.ProposeChange(add))).isEqualTo("key-retired");
  }

  @Test
  void anUpgradeGivesNoIdentityToAnotherKey() {
    assertThat(upgradeTo(FOUNDERS)).isEqualTo("accepted");
    assertThat(upgradeTo(Actors.committee(List.of(1, 2, 3, 6), List.of()))).isEqualTo("accepted");
    assertThat(upgradeTo(Actors.rotated(FOUNDERS, 6, 7))).isEqualTo("wrong-identity");
    assertThat(upgradeTo(Actors.rotated(FOUNDERS, 3, 7))).isEqualTo("wrong-identity");
    assertThat(upgradeTo(Actors.committee(4, 0))).isEqualTo("wrong-identity");
  }

  @Test
  void aNewcomerCannotImitateAName() {
    assertThat(add(named("erin"))).isEqualTo("accepted");
    assertThat(add(named("dora"))).isEqualTo("name-taken");
    assertThat(add(named("cl0-ra"))).isEqualTo("name-taken");
  }

  @Test
  void theApplicantSignsItsName() {
    assertThat(
            add(
                new Application(
                    v(7), Optional.empty(), named("erin").signature(), DisplayName.parse("eve"))))
        .isEqualTo("bad-signature");
  }

  @Test
  void aNewKeyDoesNotChangeAName() {
    assertThat(
            verdict(
                new Payload.ProposeChange(
                    new ValidatorChange.Replace(v(6), named("dora"), Optional.empty()))))
        .isEqualTo("accepted");
    assertThat(
            verdict(
                new Payload.ProposeChange(
                    new ValidatorChange.Replace(v(2), named("dora"), Optional.empty()))))
        .isEqualTo("name-differs");
    assertThatThrownBy(
            () ->
                Application.sign(
                    chains.alpha.chain(),
                    Actors.pair(7),
                    Optional.of(v(6)),
                    DisplayName.parse("eve")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void theIdCoversTheLongestTitleAndReason() {
    var words =
        Optional.of(
            new Rationale(
                "t".repeat(Rationale.MAX_TITLE_BYTES), "r".repeat(Rationale.MAX_REASON_BYTES)));
    var payload =
        new Payload.ProposeChange(new ValidatorChange.Replace(v(4), named("dora"), words));
    Pairs.include(
        chains,
        1,
        Codec.forType(Payload.ProposeChange.class).decode(payload.canonical()).orThrow());

    ChangeProposal open = chains.alpha.state().governance().changes().openChanges().getFirst();
    assertThat(open.change().rationale()).isEqualTo(words);
    assertThat(open.id())
        .isEqualTo(payload.change().id(chains.alpha.chain(), v(1), 0))
        .isNotEqualTo(
            new ValidatorChange.Replace(v(4), named("dora"), Optional.empty())
                .id(chains.alpha.chain(), v(1), 0));
  }

  private Application named(String name) {
    return Application.sign(
        chains.alpha.chain(), Actors.pair(7), Optional.empty(), Optional.of(new DisplayName(name)));
  }

  private String add(Application application) {
    return verdict(
        new Payload.ProposeChange(
            new ValidatorChange.Add(application, Role.PUBLIC, Optional.empty())));
  }

  private String upgradeTo(Committee next) {
    return verdict(
        new Payload.SubmitProposal(
            Pairs.terms(PAIR, Pairs.pair(2, next, 1, Optional.of(PAIR.alpha().hash())), 40)));
  }

  private Application application(int key, Optional<PublicKey> rotates) {
    return Application.sign(chains.alpha.chain(), Actors.pair(key), rotates);
  }

  private String verdict(Payload payload) {
    SignedTransaction signed = TestChains.sign(chains.alpha, Actors.pair(1), payload);
    Rejection why =
        Execution.selectTransactions(
                chains.alpha.state(),
                chains.alpha.nextBlockContext(Optional.empty()),
                List.of(signed),
                TestChains.VERIFIER)
            .refused()
            .get(signed.id());
    return why == null ? "accepted" : why.code();
  }
}
