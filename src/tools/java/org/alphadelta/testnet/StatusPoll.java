package org.alphadelta.testnet;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** One poll of the network: the status of every node that responded, by node name. */
record StatusPoll(Map<String, StatusJson> statuses) {

  StatusPoll {
    statuses = new LinkedHashMap<>(statuses);
  }

  static StatusPoll ask(Collection<Participant> participants) {
    Map<String, StatusJson> statuses = new LinkedHashMap<>();
    participants.forEach(p -> p.status().ifPresent(status -> statuses.put(p.name(), status)));
    return new StatusPoll(statuses);
  }

  Optional<StatusJson> of(String name) {
    return Optional.ofNullable(statuses.get(name));
  }

  /** Returns a node's status of one chain. */
  Optional<ChainStatusJson> chain(String name, Generation generation, ChainKind kind) {
    return of(name).stream()
        .flatMap(status -> status.chains().stream())
        .filter(
            c ->
                c.chain() == kind && generation.equals(new Generation(c.network(), c.generation())))
        .findFirst();
  }

  /** Returns a chain's height on a node, or -1 if the node did not report that chain. */
  long height(String name, Generation generation, ChainKind kind) {
    return chain(name, generation, kind).map(ChainStatusJson::height).orElse(-1L);
  }

  /**
   * Returns whether every node in {@code all} has reached at least height {@code alpha} on the
   * Alpha chain and height {@code delta} on the Delta chain.
   */
  boolean reached(Collection<Participant> all, Generation generation, long alpha, long delta) {
    return all.stream()
        .allMatch(
            p ->
                height(p.name(), generation, ChainKind.ALPHA) >= alpha
                    && height(p.name(), generation, ChainKind.DELTA) >= delta);
  }

  /** Returns the height of every chain on every node, which is used to detect a stall. */
  Map<String, Long> heights() {
    Map<String, Long> heights = new TreeMap<>();
    statuses.forEach(
        (name, status) -> {
          for (ChainStatusJson c : status.chains()) {
            heights.put(
                name + " " + c.network() + " g" + c.generation() + " " + c.chain(), c.height());
          }
        });
    return heights;
  }
}
