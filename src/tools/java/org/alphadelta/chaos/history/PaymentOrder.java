package org.alphadelta.chaos.history;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;

/**
 * The payment that one run of {@code adn tx transfer} is asked to make. Two orders may be equal.
 *
 * @param key the idempotency key
 */
public record PaymentOrder(
    ChainKind chain, PublicKey sender, PublicKey recipient, long credits, Optional<String> key) {
  void write(Line line) {
    line.put("chain", chain)
        .put("sender", sender.hex())
        .put("recipient", recipient.hex())
        .put("credits", credits);
    key.ifPresent(name -> line.put("key", name));
  }

  static PaymentOrder read(Line line) {
    return new PaymentOrder(
        line.constant("chain", ChainKind.class),
        PublicKey.ofHex(line.text("sender")),
        PublicKey.ofHex(line.text("recipient")),
        line.number("credits"),
        line.optional("key", line::text));
  }
}
