package org.alphadelta.cli.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.api.json.NodeApi.ConditionJson;
import org.alphadelta.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.api.json.NodeApi.ScheduledJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.chain.ChainKind;

/** Formats a node's status as one screen of text, beginning with what is wrong. */
final class StatusText {
  private StatusText() {}

  static List<String> of(StatusJson status) {
    List<String> text = new ArrayList<>(conditions(status.conditions()));
    if (text.isEmpty()) {
      line(text, "health", "ok, no conditions");
    }
    String build =
        status.build()
            + " build "
            + status.version()
            + ", rules up to version "
            + status.newestRulesVersion();
    line(text, "network", status.network() + " g" + status.generation() + ", " + build);
    line(text, "phase", status.phase());
    line(text, "genesis", genesis(status.genesis()));
    line(
        text,
        "validator",
        status.validator().map(key -> key.address().toString()).orElse("none (observer)"));
    line(text, "node key", status.nodeKey().hex());
    status.seat().ifPresent(seat -> line(text, "seat", seat.sentence()));
    line(text, "peers", status.peers() + listed(", STALE: ", status.stalePeers()));
    status
        .scheduled()
        .ifPresent(
            scheduled ->
                line(text, scheduled.activated() ? "split" : "scheduled", scheduled(scheduled)));
    status.chains().forEach(chain -> line(text, chain.chain().label(), chain(chain)));
    status.chains().stream()
        .filter(
            chain ->
                chain.chain() == ChainKind.ALPHA
                    && chain.network() == status.network()
                    && chain.generation() == status.generation())
        .forEach(alpha -> governors(text, alpha));
    status.upgrade().ifPresent(up -> line(text, "upgrade", up.step() + ": " + up.sentence()));
    if (status.evidence() > 0) {
      line(text, "evidence", status.evidence() + listed(" against ", status.offenders()));
    }
    return text;
  }

  /**
   * Formats the conditions, followed by an empty line. Neighbours with the same next step, such as
   * the stalls of both chains, share it. An effect stands below its cause, which takes on its
   * urgency.
   */
  static List<String> conditions(List<ConditionJson> all) {
    List<String> text = new ArrayList<>();
    List<ConditionJson> causes = all.stream().map(one -> cause(one, all)).distinct().toList();
    for (int i = 0; i < causes.size(); i++) {
      ConditionJson one = causes.get(i);
      List<ConditionJson> group =
          all.stream().filter(other -> cause(other, all).equals(one)).toList();
      line(
          text,
          group.getFirst().severity().toUpperCase(Locale.ROOT),
          one.code() + ": " + one.sentence());
      group.stream()
          .filter(other -> !other.equals(one))
          .forEach(effect -> line(text, "  effect", effect.code() + ": " + effect.sentence()));
      if (i + 1 == causes.size() || !causes.get(i + 1).nextStep().equals(one.nextStep())) {
        line(text, "  since", one.since());
        line(text, "  next", one.nextStep());
        line(text, "  see", one.page());
        text.add("");
      }
    }
    return text;
  }

  private static ConditionJson cause(ConditionJson of, List<ConditionJson> all) {
    return all.stream()
        .filter(one -> of.cause().equals(Optional.of(one.code())) && one.cause().isEmpty())
        .findFirst()
        .orElse(of);
  }

  private static String scheduled(ScheduledJson upgrade) {
    if (upgrade.activated()) {
      return "an upgrade took effect at height "
          + upgrade.activationHeight()
          + "; this node is still on the source chains";
    }
    String stale =
        upgrade.stale() ? ", but this node's Alpha chain has no such upgrade: STALE" : "";
    return "upgrade at height " + upgrade.activationHeight() + stale;
  }

  private static String genesis(GenesisStatusJson genesis) {
    String sentence = genesis.sentence();
    return sentence.contains(genesis.source())
        ? sentence
        : sentence + " (" + genesis.source() + ")";
  }

  private static String chain(ChainStatusJson chain) {
    return String.format(
        Locale.ROOT,
        "%s g%s height %s, %s as %s%s%s, genesis %s",
        chain.network(),
        chain.generation(),
        chain.height(),
        chain.activity(),
        chain.role(),
        chain.committeeSize() == 0 ? "" : ", " + committee(chain),
        chain.concluded() ? ", ended" : "",
        chain.genesisHash().brief());
  }

  private static String committee(ChainStatusJson chain) {
    int absent = chain.liveness().notSigning().size();
    return "committee of "
        + chain.committeeSize()
        + (absent == 0 ? "" : " (" + absent + " not signing)")
        + " tolerates "
        + chain.tolerates();
  }

  private static void governors(List<String> text, ChainStatusJson alpha) {
    line(text, "governors", alpha.governorBound().summary());
    alpha
        .governorBound()
        .warning(alpha.committeeSize())
        .ifPresent(why -> line(text, "warning", why));
  }

  private static String listed(String prefix, List<?> items) {
    return items.isEmpty() ? "" : prefix + String.join(", ", Json.list(items, Object::toString));
  }

  private static void line(List<String> text, String name, String value) {
    text.add(String.format(Locale.ROOT, "%-10s %s", name, value));
  }
}
