package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roles and votes of the validators of a run. */
class ValidatorsTest {
  private static final int MOST = 16;

  @ParameterizedTest
  @CsvSource({"5,1,4,3", "7,2,5,4", "11,4,8,6", "4,0,3,3"})
  void theStayersAreAsManyAsAskedForAndOneYesLessWouldNotApprove(
      int members, int staying, int governors, int yesOfGovernors) {
    Validators validators = Validators.of(members, staying);

    assertThat(validators.founders()).hasSize(members);
    assertThat(validators.stayers()).hasSize(staying);
    assertThat(validators.with(0, Role.GOVERNOR)).hasSize(governors);
    assertThat(yes(validators)).isEqualTo(yesOfGovernors).isEqualTo(validators.needed());
    assertThat(yes(Validators.oneShort(members, staying))).isEqualTo(validators.needed() - 1);
  }

  @Test
  void everyAcceptedShapeIsApprovedAndStartsTheNewChains() {
    for (int members = 4; members <= MOST; members++) {
      for (int staying = 0; staying <= members - Validators.LEAST_LEAVERS; staying++) {
        Validators validators = Validators.of(members, staying);
        int successors =
            validators.with(1, Role.GOVERNOR).size() + validators.with(1, Role.PUBLIC).size();
        assertThat(validators.stayers()).hasSize(staying);
        assertThat(yes(validators)).isGreaterThanOrEqualTo(validators.needed());
        assertThat(Quorum.agreement(validators.leavers().size(), successors)).isTrue();
      }
    }
  }

  @Test
  void whereOneYesIsMissingNobodyLeavesThoughTheOthersCouldStartTheNewChains() {
    for (int members = 5; members <= MOST; members++) {
      for (int staying = 0; staying < members - Validators.LEAST_LEAVERS; staying++) {
        Validators validators = Validators.oneShort(members, staying);
        assertThat(validators.leavers()).isEmpty();
        assertThat(validators.stayers()).hasSize(members);
        assertThat(validators.voting(Ballot.YES)).hasSizeGreaterThanOrEqualTo(1);
        assertThat(yes(validators)).isEqualTo(validators.needed() - 1);
      }
    }
  }

  private static long yes(Validators validators) {
    List<Validator> governors = validators.with(0, Role.GOVERNOR);
    return governors.stream().filter(governor -> governor.votes(Ballot.YES)).count();
  }
}
