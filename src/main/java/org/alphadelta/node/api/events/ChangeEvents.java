package org.alphadelta.node.api.events;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.node.api.json.EventApi.ConditionEventJson;
import org.alphadelta.node.api.json.EventApi.PeerEventJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.PeerChange;
import org.alphadelta.node.root.ConditionChange;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.RecentChanges;

/** The events of a topic whose recent changes the node keeps only in memory. */
record ChangeEvents<T>(Topic topic, RecentChanges<T> changes, Function<T, Record> json)
    implements EventSource {
  private static final int MAX_CHANGES = 50;

  static EventSource ofPeers(NodePort node) {
    return new ChangeEvents<>(Topic.PEER, node.feed().peers(), c -> toPeerEvent(node.network(), c));
  }

  static EventSource ofConditions(NodePort node) {
    return new ChangeEvents<>(
        Topic.CONDITION, node.feed().conditions(), c -> toConditionEvent(node.network(), c));
  }

  @Override
  public List<Topic> topics() {
    return List.of(topic);
  }

  @Override
  public void skipToEnd(EventCursor cursor) {
    cursor.moveTo(topic.label(), changes.newestNumber());
  }

  @Override
  public boolean hasNewEvents(EventCursor cursor) {
    return cursor.lastCompleteItem(topic.label()) != changes.newestNumber();
  }

  @Override
  public void readInto(EventBatch batch) {
    String source = topic.label();
    long seen = batch.cursor().lastCompleteItem(source);
    RecentChanges.Page<T> page = changes.pageAfter(seen, MAX_CHANGES);
    if (seen != 0 && seen != page.after()) {
      String why = "the node has restarted or this client has fallen behind";
      batch.skipWithGapEvent(
          source,
          page.after(),
          topics(),
          lenientFormat("Some %s events may be missing, because %s.", topic, why));
    }
    long number = page.after();
    batch.cursor().moveTo(source, number);
    for (T change : page.changes()) {
      number++;
      if (!batch.add(source, number, 1, only -> new EventBatch.Event(topic, json.apply(change)))) {
        return;
      }
    }
  }

  private static ConditionEventJson toConditionEvent(NetworkId network, ConditionChange change) {
    Condition now = change.condition();
    String sentence =
        change.kind() == ConditionChange.Kind.ENDED
            ? lenientFormat("%s (%s) has ended.", now.code().label(), now.subject())
            : lenientFormat(
                "%s (%s): %s. %s",
                now.code().label(), now.severity().label(), now.sentence(), now.nextStep());
    return new ConditionEventJson(
        change.kind().label(), ConditionJson.of(network, now), change.timeMillis(), sentence);
  }

  private static PeerEventJson toPeerEvent(NetworkId network, PeerChange change) {
    PeerConnection peer = change.peer();
    Optional<Address> validator = peer.firstValidatorKey().map(key -> new Address(network, key));
    Optional<Departure> departure = change.departure();
    String name =
        "Peer "
            + peer.nodeKey().brief()
            + peer.firstMemberKey()
                .map(key -> " of validator " + new Address(network, key))
                .orElse("");
    return new PeerEventJson(
        departure.isPresent() ? "disconnected" : "connected",
        peer.nodeKey(),
        validator,
        peer.inbound(),
        departure.map(Departure::code),
        departure.filter(d -> d.goodbye().isPresent()).map(d -> d.byPeer() ? "peer" : "this-node"),
        change.timeMillis(),
        name + departure.map(why -> " left: " + why.sentence() + ".").orElse(" connected."));
  }
}
