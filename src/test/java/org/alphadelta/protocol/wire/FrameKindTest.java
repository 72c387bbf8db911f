package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the entries of the frame table that other packages rely on. */
class FrameKindTest {
  private static Set<FrameKind> of(Lane lane) {
    return Arrays.stream(FrameKind.values())
        .filter(kind -> kind.lane() == lane)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(FrameKind.class)));
  }

  @ParameterizedTest
  @CsvSource({
    "CONNECTION, HELLO PROOF WELCOME REFUSAL PING PONG GOODBYE UPGRADE_SCHEDULED KEY_PROOF RECOGNITION ROUTES TUNNEL_OPEN TUNNEL_DATA TUNNEL_CREDIT TUNNEL_CLOSE",
    "ADDRESSES, ENDPOINTS",
    "CONSENSUS, PROPOSAL VOTE POLKA VALUE_REQUEST VALUE_RESPONSE HEIGHT_QUERY HEIGHT_ANSWER COMPACT_BODY MISSING_REQUEST MISSING_RESPONSE",
    "BLOCK_FETCHER, CHAIN_STATUS BLOCKS_RESPONSE ANCESTOR_RESPONSE",
    "BLOCK_SERVER, BLOCKS_REQUEST",
    "MEMPOOL, TRANSACTIONS MORE_REQUEST MORE",
    "GENESIS_SEARCH, ATTESTATIONS PARAMETERS_RESPONSE",
    "GENESIS_STORE, ATTESTATIONS_REQUEST ATTESTATIONS PARAMETERS_REQUEST"
        + " PARAMETERS_RESPONSE CERTIFICATES_REQUEST CERTIFICATES STATE_OUTLINE_REQUEST"
        + " STATE_OUTLINE_RESPONSE STATE_CHUNK_REQUEST STATE_CHUNK_RESPONSE SNAPSHOT_REQUEST"
        + " SNAPSHOT_RESPONSE INHERITANCE_REQUEST INHERITANCE_RESPONSE"
        + " CHANGES_REQUEST CHANGES_RESPONSE ANCESTOR_REQUEST ANCESTOR_RESPONSE"
  })
  void eachDestinationTakesItsKinds(Destination destination, String kinds) {
    assertThat(Arrays.stream(FrameKind.values()).filter(k -> k.isFor(destination)).map(Enum::name))
        .containsExactly(kinds.split(" "));
  }

  @Test
  void votesAndQueriesAreSentBeforeProposalsAndStatus() {
    assertThat(of(Lane.URGENT))
        .containsExactly(
            FrameKind.HELLO,
            FrameKind.PROOF,
            FrameKind.WELCOME,
            FrameKind.VOTE,
            FrameKind.POLKA,
            FrameKind.VALUE_REQUEST,
            FrameKind.HEIGHT_QUERY,
            FrameKind.PING,
            FrameKind.PONG,
            FrameKind.KEY_PROOF,
            FrameKind.RECOGNITION,
            FrameKind.MISSING_REQUEST,
            FrameKind.MORE,
            FrameKind.TUNNEL_CREDIT);
    assertThat(of(Lane.PROPOSALS))
        .containsExactly(
            FrameKind.PROPOSAL,
            FrameKind.VALUE_RESPONSE,
            FrameKind.HEIGHT_ANSWER,
            FrameKind.CHAIN_STATUS,
            FrameKind.COMPACT_BODY,
            FrameKind.MISSING_RESPONSE,
            FrameKind.ROUTES,
            FrameKind.TUNNEL_OPEN,
            FrameKind.TUNNEL_DATA,
            FrameKind.TUNNEL_CLOSE);
  }

  @ParameterizedTest
  @EnumSource(FrameKind.class)
  void everyKindHasACostAndFitsItsLane(FrameKind kind) {
    assertThat(kind.costNanos(1)).isPositive();
    assertThat(
            kind.requestKind().isPresent()
                || kind.maxUnsolicitedBytes(PeerClass.MEMBER) == kind.maxBytes())
        .as("somebody may send its largest message")
        .isTrue();
    assertThat(kind.maxBytes() + Frames.LENGTH_BYTES)
        .isLessThanOrEqualTo(PeerMemory.CONSENSUS_BYTES);
  }
}
