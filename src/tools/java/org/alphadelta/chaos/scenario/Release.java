package org.alphadelta.chaos.scenario;

import java.util.List;

/**
 * Another release of adn than the one that runs the scenario.
 *
 * @param source a revision of this checkout's repository if {@code isCommit}, and otherwise a
 *     folder with the launcher {@code adn}
 * @param nodes the machines and {@linkplain #signerOf signers} that start with it
 */
public record Release(boolean isCommit, String source, List<String> nodes) {
  /** The name of the release that runs the scenario. */
  public static final String THIS = "this";

  public Release {
    nodes = List.copyOf(nodes);
  }

  /** Returns the name of a validator's signer, such as "v1-signer". */
  public static String signerOf(String validator) {
    return validator + "-signer";
  }
}
