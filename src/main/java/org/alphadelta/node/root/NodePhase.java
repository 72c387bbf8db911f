package org.alphadelta.node.root;

import org.alphadelta.core.Labeled;

/**
 * The phase of a node, as shown in its status and metrics. The transitions are:
 *
 * <pre>
 * UNKNOWN           -> FETCHING   enough governors attest the same genesis pair
 * FETCHING          -> UNKNOWN    the attestations no longer suffice
 * UNKNOWN, FETCHING -> VERIFIED   the genesis is downloaded, or was cached or imported
 * VERIFIED          -> RUNNING    all journals are replayed and the chains start
 * RUNNING           -> SWITCHING  an upgrade that this validator voted for is activated
 * SWITCHING        <-> BLOCKED    an upgrade step fails, or its retry succeeds
 * SWITCHING         -> RUNNING    the upgrade is complete
 * SWITCHING         -> (exit 20)  another build continues the upgrade
 * </pre>
 */
public enum NodePhase implements Labeled {
  /**
   * The node has no genesis yet. It is waiting until enough governors have signed the same genesis
   * hashes.
   */
  UNKNOWN,
  /** Enough governors attest the same genesis pair, and the node is downloading it. */
  FETCHING,
  /** The genesis is accepted, but the chains have not started yet. */
  VERIFIED,
  RUNNING,
  /** The chains are running and an upgrade is in progress. */
  SWITCHING,
  /** An activated upgrade cannot continue. */
  BLOCKED;

  @Override
  public String toString() {
    return label();
  }
}
