package org.alphadelta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.JsonText;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.StateProof;

/**
 * Checks that the readable fields of a node's response agree with its canonical proof. Users read
 * those fields, so a response in which they differ must be rejected.
 */
final class ShownProof {

  private ShownProof() {}

  /**
   * Returns a message about the first field that differs from the proof. Fields that the response
   * omits are not compared.
   */
  static Optional<String> difference(JsonNode response, StateProof proof, Hash stateRoot) {
    ObjectNode proven = JsonText.object();
    proven.put("program", proof.at().program());
    proven.put("mapping", proof.at().mapping());
    proven.put("key", proof.at().key());
    proven.set("value", proof.value().map(value -> value(proof, value)).orElse(null));
    ObjectNode parts = proven.putObject("proof");
    parts.put("state_root", stateRoot.hex());
    parts.put("value", proof.value().map(Bytes::hex).orElse(null));
    parts.set("siblings", JsonText.array(proof.siblings().stream().map(Hash::hex).toList()));
    parts.set("mappings", JsonText.array(proof.mappings().stream().map(Hash::hex).toList()));
    return difference("", response, proven);
  }

  /**
   * Returns the fields to compare for a value. Only accounts are decoded, and other values are only
   * checked for presence.
   */
  private static JsonNode value(StateProof proof, Bytes value) {
    ObjectNode json = JsonText.object();
    if (proof.at().mapping().equals(Mappings.ACCOUNT)) {
      Account.CODEC
          .decode(value)
          .toOptional()
          .ifPresent(
              account -> {
                json.put("balance", Long.toString(account.balance()));
                json.put("next_sequence", Long.toString(account.nextSequence()));
              });
    }
    return json;
  }

  private static Optional<String> difference(String path, JsonNode shown, JsonNode proven) {
    if (shown.isMissingNode() || shown.equals(proven)) {
      return Optional.empty();
    }
    if (!shown.isObject() || !proven.isObject()) {
      String value = proven.isContainerNode() ? "" : ", which has " + proven;
      return Optional.of(
          "the field " + path.substring(1) + " differs from the canonical proof" + value + ".");
    }
    for (Map.Entry<String, JsonNode> field : proven.properties()) {
      Optional<String> found =
          difference(path + "." + field.getKey(), shown.path(field.getKey()), field.getValue());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
