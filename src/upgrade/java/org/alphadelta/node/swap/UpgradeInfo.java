package org.alphadelta.node.swap;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code upgrade-info.json}, which the node writes at the end of an upgrade to mainnet. It
 * is a note for the operator. No program reads it, because {@code chains/current} chooses the
 * build.
 */
final class UpgradeInfo {
  private static final JsonMapper JSON = new JsonMapper();

  private UpgradeInfo() {}

  static Bytes encodeJson(Upgrade upgrade) {
    ObjectNode json = JSON.createObjectNode();
    json.put("proposal_id", upgrade.proposal().hex());
    json.put("activation_height", String.valueOf(upgrade.activationHeight()));
    json.put("activation_block", upgrade.requireCertificate().activation().hash().hex());
    json.set("source", toJson(upgrade.source()));
    json.set("target", toJson(upgrade.target()));
    json.put("build", upgrade.target().network().label());
    json.put("certificates", "signing/certificates");
    return Bytes.utf8(json.toPrettyString().replace("\r\n", "\n") + "\n");
  }

  private static ObjectNode toJson(GenesisPairId pair) {
    ObjectNode json = JSON.createObjectNode();
    json.put("network", pair.network().label());
    json.put("generation", pair.generation());
    json.put("alpha", pair.alpha().hex());
    json.put("delta", pair.delta().hex());
    json.put("directory", "chains/" + pair.directory());
    return json;
  }
}
