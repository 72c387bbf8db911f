package org.alphadelta.genesis;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads of 20 chunks from simulated peers, in ticks of virtual time. */
class DownloadTest {
  private static final Bytes ALPHA = content(1, 12);
  private static final Bytes DELTA = content(2, 8);
  private static final int CHUNKS = 20;
  private static final AttestationTally.Result.Agreed AGREED =
      new AttestationTally.Result.Agreed(
          new GenesisPairId(NetworkId.TESTNET, 0, hash("alpha"), hash("delta")),
          Manifest.of(ALPHA),
          Manifest.of(DELTA),
          List.of());

  private static final int SILENT = -1;

  private final Map<String, Integer> ticksPerChunk = new LinkedHashMap<>();
  private final Map<String, Deque<Download.Piece>> waiting = new LinkedHashMap<>();
  private final Map<String, Integer> busy = new LinkedHashMap<>();
  private final Map<String, Integer> asked = new LinkedHashMap<>();
  private final Set<String> liars = new HashSet<>();
  private final Set<Hash> kept = new HashSet<>();
  private final List<String> wrong = new ArrayList<>();
  private Download<String> download = new Download<>(AGREED, peer -> true, hash -> false);

  /** The last of {@code chunks} chunks is half as long as the others. */
  private static Bytes content(int seed, int chunks) {
    byte[] content = new byte[chunks * Manifest.CHUNK_BYTES - Manifest.CHUNK_BYTES / 2];
    new Random(seed).nextBytes(content);
    return Bytes.of(content);
  }

  private void peer(String name, int pace) {
    ticksPerChunk.put(name, pace);
    waiting.put(name, new ArrayDeque<>());
  }

  private void silentPeers(int count) {
    for (int i = 0; i < count; i++) {
      peer("silent-" + i, SILENT);
    }
  }

  private void send(List<ChunkRequests.Request<String, Download.Piece>> requests) {
    for (ChunkRequests.Request<String, Download.Piece> request : requests) {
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
      send(download.requests().tick(peers()));
      for (String peer : peers()) {
        serve(peer);
      }
      if (download.requests().complete()) {
        return tick;
      }
    }
    throw new AssertionError("never complete, missing " + download.requests().missing());
  }

  private void serve(String peer) {
    int pace = ticksPerChunk.get(peer);
    Deque<Download.Piece> requests = waiting.get(peer);
    if (pace == SILENT || requests.isEmpty() || busy.merge(peer, 1, Integer::sum) < pace) {
      return;
    }
    busy.put(peer, 0);
    Download.Piece piece = requests.remove();
    Bytes content = liars.contains(peer) ? Bytes.utf8("something else") : chunk(piece);
    switch (download.take(peer, new Download.Chunk(AGREED.pair().alpha(), piece, content))) {
      case Download.Taken.Kept(Hash hash) -> assertThat(kept.add(hash)).isTrue();
      case Download.Taken.Ignored ignored -> {}
      case Download.Taken.Wrong(var why) -> {
        wrong.add(peer + ": " + why.sentence());
        ticksPerChunk.remove(peer);
      }
    }
    send(download.requests().request(peers()));
  }

  private static Bytes chunk(Download.Piece piece) {
    Bytes content = piece.kind() == ChainKind.ALPHA ? ALPHA : DELTA;
    int from = piece.index() * Manifest.CHUNK_BYTES;
    return content.slice(from, Math.min(content.length(), from + Manifest.CHUNK_BYTES));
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
      assertThat(download.requests().tick(peers())).hasSizeLessThanOrEqualTo(128);
    }
  }

  @Test
  void besideAFastPeerNewOnesAreAskedForFewChunks() {
    peer("fast", 1);
    silentPeers(500);
    send(download.requests().tick(peers()));
    serve("fast");
    assertThat(waiting.values().stream().mapToInt(Deque::size).sum()).isEqualTo(16);
  }

  @Test
  void everNewSilentPeersDoNotCrowdOutAnHonestOneThatWasLateOnce() {
    peer("honest", SILENT);
    for (int tick = 0; tick < 3 * ChunkRequests.PATIENCE_TICKS; tick++) {
      peer("silent-" + tick, SILENT);
      send(download.requests().tick(peers()));
    }
    ticksPerChunk.put("honest", 1);
    for (int tick = 0; !download.requests().complete(); tick++) {
      assertThat(tick * ChunkRequests.TICK_MILLIS).isLessThan(10_000);
      peer("new-" + tick, SILENT);
      send(download.requests().tick(peers()));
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
  void peersThatAttestThePairAreAskedFirst() {
    silentPeers(500);
    peer("honest", 1);
    download = new Download<>(AGREED, "honest"::equals, hash -> false);
    assertThat(download.requests().tick(peers()).getFirst().peer()).isEqualTo("honest");
  }

  @Test
  void aChunkOfAnotherPairIsNotHeldAgainstItsPeer() {
    peer("honest", 1);
    Download.Piece piece = download.requests().tick(peers()).getFirst().piece();
    Hash other = hash("other");
    assertThat(download.take("honest", new Download.Chunk(other, piece, Bytes.utf8("other"))))
        .isEqualTo(new Download.Taken.Ignored());
  }

  @Test
  void aPeerThatBecomesSilentCostsOneTimeOut() {
    peer("stops", 1);
    send(download.requests().tick(peers()));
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
  void aWrongChunkIsNamedAndItsPeerNotAskedAgain() {
    peer("liar", 1);
    liars.add("liar");
    peer("honest", 1);
    run();
    assertThat(wrong)
        .singleElement()
        .asString()
        .startsWith("liar: genesis-wrong-chunk: found chunk 0 of alpha with hash ");
    assertThat(asked.get("liar")).isEqualTo(1);
  }

  @Test
  void chunksOfAnEarlierRunAreNotAskedForAgain() {
    Set<Hash> half = new HashSet<>(AGREED.alpha().chunks().subList(0, 10));
    download = new Download<>(AGREED, peer -> true, half::contains);
    peer("honest", 1);
    run();
    assertThat(asked.get("honest")).isEqualTo(CHUNKS - half.size());
    assertThat(kept).doesNotContainAnyElementsOf(half);
  }

  @Test
  void aPeerThatLacksAChunkIsAskedAgainAfterAWhile() {
    peer("late", SILENT);
    send(download.requests().tick(peers()));
    Download.Piece piece = waiting.get("late").remove();
    assertThat(download.take("late", new Download.Chunk(AGREED.pair().alpha(), piece, Bytes.EMPTY)))
        .isEqualTo(new Download.Taken.Ignored());
    assertThat(download.requests().request(peers())).isEmpty();
    ticksPerChunk.put("late", 1);
    assertThat(run()).isGreaterThan(ChunkRequests.PATIENCE_TICKS);
  }

  @Test
  void aLateChunkIsTakenAndOneNobodyAskedForIsNot() {
    peer("late", SILENT);
    List<ChunkRequests.Request<String, Download.Piece>> first = download.requests().tick(peers());
    for (int i = 0; i < 2 * ChunkRequests.PATIENCE_TICKS; i++) {
      download.requests().tick(peers());
    }
    Download.Piece piece = first.getFirst().piece();
    Download.Chunk chunk = new Download.Chunk(AGREED.pair().alpha(), piece, chunk(piece));
    assertThat(download.take("stranger", chunk)).isEqualTo(new Download.Taken.Ignored());
    Download.Piece other = new Download.Piece(ChainKind.DELTA, 7);
    assertThat(
            download.take("late", new Download.Chunk(AGREED.pair().alpha(), other, chunk(other))))
        .isEqualTo(new Download.Taken.Ignored());
    assertThat(download.take("late", chunk)).isInstanceOf(Download.Taken.Kept.class);
    assertThat(download.take("late", chunk)).isEqualTo(new Download.Taken.Ignored());
    assertThat(download.requests().missing()).isEqualTo(CHUNKS - 1);
  }
}
