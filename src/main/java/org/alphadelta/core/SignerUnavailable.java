package org.alphadelta.core;

/** A remote {@link Signer} cannot be reached. The same request may succeed later. */
public final class SignerUnavailable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SignerUnavailable(String message) {
    super(message, null, false, false);
  }
}
