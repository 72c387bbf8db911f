package org.alphadelta.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads of 20 chunks from simulated peers, in ticks of virtual time. */
class ChunkRequestsTest {

  private static final int CHUNKS = 20;
  private static final List<Integer> ALL = IntStream.range(0, CHUNKS).boxed().toList();

  private static final int SILENT = -1;

  private final Map<String, Integer> ticksPerChunk = new LinkedHashMap<>();
  private final Map<String, Deque<Integer>> waiting = new LinkedHashMap<>();
  private final Map<String, Integer> busy = new LinkedHashMap<>();
  private final Map<String, Integer> asked = new LinkedHashMap<>();

  private final Set<Integer> kept = new HashSet<>();

  private ChunkRequests<String, Integer> download = new ChunkRequests<>(ALL, peer -> true);

  private void peer(String name, int pace) {
    ticksPerChunk.put(name, pace);
    waiting.put(name, new ArrayDeque<>());
  }

  private void silentPeers(int count) {
    for (int i = 0; i < count; i++) {
      peer("silent-" + i, SILENT);
    }
  }

  private void send(List<ChunkRequests.Request<String, Integer>> requests) {
    for (ChunkRequests.Request<String, Integer> request : requests) {
      asked.merge(request.peer(), 1, Integer::sum);
      waiting.get(request.peer()).add(request.piece());
    }
  }

  private List<String> peers() {
    return List.copyOf(ticksPerChunk.keySet());
  }

  /** Returns the number of ticks until the download is complete. */
  private int run() {
    for (int tick = 1; tick < 10_000; tick++) {
      send(download.tickTimeoutsAndAssignChunks(peers()));
      for (String peer : peers()) {
        serve(peer);
      }
      if (download.isComplete()) {
        return tick;
      }
    }
    throw new AssertionError("never complete");
  }

  private void serve(String peer) {
    int pace = ticksPerChunk.get(peer);
    Deque<Integer> requests = waiting.get(peer);
    if (pace == SILENT || requests.isEmpty() || busy.merge(peer, 1, Integer::sum) < pace) {
      return;
    }
    busy.put(peer, 0);
    int piece = requests.remove();
    if (download.hasUnansweredRequest(peer, piece) && download.recordDelivery(peer, piece)) {
      assertThat(kept.add(piece)).isTrue();
    }
    send(download.assignChunksToPeers(peers()));
  }

  @Test
  void fiveHundredSilentPeersAndOneHonestOneEndInUnderTenSeconds() {
    silentPeers(500);
    peer("honest", 1);
    assertThat(run() * ChunkRequests.TICK_MILLIS).isLessThan(10_000);
  }

  @Test
  void howeverManyAreSilentFewerAreAskedAtOnce() {
    silentPeers(500);
    for (int tick = 0; tick < 20 * ChunkRequests.PATIENCE_TICKS; tick++) {
      assertThat(download.tickTimeoutsAndAssignChunks(peers())).hasSizeLessThanOrEqualTo(128);
    }
  }

  @Test
  void besideAFastPeerNewOnesAreAskedForFewChunks() {
    peer("fast", 1);
    silentPeers(500);
    send(download.tickTimeoutsAndAssignChunks(peers()));
    serve("fast");
    assertThat(waiting.values().stream().mapToInt(Deque::size).sum()).isEqualTo(16);
  }

  @Test
  void everNewSilentPeersDoNotCrowdOutAnHonestOneThatWasLateOnce() {
    peer("honest", SILENT);
    for (int tick = 0; tick < 3 * ChunkRequests.PATIENCE_TICKS; tick++) {
      peer("silent-" + tick, SILENT);
      send(download.tickTimeoutsAndAssignChunks(peers()));
    }
    ticksPerChunk.put("honest", 1);
    for (int tick = 0; !download.isComplete(); tick++) {
      assertThat(tick * ChunkRequests.TICK_MILLIS).isLessThan(10_000);
      peer("new-" + tick, SILENT);
      send(download.tickTimeoutsAndAssignChunks(peers()));
      serve("honest");
    }
  }

  /** A pace of -1 is a silent peer. */
  @ParameterizedTest(name = "{0} ticks per chunk")
  @CsvSource({"-1, 2, 1", "60, 2, 1", "9, 1, 2"})
  void aSlowPeerIsHardlyUsedBesideAFastOne(int pace, int mostTimeouts, int mostRequests) {
    peer("slow", pace);
    peer("fast", 1);
    assertThat(run()).isLessThan(CHUNKS + mostTimeouts * ChunkRequests.PATIENCE_TICKS);
    assertThat(asked.get("slow")).isBetween(1, mostRequests);
  }

  @Test
  void peersThatProbablyHaveTheChunksAreAskedFirst() {
    silentPeers(500);
    peer("honest", 1);
    download = new ChunkRequests<>(ALL, "honest"::equals);
    assertThat(download.tickTimeoutsAndAssignChunks(peers()).getFirst().peer()).isEqualTo("honest");
  }

  @Test
  void aPeerThatBecomesSilentCostsOneTimeOut() {
    peer("stops", 1);
    send(download.tickTimeoutsAndAssignChunks(peers()));
    serve("stops");
    ticksPerChunk.put("stops", SILENT);
    peer("honest", 1);
    assertThat(run()).isLessThan(CHUNKS + 2 * ChunkRequests.PATIENCE_TICKS);
  }

  @Test
  void aSinglePeerMayBeAsSlowAsItIs() {
    peer("slow", 60);
    assertThat(run()).isLessThan(2 * CHUNKS * 60);
    assertThat(kept).hasSize(CHUNKS);
  }

  @Test
  void equallyFastPeersShareTheChunks() {
    for (int i = 0; i < 4; i++) {
      peer("honest-" + i, 2);
    }
    assertThat(run()).isLessThanOrEqualTo(2 * CHUNKS / 4 + 4);
    assertThat(asked.values()).allMatch(times -> times >= 3);
  }

  @Test
  void aPeerThatLacksAChunkIsAskedAgainAfterAWhile() {
    peer("late", SILENT);
    send(download.tickTimeoutsAndAssignChunks(peers()));
    download.onChunkUnavailable("late", waiting.get("late").remove());
    assertThat(download.assignChunksToPeers(peers())).isEmpty();
    ticksPerChunk.put("late", 1);
    assertThat(run()).isGreaterThan(ChunkRequests.PATIENCE_TICKS);
  }

  @Test
  void aLateChunkIsExpectedAndOneNobodyAskedForIsNot() {
    peer("late", SILENT);
    int piece = download.tickTimeoutsAndAssignChunks(peers()).getFirst().piece();
    for (int i = 0; i < 2 * ChunkRequests.PATIENCE_TICKS; i++) {
      download.tickTimeoutsAndAssignChunks(peers());
    }

    assertThat(download.hasUnansweredRequest("stranger", piece)).isFalse();
    assertThat(download.hasUnansweredRequest("late", CHUNKS - 1)).isFalse();
    assertThat(download.hasUnansweredRequest("late", piece)).isTrue();
    assertThat(download.recordDelivery("late", piece)).isTrue();
    assertThat(download.hasUnansweredRequest("late", piece)).isFalse();
  }
}
