package org.alphadelta.core;

/** A {@link Signer} has read the request and will not sign it. */
public final class SignerRefused extends RuntimeException {
  /** The code of a request that the signer's operator has not approved yet. */
  public static final String NEEDS_APPROVAL = "needs-approval";

  /** The code of a request for a key that the signer does not hold, or no longer holds. */
  public static final String UNKNOWN_KEY = "signer-unknown-key";

  /** The code of a request that succeeds once the key's PKCS#11 token is back. */
  public static final String TOKEN_AWAY = "signer-token-away";

  /** The code of a request for chains that the signer had left before it was recovered. */
  public static final String CHAINS_LEFT = "signer-chains-left";

  private static final long serialVersionUID = 1L;

  private final transient Rejection rejection;

  public SignerRefused(Rejection rejection) {
    super(rejection.sentence(), null, false, false);
    this.rejection = rejection;
  }

  /** Returns whether the private key is absent, as after its operator has destroyed it. */
  public boolean lacksKey() {
    return rejection.code().equals(UNKNOWN_KEY);
  }

  /** Returns whether the request is for chains on which the signer will never sign again. */
  public boolean hasLeftChains() {
    return rejection.code().equals(CHAINS_LEFT);
  }

  /** Returns whether the key's token is away, which says nothing against the request. */
  public boolean isHardwareTokenAbsent() {
    return rejection.code().equals(TOKEN_AWAY);
  }

  public Rejection rejection() {
    return rejection;
  }
}
