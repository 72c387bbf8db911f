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
 * Checks that the human-readable JSON fields of a node's response agree with the encoded Merkle
 * proof in the same response. Users rely on the readable fields, so a response is rejected if those
 * fields contradict the proof.
 */
final class ShownProof {

  private ShownProof() {}

  /**
   * Compares the human-readable fields of a node's response with the Merkle proof in it. Returns a
   * message about the first field that differs. Fields that the response omits are not compared.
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
   * Decodes a state value from a Merkle proof into the readable JSON fields that the node's
   * response should show for it. For an account, these are the balance and the next sequence
   * number. Any other kind of value yields an empty object, so its content is not compared.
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
