package org.alphadelta.protocol.ledger.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Test;

class AncestorSearchTest {
  private static final TestChains CHAINS = new TestChains(Actors.committee(1, 0), 1);
  private static final SimStore STORE = new SimStore();

  static {
    CHAINS.alphaTo(9);
    CHAINS.storeAlpha(STORE);
  }

  private static final BlockId TOP = new BlockId(9, hash(9));

  private final AncestorSearch<String> search = new AncestorSearch<>(CHAINS.alpha.chain());

  private static Hash hash(long height) {
    return STORE.header(height).orElseThrow().hash();
  }

  private AncestorQuery ask(String peer, long nowMillis) {
    return search.takeDueRequests(List.of(peer), nowMillis).getFirst().query();
  }

  private List<String> asked(List<String> peers, long nowMillis) {
    return search.takeDueRequests(peers, nowMillis).stream().map(AncestorSearch.Ask::peer).toList();
  }

  private void answers(String peer, long height) {
    AncestorQuery query = new AncestorQuery(CHAINS.alpha.chain(), height, TOP);
    assertThat(search.onResponse(peer, query, query.answer(STORE))).isEmpty();
  }

  @Test
  void refusesAFalseProofAndATrueProofOfAnotherHeight() {
    search.findHashOrSetGoal(3, TOP);
    Optional<AncestorProof> forged =
        STORE
            .proveAncestor(3, 9)
            .map(proof -> Records.with(proof, "ancestor", new BlockId(3, hash(4))));

    assertThat(search.onResponse("forger", ask("forger", 0), forged).map(Rejection::code))
        .hasValue(AncestorProof.WRONG);
    assertThat(
            search
                .onResponse("other", ask("other", 0), STORE.proveAncestor(4, 9))
                .map(Rejection::code))
        .hasValue(AncestorProof.WRONG);
    assertThat(search.findHashOrSetGoal(3, TOP)).isEmpty();
  }

  @Test
  void aPeerWithAnotherCheckpointIsOnlyAskedLater() {
    search.findHashOrSetGoal(1, new BlockId(8, TOP.hash()));
    AncestorQuery query = ask("honest", 0);

    assertThat(query.answer(STORE)).isEmpty();
    assertThat(search.onResponse("honest", query, Optional.empty())).isEmpty();
    assertThat(search.takeDueRequests(List.of("honest"), AncestorSearch.REST_MILLIS - 1)).isEmpty();
    assertThat(ask("honest", AncestorSearch.REST_MILLIS)).isEqualTo(query);
  }

  @Test
  void aLateProofForAFormerGoalProvesNothing() {
    search.findHashOrSetGoal(3, TOP);
    ask("late", 0);
    search.findHashOrSetGoal(4, TOP);
    answers("late", 3);

    assertThat(search.findHashOrSetGoal(4, TOP)).isEmpty();
  }

  @Test
  void silentPeersDelayOnlyTheFirstProof() {
    List<String> peers =
        new ArrayList<>(IntStream.range(0, 60).mapToObj(i -> "silent " + i).toList());
    peers.add("honest");
    long now = AncestorSearch.HEDGE_MILLIS;
    search.findHashOrSetGoal(1, TOP);
    assertThat(asked(peers, 0)).hasSize(2);
    assertThat(asked(peers, now - 1)).isEmpty();

    for (long height = 1; height < TOP.height(); height++) {
      peers.addFirst("new " + height);
      assertThat(search.findHashOrSetGoal(height, TOP)).isEmpty();
      assertThat(asked(peers, now)).contains("honest");
      answers("honest", height);
      assertThat(search.findHashOrSetGoal(height, TOP)).hasValue(hash(height));
    }
  }

  @Test
  void theOtherPeersTakeTurnsToRaceTheLeader() {
    List<String> peers = List.of("slow", "slower", "fast");
    search.findHashOrSetGoal(1, TOP);
    assertThat(asked(peers, 0)).containsExactly("slow", "slower");
    answers("slow", 1);
    answers("slower", 1);
    search.findHashOrSetGoal(2, TOP);
    assertThat(asked(peers, 0)).containsExactly("slow", "fast");
    answers("fast", 2);
    answers("slow", 2);
    search.findHashOrSetGoal(3, TOP);
    assertThat(asked(peers, 0)).containsExactly("fast", "slower");
  }

  @Test
  void nobodyWaitsForPeersThatHaveFailedBefore() {
    search.findHashOrSetGoal(1, TOP);
    assertThat(asked(List.of("silent", "mute"), 0)).hasSize(2);
    List<String> peers = List.of("silent", "mute", "honest");
    search.findHashOrSetGoal(2, TOP);

    assertThat(asked(peers, AncestorSearch.ANSWER_MILLIS)).containsExactly("silent", "mute");
    assertThat(asked(peers, AncestorSearch.ANSWER_MILLIS)).containsExactly("honest");
  }
}
