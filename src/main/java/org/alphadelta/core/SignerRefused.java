package org.alphadelta.core;

/** A remote {@link Signer} has read the request and will not sign it. */
public final class SignerRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Rejection rejection;

  public SignerRefused(Rejection rejection) {
    super(rejection.sentence(), null, false, false);
    this.rejection = rejection;
  }

  public Rejection rejection() {
    return rejection;
  }
}
