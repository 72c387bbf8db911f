package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.Occasion;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.protocol.wire.RefusalCode;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Side;
import org.junit.jupiter.api.Test;

/**
 * An enum constant is encoded as its position, so moving one would change signed and stored bytes.
 */
class EnumNumbersTest {
  @Test
  void theNumbersInBytesStay() {
    assertThat(numbers(Correlation.Subject.values()))
        .isEqualTo("PROPOSAL=1 UPGRADE=2 JOIN=3 CHANGE=4");
    assertThat(numbers(TimeoutKind.values()))
        .isEqualTo("PROPOSE=1 PREVOTE=2 PRECOMMIT=3 REPAIR=4 PAUSE=5 FETCH=6 QUOTA=7");
    assertThat(numbers(Step.values()))
        .isEqualTo("UNSTARTED=1 PROPOSE=2 PREVOTE=3 PRECOMMIT=4 DECIDED=5");
    assertThat(numbers(ProposalStatus.values()))
        .isEqualTo("OPEN=1 WITHDRAWN=2 REJECTED=3 LAPSED=4 APPROVED=5");
    assertThat(numbers(Ballot.values())).isEqualTo("YES=1 NO=2 ABSTAIN=3");
    assertThat(numbers(Occasion.values())).isEqualTo("TIME=1 OPERATOR=2 PARAMETERS=3");
    assertThat(numbers(GoodbyeReason.values()))
        .isEqualTo(
            "STOPPING=1 DUPLICATE=2 TOO_SLOW=3 SILENT=4 MALFORMED=5 "
                + "MISBEHAVED=6 CHAIN_CHANGED=7 SLOT_NEEDED=8");
    assertThat(numbers(RefusalCode.values()))
        .isEqualTo(
            "WRONG_NETWORK=1 WRONG_PROTOCOL=2 WRONG_GENESIS=3 WRONG_NODE_KEY=4 "
                + "SELF_CONNECTION=5 BAD_PROOF=6 UNEXPECTED_MESSAGE=7");
    assertThat(numbers(Verdict.values())).isEqualTo("MEMBER=1 NO_MEMBER=2");
    assertThat(numbers(VoteType.values())).isEqualTo("PREVOTE=1 PRECOMMIT=2");
    assertThat(numbers(Scope.values())).isEqualTo("FULL=1 READ_ONLY=2 BOOTSTRAP=3");
    assertThat(numbers(Side.values())).isEqualTo("DIALER=1 LISTENER=2");
    assertThat(numbers(ChainKind.values())).isEqualTo("ALPHA=1 DELTA=2");
    assertThat(numbers(Role.values())).isEqualTo("GOVERNOR=1 PUBLIC=2");
  }

  private static <E extends Enum<E> & Numbered> String numbers(E[] family) {
    return String.join(
        " ", Arrays.stream(family).map(one -> one.name() + "=" + one.number()).toList());
  }
}
