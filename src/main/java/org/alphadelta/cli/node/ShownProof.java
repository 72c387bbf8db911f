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
 * What a node's answer shows beside the canonical bytes of its proof. People read those fields, so
 * an answer in which one says something else is not proven.
 */
final class ShownProof {
  /** A field of the answer, and what it would be. */
  record Difference(String found, String expected) {}

  private ShownProof() {}

  /** The first field that differs from a proof which leads to this root; absent ones do not. */
  static Optional<Difference> difference(JsonNode answer, StateProof proof, Hash stateRoot) {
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
    return difference("", answer, proven);
  }

  /** Of other values than accounts only that there is one. */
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

  private static Optional<Difference> difference(String path, JsonNode shown, JsonNode proven) {
    if (shown.isMissingNode() || shown.equals(proven)) {
      return Optional.empty();
    }
    if (!shown.isObject() || !proven.isObject()) {
      String expected = proven.isArray() || proven.isObject() ? "what" : proven + ", as";
      return Optional.of(
          new Difference("another " + path.substring(1), expected + " the canonical proof has"));
    }
    for (Map.Entry<String, JsonNode> field : proven.properties()) {
      Optional<Difference> found =
          difference(path + "." + field.getKey(), shown.path(field.getKey()), field.getValue());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
