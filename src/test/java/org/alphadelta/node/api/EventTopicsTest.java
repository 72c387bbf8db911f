package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.events.EventRoutes;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.EventStream;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.PeerChange;
import org.alphadelta.node.root.RecentChanges;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The topics of the event stream, batch by batch and without sockets. */
class EventTopicsTest {
  private static final Pattern EVENT = Pattern.compile("event: (.*)\nid: (.*)\ndata: (.*)\n\n");
  private static final String ALL =
      "head,transaction,after-split,proposal,vote,upgrade,peer,condition,journal";
  private static final Condition STALLED =
      Condition.of(ConditionCode.CHAIN_STALLED, "alpha g0", 1, "no block");

  private final FakeNode node = new FakeNode();
  private final SmallWorld world = node.world;
  private final AtomicInteger reads = new AtomicInteger();
  private final HttpOperation route =
      new EventRoutes(node, NodeEvents.codecs()).endpoints().getFirst();

  private record Event(String type, String id, JsonNode data) {
    String text(String field) {
      return data.path(field).asString();
    }

    /** Returns "g0 3" for the head of height 3 in generation 0. */
    String place() {
      return "g" + data.at("/chain/generation") + " " + text("height");
    }
  }

  private Answer batch(Map<String, String> query, String lastId) {
    Call call =
        new Call(
            "GET", List.of(), Map.of(), query, "", Bytes.EMPTY, Optional.of(lastId), Source.LOCAL);
    return route.handler().handle(call);
  }

  private String position(String topics) {
    return batch(Map.of("topics", topics), "").sequel().orElseThrow().lastEventId();
  }

  /** Reads batches like the server does, until nothing is new. */
  private List<Event> after(String topics, String lastId) {
    List<Event> events = new ArrayList<>();
    EventStream.Sequel at = new EventStream.Sequel(lastId, () -> true);
    while (at.hasNews().getAsBoolean()) {
      Answer answer = batch(Map.of("topics", topics), at.lastEventId());
      assertThat(answer.body().length()).as("what a stuck client ties up").isLessThan(64 * 1024);
      EVENT
          .matcher(answer.body().utf8())
          .results()
          .forEach(m -> events.add(new Event(m.group(1), m.group(2), Json.parse(m.group(3)))));
      at = answer.sequel().orElseThrow();
    }
    return events;
  }

  private void grow(GenesisPair pair, long oldest, long height, int transfers) {
    var view = new GrowingChain(world, pair.alpha(), oldest, height, transfers, reads);
    node.feed().onChainAdvanced(pair.id(), view, true);
  }

  private void peerLeaves() {
    PeerConnection peer =
        new PeerConnection(
            null,
            Actors.v(2),
            new Wanted.Pair(world.pair.id()),
            Scope.FULL,
            true,
            "10.1.2.3:4130",
            new PeerClassification(PeerClass.UNTRUSTED, List.of(Actors.v(2)), Optional.empty()));
    Departure why = new Departure(Optional.of(GoodbyeReason.STOPPING), true);
    node.feed().peers().add(new PeerChange(peer, Optional.of(why), 1));
  }

  private void everythingHappens() {
    node.journal = Optional.of(Histories.records());
    grow(world.pair, 1, 0, 2);
    grow(world.pair, 1, 2, 2);
    node.feed().updateConditions(List.of(STALLED), 1);
    peerLeaves();
  }

  @Test
  void aRecordHasBothItsStoredTimeAndThatOfItsEvent() {
    node.journal =
        Optional.of(Histories.stream("node", List.of(new HomeEvent.Moved(7, "in", "m1"))));

    assertThat(after("journal", "0"))
        .extracting(e -> e.text("time_millis") + " " + e.text("occurred_millis"))
        .containsExactly("1000 7");
  }

  @Test
  void adminRequestsDelayNoOtherTopic() {
    node.journal = Optional.of(Histories.audit(100));

    assertThat(batch(Map.of("topics", "vote"), "0").sequel().orElseThrow().lastEventId())
        .contains("audit=100");
    assertThat(after("journal", "0")).hasSize(100);
  }

  @Test
  void everyTopicHasEventsThatMatchTheirSchema() {
    everythingHappens();
    List<Event> events = after(ALL, "0");
    for (Topic topic : EnumSet.complementOf(EnumSet.of(Topic.AFTER_SPLIT))) {
      String name = topic.data().getSimpleName().replace("Json", "");
      JsonNode schema = Json.parse("{}").put("$ref", "#/components/schemas/" + name);
      List<Event> own = after(topic.label(), "0");
      assertThat(own)
          .as(name)
          .isNotEmpty()
          .allSatisfy(
              e -> assertThat(ApiSchemas.PUBLIC.violations(schema, e.data().toString())).isEmpty());
      assertThat(events.stream().filter(e -> e.type().equals(topic.label())).map(Event::data))
          .containsExactlyElementsOf(Json.mapList(own, Event::data));
    }
    assertThat(batch(Map.of(), "0").body()).isEqualTo(batch(Map.of("topics", ALL), "0").body());
  }

  @Test
  void aTransferAfterTheSplitIsNoTransactionEvent() {
    for (ChainKind kind : ChainKind.values()) {
      SplitView view = new SplitView(kind, false);
      node.feed().onChainAdvanced(SplitChains.PAIR.id(), view, true);
      String start = kind + "-testnet-g0=" + (view.height() - 2);
      assertThat(after("transaction", start)).isEmpty();
      assertThat(after("head,transaction,after-split", start))
          .extracting(e -> e.type() + " " + e.text("after_split"))
          .containsExactly("head ", "after-split true", "head true");
    }
    assertThat(after("transaction", "alpha-testnet-g0=0")).isNotEmpty();
  }

  @Test
  void governanceIsTyped() {
    everythingHappens();
    assertThat(after("proposal", "0"))
        .extracting(e -> e.text("kind") + " " + e.text("status"))
        .containsExactly("submitted open", "tallied open", "tallied open", "ended approved");
    assertThat(after("vote", "0"))
        .extracting(e -> e.text("ballot"))
        .containsExactly("yes", "no", "yes", "yes", "no", "yes", "");
    assertThat(after("upgrade", "0"))
        .extracting(e -> e.text("step"))
        .containsExactlyInAnyOrder("genesis-accepted", "proposal-approved");
  }

  @Test
  void aConditionIsReportedWhenItStartsNamesOthersAndEnds() {
    String id = position("condition");
    node.feed().updateConditions(List.of(STALLED), 1);
    node.feed().updateConditions(List.of(STALLED.with("idle_seconds", 9)), 2);
    node.feed().updateConditions(List.of(STALLED.withValidators(List.of(Actors.v(2)))), 3);
    node.feed().updateConditions(List.of(), 4);
    assertThat(after("condition", id))
        .extracting(e -> e.text("kind") + " " + e.text("time_millis"))
        .containsExactly("started 1", "changed 3", "ended 4");
  }

  @Test
  void aClientResumesAfterAnyEventWithoutLossOrRepeat() {
    everythingHappens();
    List<Event> all = after(ALL, "0");
    for (int i = 0; i < all.size(); i++) {
      assertThat(Json.mapList(after(ALL, all.get(i).id()), Event::data))
          .as(all.get(i).id())
          .containsExactlyInAnyOrderElementsOf(
              Json.mapList(all.subList(i + 1, all.size()), Event::data));
    }
  }

  @Test
  void aClientThatCameBeforeTheChainsWereOpenGetsTheBlocksSinceThen() {
    String id = position("head");
    assertThat(after("head", id)).isEmpty();
    grow(world.pair, 1, 500, 0);
    grow(world.pair, 1, 502, 0);
    assertThat(after("head", id)).extracting(Event::place).containsExactly("g0 501", "g0 502");
    assertThat(after("head", position("head"))).isEmpty();
  }

  @Test
  void aSwapLosesNoBlockOfTheOldOrTheNewChain() {
    grow(world.pair, 1, 3, 0);
    String id = position("head");
    grow(world.pair, 1, 4, 0);
    grow(world.successor, 1, 2, 0); // as after a restart, when the new chain already has blocks
    List<Event> events = after("head", id);
    assertThat(events).extracting(Event::place).containsExactly("g0 4", "g1 1", "g1 2");
    grow(world.pair, 1, 5, 0);
    assertThat(after("head", events.getLast().id()))
        .extracting(Event::place)
        .containsExactly("g0 5");
  }

  @Test
  void prunedBlocksAreAGap() {
    grow(world.pair, 1_000_000, 1_000_001, 0);
    assertThat(after("head", "alpha-testnet-g0=7"))
        .extracting(e -> e.type() + e.text("height"))
        .containsExactly("gap", "head1000000", "head1000001");
  }

  @Test
  void aLargeBlockIsReadOnceForAllClientsAndSentInSmallBatches() {
    grow(world.pair, 1, 1, 200);
    for (int client = 0; client < 3; client++) {
      assertThat(after("transaction", "alpha-testnet-g0=0"))
          .extracting(e -> e.data().path("index").asInt())
          .isEqualTo(IntStream.range(0, 200).boxed().toList());
    }
    assertThat(reads).hasValue(1);
  }

  @Test
  void aFloodOfPeersIsForgottenAndLeavesAGap() {
    String id = position("peer");
    IntStream.range(0, RecentChanges.CAPACITY + 1).forEach(i -> peerLeaves());
    List<Event> events = after("peer", id);
    assertThat(events).hasSize(1 + RecentChanges.CAPACITY);
    assertThat(events.getFirst().type()).isEqualTo("gap");
    assertThat(events.getLast().text("reason")).isEqualTo("stopping");
    assertThat(events.getLast().data().toString()).doesNotContain("10.1.2.3");
    assertThat(events.getLast().text("sentence"))
        .as("a stranger is no validator, whatever key it proves")
        .doesNotContain(events.getLast().text("validator"));
  }

  @Test
  void anIdFromBeforeARestartLeavesAGapAndGetsTheChangesSinceTheStart() {
    peerLeaves();
    assertThat(after("peer", "peer=7")).extracting(Event::type).containsExactly("gap", "peer");
  }

  @Test
  void everyIdOfALostHistoryGivesOneGapAndThenTheStreamFromItsStart() {
    List<GovernorEvent> events = Histories.governor();
    node.journal = Optional.of(Histories.stream("governor", events.subList(0, 4)));
    String topics = "proposal,vote,journal";
    List<Event> read = after(topics, "0");
    assertThat(read).anyMatch(event -> event.id().contains(".part"));

    for (int length : List.of(0, 2, 4, 6)) {
      node.journal =
          Optional.of(Histories.stream("governor", events.reversed().subList(0, length)));
      for (Event last : read) {
        List<Event> resumed = after(topics, last.id());
        assertThat(resumed).as(last.id()).first().extracting(Event::type).isEqualTo("gap");
        assertThat(resumed.subList(1, resumed.size())).isEqualTo(after(topics, "0"));
      }
    }
  }

  @Test
  void aBareNumberIsValidUnlessItIsBeyondTheEnd() {
    node.journal = Optional.of(Histories.decisions(2));

    assertThat(after("journal", "ratifier=1")).extracting(Event::type).containsExactly("journal");
    assertThat(after("journal", "ratifier=3"))
        .extracting(Event::type)
        .containsExactly("gap", "journal", "journal");
  }
}
