package org.alphadelta.signer.policy;

import java.time.Instant;
import java.util.Optional;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.signer.SignerFrame;

/**
 * A permission that the operator has given.
 *
 * @param expiresMillis milliseconds since 1970, by the clock of the signer's host
 * @param isUsed whether the signer has acted on it, so that it can no longer be withdrawn
 */
@Encoded(name = "signer approval", maxBytes = SignerFrame.MAX_BYTES)
public record Approved(
    @Field(1) Permission permission, @Field(2) long expiresMillis, @Field(3) boolean isUsed)
    implements Canonical {
  public static final Codec<Approved> CODEC = Codec.of(Approved.class);

  /** Returns empty for a signed Yes on an upgrade, which lasts until its proposal has closed. */
  public Optional<Instant> expires() {
    return isUsed && permission.isUpgradeYes()
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(expiresMillis));
  }

  public boolean isInForce(Instant now) {
    return expires().map(now::isBefore).orElse(true);
  }

  public Approved asUsed() {
    return new Approved(permission, expiresMillis, true);
  }
}
