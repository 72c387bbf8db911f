package org.alphadelta.api.json;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.alphadelta.actor.chain.Liveness;
import org.alphadelta.actor.genesis.GenesisSource;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.actor.node.NodeStatus.ConnectedPeer;
import org.alphadelta.actor.node.NodeStatus.GenesisProgress;
import org.alphadelta.actor.node.NodeStatus.UpgradeProgress;
import org.alphadelta.actor.node.SeatStatus;
import org.alphadelta.api.http.Json;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;

/** A node's status and its journal as JSON. */
public final class NodeJson {
  private NodeJson() {}

  public static ObjectNode identity(NodeStatus status) {
    ObjectNode json = Json.object();
    json.put("network", status.network().label());
    json.put("generation", status.generation());
    json.put("node_key", status.nodeKey().hex());
    json.set("validator", Json.optional(status.validator(), v -> validator(status.network(), v)));
    return json;
  }

  public static ObjectNode version(NodeStatus status) {
    ObjectNode json = Json.object();
    json.put("version", status.version());
    json.put("build", status.build());
    json.put("java", Runtime.version().toString());
    json.set("heap_bytes", Json.number(Runtime.getRuntime().maxMemory()));
    return json;
  }

  public static ObjectNode status(NodeStatus status) {
    ObjectNode json = Json.object();
    json.put("network", status.network().label());
    json.put("generation", status.generation());
    json.put("build", status.build());
    json.put("version", status.version());
    json.put("node_key", status.nodeKey().hex());
    json.set("validator", Json.optional(status.validator(), v -> validator(status.network(), v)));
    json.put("phase", status.phase().label());
    json.set("pair", Json.optional(status.pair(), GenesisJson::pair));
    json.set("genesis", genesis(status.genesis()));
    json.set("chains", Json.array(status.chains(), NodeJson::chain));
    json.put("peers", status.peers().size());
    json.set("stale_peers", Json.array(stale(status), peer -> Json.text(peer.address())));
    json.set("scheduled", Json.optional(status.scheduled(), NodeJson::scheduled));
    json.set("upgrade", Json.optional(status.upgrade(), NodeJson::upgrade));
    json.put("evidence", status.evidence());
    json.set("offenders", Json.array(status.offenders(), o -> Json.address(status.network(), o)));
    json.set("warnings", Json.array(status.warnings(), Json::text));
    status.seat().ifPresent(seat -> json.set("seat", seat(seat)));
    return json;
  }

  private static ObjectNode seat(SeatStatus seat) {
    ObjectNode json = Json.object();
    json.put("machine", seat.machine());
    json.set("holder", Json.optional(seat.holder(), Json::text));
    json.put("held", seat.held());
    json.set("epoch", Json.number(seat.epoch()));
    json.put("machines", seat.machines());
    json.put("sentence", seat.sentence());
    return json;
  }

  private static List<ConnectedPeer> stale(NodeStatus status) {
    return status.peers().stream().filter(ConnectedPeer::stale).toList();
  }

  private static ObjectNode scheduled(NodeStatus.ScheduledUpgrade upgrade) {
    ObjectNode json = Json.object();
    json.set("activation_height", Json.number(upgrade.activation()));
    json.put("stale", upgrade.stale());
    return json;
  }

  private static ObjectNode validator(NetworkId network, PublicKey key) {
    ObjectNode json = Json.object();
    json.set("address", Json.address(network, key));
    json.put("key", key.hex());
    return json;
  }

  private static ObjectNode genesis(GenesisProgress genesis) {
    ObjectNode json = Json.object();
    json.put("verified", genesis.verified());
    json.put("have", genesis.have());
    json.put("needed", genesis.needed());
    json.put("pinned", genesis.pinned());
    json.put("sentence", genesis.sentence());
    json.put("source", genesis.source().map(GenesisSource::label).orElse("none"));
    return json;
  }

  static ObjectNode chain(ChainProgress chain) {
    ObjectNode json = Json.object();
    json.put("network", chain.pair().network().label());
    json.put("generation", chain.pair().generation());
    json.put("chain", chain.kind().label());
    json.put("genesis_hash", chain.genesis().hex());
    json.set("height", Json.number(chain.height()));
    json.put("head_hash", chain.headHash().hex());
    json.put("role", chain.role().map(Role::label).orElse("observer"));
    json.put("activity", chain.activity().label());
    json.put("round", chain.round());
    json.set("signed_height", Json.number(chain.signedHeight()));
    json.put("committee_size", chain.committeeSize());
    json.put("tolerates", tolerance(chain.tolerates()));
    json.put("concluded", chain.concluded());
    json.set("liveness", liveness(chain.pair().network(), chain.liveness()));
    return json;
  }

  private static ObjectNode liveness(NetworkId network, Liveness liveness) {
    ObjectNode json = Json.object();
    json.put("stalled", liveness.stalled());
    json.put("idle_seconds", liveness.idleMillis() / 1000);
    json.put("in_sight", liveness.inSight());
    json.set("missing", Json.array(liveness.missing(), m -> missing(network, m)));
    return json;
  }

  private static ObjectNode missing(NetworkId network, Liveness.Missing one) {
    ObjectNode json = Json.object();
    json.set("validator", Json.address(network, one.validator()));
    json.set(
        "silent_seconds", Json.optional(one.silentMillis(), ms -> LongNode.valueOf(ms / 1000)));
    return json;
  }

  /**
   * How many Byzantine validators agreement tolerates; zero is written as a word, because people
   * overlook a zero.
   */
  public static String tolerance(int tolerates) {
    return tolerates == 0 ? "none" : Integer.toString(tolerates);
  }

  public static ObjectNode peer(NetworkId network, ConnectedPeer peer) {
    ObjectNode json = Json.object();
    json.put("node_key", peer.nodeKey().hex());
    json.set("validator", Json.optional(peer.validator(), v -> Json.address(network, v)));
    json.put("address", peer.address());
    json.put("inbound", peer.inbound());
    json.put("scope", peer.scope().toString());
    json.put("pair", peer.pair());
    json.put("stale", peer.stale());
    return json;
  }

  public static ObjectNode upgrade(UpgradeProgress upgrade) {
    ObjectNode json = Json.object();
    json.put("proposal_id", upgrade.proposal().hex());
    json.put("step", upgrade.blocked().isPresent() ? "blocked" : upgrade.step().label());
    json.set("target", Json.optional(upgrade.target(), GenesisJson::pair));
    json.set("blocked", Json.optional(upgrade.blocked(), Json::text));
    json.put("sentence", upgrade.sentence());
    return json;
  }

  /** A journal record for people, with its meaning if this build can read it. */
  public static ObjectNode event(EventCodecs codecs, JournalRecord record) {
    ObjectNode json = Json.object();
    json.set("sequence", Json.number(record.sequence()));
    json.put("manifest", record.manifest());
    json.put("time_millis", record.timeMillis());
    json.put("previous", record.previous().hex());
    json.put("link", record.link().hex());
    json.put("payload", record.payload().hex());
    record.correlation().ifPresent(subject -> json.put("correlation", subject.toString()));
    record.cause().ifPresent(event -> json.put("cause", event.toString()));
    switch (codecs.read(record)) {
      case EventReading.Known known ->
          json.put("reading", "known").put("sentence", known.sentence());
      case EventReading.Unknown(String manifest) ->
          json.put("reading", "unknown").put("sentence", "this build has no codec for " + manifest);
      case EventReading.Malformed(String manifest, String why) ->
          json.put("reading", "malformed").put("sentence", "no " + manifest + ": " + why);
    }
    return json;
  }
}
