package org.alphadelta.node.swap;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.ProposalTerms;

/**
 * The commands of {@link ChainSwapState}. They carry the results of file and signature checks, so
 * that deciding needs no I/O.
 */
public sealed interface SwapCommand {
  /**
   * Reports whether this machine could carry out an upgrade proposal on which this validator has
   * voted Yes. {@code check} holds the rebuilt genesis or the obstacle.
   */
  record Prepare(GenesisPairId source, Hash proposal, ProposalTerms terms, RebuiltPair check)
      implements SwapCommand {}

  /**
   * Lists the upgrade proposals on the chains {@code source} that have this validator's Yes vote
   * and can still be approved. The node stops preparing for all other proposals on those chains.
   */
  record KeepSupported(GenesisPairId source, List<Hash> proposals) implements SwapCommand {
    public KeepSupported {
      proposals = List.copyOf(proposals);
    }
  }

  /**
   * Begins an upgrade that the chain has approved.
   *
   * @param source the chains that the upgrade starts from
   * @param verdict the result of verifying {@code certificate} against the governors of {@code
   *     source}, the validators whose votes approve upgrades
   * @param self this node's key in the committee that voted, or else its current key, if any
   * @param chosen whether the operator has chosen to follow, with or without a Yes
   */
  record Activate(
      GenesisPairId source,
      UpgradeCertificate certificate,
      UpgradeVerdict verdict,
      Optional<PublicKey> self,
      boolean chosen)
      implements SwapCommand {}

  /**
   * Reports the result of rebuilding the new Alpha and Delta genesis blocks after the upgrade was
   * approved.
   */
  record CheckGenesis(Hash proposal, RebuiltPair check) implements SwapCommand {}

  /**
   * Reports the result of writing the files that the upgrade's new chains need before they can
   * start. {@code obstacle} is empty on success.
   */
  record Place(Hash proposal, Optional<Obstacle> obstacle) implements SwapCommand {}

  record Advance(GenesisPairId pair, ChainKind kind, long height, Hash head)
      implements SwapCommand {}

  /**
   * Reports that the genesis of the new Delta chain was read from disk and verified, just before
   * that chain starts. {@code delta} is the genesis hash.
   */
  record VerifyDelta(Hash proposal, Hash delta) implements SwapCommand {}

  record StartDelta(Hash proposal) implements SwapCommand {}

  record CloseSource(GenesisPairId source, long height, Hash block) implements SwapCommand {}
}
