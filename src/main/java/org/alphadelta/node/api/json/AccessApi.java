package org.alphadelta.node.api.json;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;

/** The named tokens of the admin port, and what their users cannot read in the home. */
public interface AccessApi {
  /** Every named token begins with this, and the owner's does not. */
  public static final String TOKEN_PREFIX = "adn_";

  /** What a token may do. Every token may also read, because all commands need that. */
  enum Scope implements Labeled {
    /** Every GET route except the list of tokens. */
    READ,
    /** Transfers from the validator's accounts. */
    PAY,
    /** Log levels, backups, dumps, and retrying a blocked upgrade. */
    OPERATE,
    /** Proposals, votes, following an upgrade, and the validator's keys and membership. */
    GOVERN,
    /**
     * Managing tokens. No named token has it, because it could then outlast its revocation, or act
     * under a colleague's name.
     */
    OWNER;

    /** All scopes that a named token can have. */
    public static final ImmutableSet<Scope> NAMED =
        Sets.immutableEnumSet(READ, PAY, OPERATE, GOVERN);

    @Override
    public String toString() {
      return label();
    }
  }

  /**
   * Asks for a new token.
   *
   * @param readOnly true stands for the scope read alone
   * @param scopes by default, all that a named token can have
   * @param expires an RFC 3339 time; by default, the token does not expire
   */
  record TokenRequestJson(
      String name,
      Optional<Boolean> readOnly,
      Optional<List<Scope>> scopes,
      Optional<String> expires) {}

  /** The only response that holds the token itself. */
  record NewTokenJson(
      String name, boolean readOnly, List<Scope> scopes, Optional<String> expires, String token) {}

  /**
   * One token, without its secret.
   *
   * @param predatesScopes whether it is from before there were scopes; it keeps the rights it had
   * @param outOfScope how many of its requests were outside its scopes since the node started
   */
  record AdminTokenJson(
      String name,
      boolean readOnly,
      List<Scope> scopes,
      Optional<String> expires,
      boolean expired,
      boolean predatesScopes,
      long outOfScope) {}

  record AdminTokensJson(List<AdminTokenJson> tokens) {}

  /**
   * The public port's URL on this machine, the SHA-256 hash of its certificate, and where the keys
   * are.
   */
  record HomeFactsJson(String url, Optional<Hash> certificate, boolean remoteSigner) {}

  /** The name under which a request was journaled. */
  record CallerJson(String caller) {}

  /** The texts for a dump that a caller without the home cannot read. Their layout may change. */
  record ProcessJson(String version, String settings, String threads, String log) {}
}
