package org.alphadelta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats a node's status as one screen of text. */
final class StatusText {
  private StatusText() {}

  static List<String> of(JsonNode status) {
    List<String> text = new ArrayList<>();
    line(
        text,
        "network",
        text(status, "network")
            + " g"
            + text(status, "generation")
            + ", "
            + text(status, "build")
            + " build "
            + text(status, "version"));
    line(text, "phase", text(status, "phase"));
    line(text, "genesis", genesis(status.path("genesis")));
    line(text, "validator", status.path("validator").path("address").asText("none (observer)"));
    line(text, "node key", text(status, "node_key"));
    if (status.path("seat").isObject()) {
      line(text, "seat", text(status.path("seat"), "sentence"));
    }
    line(text, "peers", peers(status));
    JsonNode scheduled = status.path("scheduled");
    if (scheduled.isObject()) {
      line(
          text,
          "scheduled",
          "upgrade at height "
              + text(scheduled, "activation_height")
              + (scheduled.path("stale").asBoolean()
                  ? ", but this node's Alpha chain has no such upgrade: STALE"
                  : ""));
    }
    for (JsonNode chain : status.path("chains")) {
      line(text, text(chain, "chain"), chain(chain));
    }
    JsonNode upgrade = status.path("upgrade");
    if (upgrade.isObject()) {
      line(text, "upgrade", text(upgrade, "step") + ": " + text(upgrade, "sentence"));
      if (upgrade.path("blocked").isTextual()) {
        line(text, "blocked", text(upgrade, "blocked"));
      }
    }
    if (status.path("evidence").asInt() > 0) {
      line(text, "evidence", evidence(status));
    }
    status.path("warnings").forEach(w -> line(text, "warning", w.asText()));
    return text;
  }

  private static String peers(JsonNode status) {
    List<String> stale = new ArrayList<>();
    status.path("stale_peers").forEach(peer -> stale.add(peer.asText()));
    return text(status, "peers") + (stale.isEmpty() ? "" : ", STALE: " + String.join(", ", stale));
  }

  private static String genesis(JsonNode genesis) {
    String sentence = text(genesis, "sentence");
    String source = text(genesis, "source");
    return sentence.contains(source) ? sentence : sentence + " (" + source + ")";
  }

  private static String chain(JsonNode chain) {
    return String.format(
        Locale.ROOT,
        "%s g%s height %s, %s as %s, committee of %s tolerates %s%s, genesis %s",
        text(chain, "network"),
        text(chain, "generation"),
        text(chain, "height"),
        text(chain, "activity"),
        text(chain, "role"),
        text(chain, "committee_size"),
        text(chain, "tolerates"),
        chain.path("concluded").asBoolean() ? ", concluded" : "",
        brief(text(chain, "genesis_hash")));
  }

  private static String evidence(JsonNode status) {
    List<String> offenders = new ArrayList<>();
    status.path("offenders").forEach(o -> offenders.add(o.asText()));
    return text(status, "evidence")
        + (offenders.isEmpty() ? "" : " against " + String.join(", ", offenders));
  }

  private static void line(List<String> text, String name, String value) {
    text.add(String.format(Locale.ROOT, "%-10s %s", name, value));
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("-");
  }

  private static String brief(String hash) {
    return hash.length() > 8 ? hash.substring(0, 8) : hash;
  }
}
