package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the large models in {@code spec/}, and that TLC finds bugs seeded in the specification.
 */
@Tag("full")
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class LargeSpecTest {
  private static final String NEVER_COMPLETES = "Error: Temporal properties were violated.";

  /** An edit of a module, and the property that it must break in the small model. */
  enum Bug {
    RIVAL_OUTLIVES_APPROVAL(
        "Voting", "OneSuccession", "\"approved\"], Proposals)", "\"approved\"], Changes)"),
    VOTES_OUTLIVE_CHANGE(
        "Voting", "VotesStayInTheirCommittee", "Proposals \\ {\"rotation\"})", "{})"),
    PROPOSAL_IN_LAST_BLOCK(
        "Voting", "VotesStayInTheirCommittee", "= {} /\\ next = committee", "= {}"),
    MINORITY_APPROVES("Voting", "CleanSplit", "Majority(yes, voters)", "TRUE"),
    CHANGE_IGNORES_FREEZE("Voting", "FreezeHolds", "~Certain(s, next)", "TRUE"),
    ROTATION_LAPSES_WON_VOTE(
        "Voting", "FreezeHolds", "\\A u \\in alive : s[u].age <= VotingPeriod", "TRUE"),
    VOTERS_STAY_ON_ALPHA(
        "Swap", "NoSignatureAfterSplit", "Remaining, helpers)", "Voters, helpers)"),
    VOTERS_STAY_ON_DELTA("Swap", "NoSignatureAfterSplit", "At(\"alpha\", a).next", "Voters"),
    START_BEFORE_MARK("Swap", "MarksComeFirst", "node[v].mark[\"alpha\"] # Never", "TRUE"),
    ANY_CHANGE_PROVES_ACCOUNTS("Swap", "EveryCreditOnce", "At(c, h).anchor = Activation", "TRUE"),
    SEQUENCE_NOT_CHECKED("Swap", "EveryCreditOnce", "a.sequence # 0", "FALSE"),
    LEAVES_DELTA_EARLY("Swap", "UpgradeCompletes", "IF ClosedElsewhere(v)", "IF TRUE"),
    RESTART_FORGETS_ORDERS("Swap", "UpgradeCompletes", "Orders(n.step)", "{}"),
    NO_AFTER_SIGNED_YES("Machines", "LastWordHolds", "signer.signed # \"yes\"", "TRUE"),
    RECOVERED_SIGNER_GUESSES(
        "Machines", "LastWordHolds", "# \"yes\" /\\ signer.knows", "# \"yes\""),
    APPROVAL_IS_JOURNALED(
        "Machines", "JournalsFollowSigner", "THEN @ ELSE signer.signed", "THEN @ ELSE Standing"),
    LATE_MACHINE_NEEDS_PEERS("Machines", "EachMachineFollows", "\\/ signer.moved", ""),
    HANDOVER_BEFORE_CLOSING(
        "Machines", "DeltaCanClose", "\"leaving\" /\\ phase = \"closed\"", "\"leaving\"");

    final String module;
    final String property;
    final String found;
    final String instead;

    Bug(String module, String property, String found, String instead) {
      this.module = module;
      this.property = property;
      this.found = found;
      this.instead = instead;
    }
  }

  @TempDir Path scratch;

  @ParameterizedTest
  @CsvSource({"Voting, Large", "Swap, Large", "Swap, Pairs", "Swap, Siblings"})
  void allPropertiesHold(String module, String size) throws Exception {
    new Tlc(scratch, module, size).check();
  }

  @ParameterizedTest
  @EnumSource
  void aSeededBugBreaksItsProperty(Bug bug) throws Exception {
    Tlc tlc = new Tlc(scratch, bug.module, "Small").edit(bug.found, bug.instead);

    assertThat(tlc.violations(bug.property))
        .singleElement()
        .matches(
            error ->
                error.endsWith(bug.property + " is violated.") || error.equals(NEVER_COMPLETES));
  }

  /** This is a limit of the protocol, and the reason for the condition in {@code Done}. */
  @Test
  void aByzantineYesThatDecidedTheVoteCanStallTheTargetChains() throws Exception {
    Tlc tlc =
        new Tlc(scratch, "Swap", "Small")
            .edit("Outcomes = {{1, 2, 3}}", "Outcomes = {{1, 2, 4}}")
            .edit("Quorum(KeysAt(Movers), Voters)", "TRUE");

    assertThat(tlc.violations("UpgradeCompletes")).containsExactly(NEVER_COMPLETES);
  }
}
