package org.alphadelta.api.json;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;

/** The named tokens of the admin port, and what their users cannot read in the home. */
public interface AccessApi {
  /** Every named token begins with this, and the owner's does not. */
  public static final String TOKEN_PREFIX = "adn_";

  record TokenRequestJson(String name, Optional<Boolean> readOnly) {}

  /** The only response that holds the token itself. */
  record NewTokenJson(String name, boolean readOnly, String token) {}

  record AdminTokenJson(String name, boolean readOnly) {}

  record AdminTokensJson(List<AdminTokenJson> tokens) {}

  /**
   * The public port's URL on this machine, the SHA-256 hash of its certificate, and where the keys
   * are.
   */
  record HomeFactsJson(String url, Optional<Hash> certificate, boolean remoteSigner) {}

  /** The name under which a request was journaled. */
  record CallerJson(String caller) {}
}
