package org.alphadelta.testnet;

import static org.alphadelta.testnet.Fixture.hash;
import static org.alphadelta.testnet.Fixture.of;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.alphadelta.api.json.GovernanceApi.ElectorateJson;
import org.alphadelta.api.json.GovernanceApi.RuleJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.chain.NetworkId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of proposals, tallies and journaled decisions. */
class VoteAssertionsTest {
  @ParameterizedTest
  @CsvSource({
    "id,a,d,70,true",
    "xx,a,d,70,false",
    "id,x,d,70,false",
    "id,a,x,70,false",
    "id,a,d,71,false"
  })
  void theStoredProposalIsTheDraftedOne(
      String id, String alpha, String delta, long activation, boolean ok) {
    var terms =
        of(
            TermsJson.class,
            "alphaExpectedHash",
            hash(alpha),
            "deltaExpectedHash",
            hash(delta),
            "activationHeight",
            activation,
            "targetNetwork",
            NetworkId.TESTNET,
            "targetGeneration",
            1);

    assertThat(VoteAssertions.stored(hash(id), terms, hash("id"), Fixture.PAIR, 70).ok())
        .isEqualTo(ok);
  }

  @ParameterizedTest
  @CsvSource({"3,3,true,true", "3,2,true,false", "4,4,true,false", "3,3,false,false"})
  void anOpenTallyMissesEverything(int needed, int missing, boolean can, boolean ok) {
    assertThat(VoteAssertions.openTally(tally(needed, missing, can, 0, 0, 0, true), 3).ok())
        .isEqualTo(ok);
  }

  @ParameterizedTest
  @CsvSource({
    "3,0,true,3,1,1,true,true",
    "3,1,true,2,1,1,true,false",
    "3,0,false,3,1,1,true,false",
    "3,0,true,3,0,1,true,false",
    "3,0,true,3,1,0,true,false",
    "3,0,true,3,1,1,false,false"
  })
  void aClosedTallyMissesNothingAndEveryRuleHolds(
      int needed,
      int missing,
      boolean can,
      int yes,
      int no,
      int publicYes,
      boolean rule,
      boolean ok) {
    TallyJson tally = tally(needed, missing, can, yes, no, publicYes, rule);

    assertThat(VoteAssertions.closedTally(tally, 3, 3, 1, 1).ok()).isEqualTo(ok);
  }

  @Test
  void aTallyWithoutRulesProvesNothing() {
    TallyJson tally = tally(3, 0, true, 3, 1, 1);

    assertThat(VoteAssertions.closedTally(tally, 3, 3, 1, 1).ok()).isFalse();
  }

  @Test
  void parametersArePinnedOnlyWhenTheJournalNamesAllOfThem() {
    var events =
        List.of(
            of(EventJson.class, "manifest", "governor.parameters-pinned.1", "sentence", "cidA"),
            of(EventJson.class, "manifest", "governor.proposal-recorded.1", "sentence", "cidB"));

    assertThat(VoteAssertions.pinned(events, List.of("cidA"))).isTrue();
    assertThat(VoteAssertions.pinned(events, List.of("cidA", "cidB"))).isFalse();
    assertThat(VoteAssertions.pinned(List.of(), List.of("cidA"))).isFalse();
  }

  @Test
  void journalsAgreeWhenEachHoldsTheSameSingleDecision() {
    List<String> one = List.of("Block b approved p.");

    assertThat(VoteAssertions.sameDecisions(Map.of("v1", one, "v4", one), 2).ok()).isTrue();
    assertThat(VoteAssertions.sameDecisions(Map.of("v1", one), 2).ok()).isFalse();
    assertThat(
            VoteAssertions.sameDecisions(Map.of("v1", one, "v4", List.of("Block c approved p.")), 2)
                .ok())
        .isFalse();
    assertThat(
            VoteAssertions.sameDecisions(
                    Map.of("v1", List.of("x", "x"), "v4", List.of("x", "x")), 2)
                .ok())
        .isFalse();
    assertThat(VoteAssertions.sameDecisions(Map.of("v1", List.of(), "v4", List.of()), 2).ok())
        .isFalse();
  }

  @Test
  void everyBallotIsReadByKey() {
    Map<String, String> wanted = Map.of("v1", "yes", "v4", "no");

    assertThat(VoteAssertions.ballots(wanted, wanted).ok()).isTrue();
    assertThat(VoteAssertions.ballots(Map.of("v1", "yes"), wanted).ok()).isFalse();
    assertThat(VoteAssertions.ballots(Map.of("v1", "yes", "v4", "yes"), wanted).ok()).isFalse();
  }

  private static TallyJson tally(
      int needed, int missing, boolean can, int yes, int no, int publicYes, Boolean... rules) {
    return of(
        TallyJson.class,
        "needed",
        needed,
        "missing",
        missing,
        "canStillPass",
        can,
        "governors",
        new ElectorateJson(yes, no, 0, 0, 4),
        "publics",
        new ElectorateJson(publicYes, 0, 0, 0, 1),
        "rules",
        Json.list(List.of(rules), ok -> new RuleJson("governors_yes", 0, 0, ok)));
  }
}
