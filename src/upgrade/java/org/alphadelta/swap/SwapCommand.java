package org.alphadelta.swap;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeVerdict;
import org.alphadelta.governance.ProposalTerms;

/**
 * The commands of {@link ChainSwapState}. They carry the results of file and signature checks, so
 * that deciding needs no I/O.
 */
public sealed interface SwapCommand {
  /** A proposal on which this validator voted Yes, and the result of its preflight. */
  record Prepare(GenesisPairId source, Hash proposal, ProposalTerms terms, RebuiltPair check)
      implements SwapCommand {}

  /**
   * Lists the proposals on a source chain that this validator voted Yes on and that can still be
   * approved. Preparations for other proposals are dropped.
   */
  record KeepSupported(GenesisPairId source, List<Hash> proposals) implements SwapCommand {
    public KeepSupported {
      proposals = List.copyOf(proposals);
    }
  }

  /**
   * Activates an upgrade.
   *
   * @param verdict the result of verifying the certificate against the source's governors
   * @param self this node's validator key, if it has one
   */
  record Activate(
      GenesisPairId source,
      UpgradeCertificate certificate,
      UpgradeVerdict verdict,
      Optional<PublicKey> self)
      implements SwapCommand {}

  /** Both genesis blocks were rebuilt after activation. */
  record CheckGenesis(Hash proposal, RebuiltPair check) implements SwapCommand {}

  /**
   * Reports the result of writing the target chain pair's files. {@code obstacle} is empty on
   * success.
   */
  record Place(Hash proposal, Optional<Obstacle> obstacle) implements SwapCommand {}

  record Advance(GenesisPairId pair, ChainKind kind, long height, Hash head)
      implements SwapCommand {}

  /** Delta's stored genesis was read and verified again. */
  record VerifyDelta(Hash proposal, Hash delta) implements SwapCommand {}

  record StartDelta(Hash proposal) implements SwapCommand {}

  record CloseSource(GenesisPairId source, long height, Hash block) implements SwapCommand {}
}
