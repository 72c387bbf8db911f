package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * The versions of the rules that this build has, numbered from 1 in the order of their declaration.
 * A genesis names its first version, and the governors vote for a later one. A version is never
 * removed, because every build replays the whole chain. CONTRIBUTING.md shows how to add one.
 *
 * <p>A rule asks only {@link #isInForce}. The static methods depend on the build, so the validity
 * of a block must not depend on them.
 */
public enum RulesVersion {
  /** The rules of the first release. */
  V1;

  /** Returns whether a block with these parameters runs under this version or a later one. */
  public boolean isInForce(ChainParameters parameters) {
    return parameters.rulesVersion() > ordinal();
  }

  public static int newest() {
    return values().length;
  }

  /** Returns the rejection {@code rules-unknown} if this build lacks a version, or else empty. */
  public static Optional<Rejection> checkSupported(int version) {
    return version <= newest()
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                "rules-unknown",
                "Version "
                    + version
                    + " of the rules is needed, and this build has only up to version "
                    + newest()
                    + ". Install a newer release of adn; see docs/runbooks/new-binary.md#if-your-node-lacks-the-version."));
  }
}
