package org.alphadelta.app.payments;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.governance.Actors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Orders that a caller sends once each, and never repeats. */
final class Payouts {
  static final PublicKey PAYEE = Actors.v(9);

  private Payouts() {}

  static Map<String, Object> order(String chain, long credits) {
    return AdminOrders.next(chain, PAYEE.hex(), credits);
  }

  /** Returns the id of an order, which must be accepted. */
  static String place(LiveMember machine, Map<String, Object> order) {
    return machine.adminClient().postAndReturnId("/v1/admin/transfers", order).hex();
  }

  /** Returns the code of the refusal, or "accepted". */
  static String tryPlace(LiveMember machine, Map<String, Object> order) {
    try {
      place(machine, order);
      return "accepted";
    } catch (OperatorError refusal) {
      return refusal.code().orElseThrow(() -> refusal);
    }
  }

  static JsonNode lookUp(LiveMember node, String chain, String id) {
    return node.ask("/network/" + chain + "/transaction/" + id).orElse(MissingNode.getInstance());
  }

  /** Returns what the payee has on one of a node's running chains. */
  static long received(LiveMember node, String chain) {
    return node.ask("/network/program/credits." + chain + "/mapping/account/" + PAYEE.hex())
        .map(entry -> entry.at("/value/balance").asLong())
        .orElse(0L);
  }

  /** Waits for a balance, and then for long enough that a second payment would show. */
  static void awaitReceived(LiveMember node, String chain, long credits) {
    Waiting.until(Duration.ofMinutes(1), () -> received(node, chain) >= credits);
    Waiting.until(Duration.ofSeconds(3), () -> received(node, chain) > credits);
    assertThat(received(node, chain)).isEqualTo(credits);
  }
}
