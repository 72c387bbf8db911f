package org.alphadelta.actor.peer.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.log.LogCode;
import org.alphadelta.log.LogLimit;
import org.alphadelta.wire.PeerClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerLogTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void strangersHaveASmallLimitThatTheyShareWithNoKnownPeer(boolean hasLeft) {
    LogCode stranger = PeerLog.codeOf(PeerClass.STRANGER, hasLeft);

    assertThat(stranger.limit()).isEqualTo(LogLimit.FEW);
    assertThat(stranger)
        .isNotIn(
            PeerLog.codeOf(PeerClass.MEMBER, hasLeft), PeerLog.codeOf(PeerClass.PINNED, hasLeft));
  }
}
