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
    ChainKind chain, PublicKey sender, PublicKey recipient, long credits, Optional<String> key) {}
