package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExpectedFramesTest {
  private final ExpectedFrames expected = new ExpectedFrames();

  private boolean takes(PeerClass sender, FrameKind kind, long length) {
    return expected.checkAllowed(Phase.FULL, sender, kind, length).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(FrameKind.class)
  void nobodyButAMemberSendsMoreThanALittleUnasked(FrameKind kind) {
    for (Phase phase : Phase.values()) {
      for (PeerClass sender : new PeerClass[] {PeerClass.UNTRUSTED, PeerClass.PINNED}) {
        assertThat(expected.checkAllowed(phase, sender, kind, Limits.UNASKED_BYTES + 1))
            .isPresent();
      }
    }
  }

  @Test
  void aMemberSendsItsProposalUnaskedButNoBlocks() {
    assertThat(takes(PeerClass.MEMBER, FrameKind.PROPOSAL, ConsensusMessage.MAX_PROPOSAL_BYTES))
        .isTrue();
    assertThat(takes(PeerClass.MEMBER, FrameKind.PROPOSAL, ConsensusMessage.MAX_PROPOSAL_BYTES + 1))
        .isFalse();
    assertThat(takes(PeerClass.MEMBER, FrameKind.BLOCKS_RESPONSE, 100)).isFalse();
  }

  @Test
  void aRequestAllowsOneResponseUpToItsSizeLimit() {
    expected.onSent(FrameKind.BLOCKS_REQUEST);
    int most = FrameKind.BLOCKS_RESPONSE.maxBytes();
    assertThat(takes(PeerClass.UNTRUSTED, FrameKind.BLOCKS_RESPONSE, most)).isTrue();
    assertThat(takes(PeerClass.UNTRUSTED, FrameKind.BLOCKS_RESPONSE, most + 1)).isFalse();
    assertThat(takes(PeerClass.UNTRUSTED, FrameKind.PARAMETERS_RESPONSE, 100)).isFalse();
    expected.onReceived(FrameKind.BLOCKS_RESPONSE);
    assertThat(takes(PeerClass.UNTRUSTED, FrameKind.BLOCKS_RESPONSE, 100)).isFalse();
  }

  @Test
  void outstandingResponsesAreBounded() {
    for (int i = 0; i < 2 * ExpectedFrames.MAX_MISSING; i++) {
      expected.onSent(FrameKind.BLOCKS_REQUEST);
    }
    for (int i = 0; i < ExpectedFrames.MAX_MISSING; i++) {
      assertThat(expected.isAwaited(FrameKind.BLOCKS_RESPONSE)).isTrue();
      expected.onReceived(FrameKind.BLOCKS_RESPONSE);
    }
    assertThat(expected.isAwaited(FrameKind.BLOCKS_RESPONSE)).isFalse();
  }
}
