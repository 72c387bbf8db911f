package org.alphadelta.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.log.LogCode;
import org.alphadelta.log.LogLimit;
import org.alphadelta.wire.PeerClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerLogTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outsidersHaveASmallLimitThatTheyShareWithNoKnownPeer(boolean hasLeft) {
    LogCode outsider = PeerLog.codeOf(PeerClass.UNTRUSTED, hasLeft);

    assertThat(outsider.limit()).isEqualTo(LogLimit.FEW);
    assertThat(outsider)
        .isNotIn(
            PeerLog.codeOf(PeerClass.MEMBER, hasLeft), PeerLog.codeOf(PeerClass.PINNED, hasLeft));
  }
}
