package org.alphadelta.testnet;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.harness.Memory;

/** Pure checks of a single node's genesis status, memory use and journal. */
final class NodeAssertions {
  private NodeAssertions() {}

  /**
   * Checks that a joining node fetched the genesis from its peers, and that at least {@code needed}
   * of the governors that it trusts have signed that genesis.
   */
  static Check joined(GenesisStatusJson genesis, int needed, double seconds) {
    boolean ok =
        genesis.verified()
            && genesis.needed() == needed
            && genesis.have() >= needed
            && genesis.source().equals("peers");
    return Check.of(
        "joiner.verified",
        ok,
        describe(genesis) + String.format(Locale.ROOT, ", %.1f s after its start", seconds),
        "a genesis from peers, attested by at least " + needed + " pinned governors");
  }

  /** Checks that a restarted node loaded the genesis from its cache and verified it again. */
  static Check fromCache(GenesisStatusJson genesis) {
    boolean ok = genesis.verified() && genesis.source().equals("cache");
    return Check.of("joiner.cache", ok, describe(genesis), "a verified genesis from the cache");
  }

  private static String describe(GenesisStatusJson genesis) {
    return "the genesis is %s (source: %s, attestations: %s, needed: %s)"
        .formatted(
            genesis.verified() ? "verified" : "not verified",
            genesis.source(),
            genesis.have(),
            genesis.needed());
  }

  /** Checks that every validator's resident memory is below the limit. */
  static Check resident(Map<String, Memory.Resident> measured, long limitMib) {
    long most = measured.values().stream().mapToLong(Memory.Resident::nowMib).max().orElse(0);
    StringBuilder each = new StringBuilder();
    new TreeMap<>(measured)
        .forEach(
            (name, r) ->
                each.append(each.isEmpty() ? "" : ", ")
                    .append(name + " " + r.nowMib() + " MiB (peak " + r.mostMib() + ")"));
    boolean ok =
        !measured.isEmpty()
            && most < limitMib
            && measured.values().stream().allMatch(r -> r.nowMib() > 0);
    return Check.of(
        "memory",
        ok,
        each.isEmpty() ? "no process" : each.toString(),
        "each under " + limitMib + " MiB");
  }

  /** Checks that {@code adn journal verify} exited with code 0 for every node. */
  static Check journals(Map<String, Integer> exitCodes, int nodes) {
    boolean ok =
        exitCodes.size() == nodes && exitCodes.values().stream().allMatch(code -> code == 0);
    return Check.of(
        "journals.verified",
        ok,
        ok ? nodes + " journals verified" : "exit codes " + new TreeMap<>(exitCodes),
        "exit code 0 for each of " + nodes);
  }
}
