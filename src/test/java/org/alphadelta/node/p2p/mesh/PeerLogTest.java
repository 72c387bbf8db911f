package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLimit;
import org.alphadelta.protocol.wire.PeerClass;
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
