package org.alphadelta.node.p2p.mesh;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;

/** Validator 4 rotates to key 9, in real blocks. */
class MembersTest {
  private final TestChains chains =
      new TestChains(Actors.named(Actors.committee(4, 0), 4, "dora"), 0);

  @Test
  void aKeyIsAMemberFromItsSchedulingUntilItHasLeftBothChains() {
    chains.alphaBlock();
    chains.deltaBlock();
    Application next = Application.sign(chains.alpha.chain(), Actors.pair(9), Optional.of(v(4)));
    Payload rotate = new Payload.ProposeChange(new ValidatorChange.Rotate(v(4), next));
    chains.alphaBlock(TestChains.sign(chains.alpha, Actors.pair(4), rotate));
    while (Members.findIncomingKey(chains.alpha).isEmpty()) {
      chains.alphaBlock();
    }
    assertThat(members().keys()).hasSize(5).endsWith(v(9));
    assertThat(members().aliases()).isEqualTo(Map.of(v(9), v(4)));
    while (chains.alpha.committee().contains(v(4))) {
      chains.alphaBlock();
    }
    assertThat(members().keys()).hasSize(5).endsWith(v(4));
    assertThat(members().aliases()).isEqualTo(Map.of(v(4), v(9)));
    assertThat(members().retired()).isEmpty();
    assertThat(chains.alpha.committees().heightBeforeJoining(v(9)))
        .isEqualTo(chains.alpha.height());
    assertThat(chains.alpha.committees().heightBeforeJoining(v(1))).isZero();
    chains.deltaBlock();
    assertThat(members().keys()).containsExactlyInAnyOrder(v(1), v(2), v(3), v(9));
    assertThat(members().retired()).containsExactly(v(4));
    ValidatorNames names =
        ValidatorNames.NONE
            .withOwn(List.of(v(4)))
            .withCommittees(chains.alpha.committees().committeesFrom(0));
    assertThat(names.format(new Address(NetworkId.TESTNET, v(9))))
        .startsWith("dora (")
        .endsWith(", this node)");
  }

  @Test
  void theKeysThatLeftInAnUpgradeAreNoMembersOnceBothChainsHaveGoneOn() {
    TestChains old = new TestChains(Actors.committee(4, 1), 0);
    old.splitAt(30);
    old.alphaBlock();
    while (old.delta.split().isEmpty()) {
      assertThat(Members.of(old.alpha, Optional.of(old.delta)).keys()).hasSize(5);
      old.deltaBlock();
    }
    old.deltaBlock();

    assertThat(Members.of(old.alpha, Optional.of(old.delta)).keys()).containsExactly(v(4));
  }

  private Members members() {
    return Members.of(chains.alpha, Optional.of(chains.delta));
  }
}
