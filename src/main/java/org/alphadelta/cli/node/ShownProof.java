package org.alphadelta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.tree.StateKey;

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
    record Parts(Hash stateRoot, Optional<Bytes> value, List<Hash> siblings, List<Hash> mappings) {}
    record Proven(
        String program, String mapping, String key, Optional<Object> value, Parts proof) {}
    StateKey at = proof.at();
    Parts parts = new Parts(stateRoot, proof.value(), proof.siblings(), proof.mappings());
    Optional<Object> value = proof.value().map(bytes -> value(at, bytes));
    return difference(
        "", response, Json.tree(new Proven(at.program(), at.mapping(), at.key(), value, parts)));
  }

  /**
   * Returns the fields to compare for a value. Only accounts are decoded, and other values are only
   * checked for presence.
   */
  private static Object value(StateKey at, Bytes value) {
    return Account.CODEC
        .decode(value)
        .toOptional()
        .filter(account -> at.mapping().equals(Mappings.ACCOUNT))
        .<Object>map(account -> new AccountJson(account.balance(), account.nextSequence()))
        .orElse(Map.of());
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
