package org.alphadelta.operator.relaunch;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.operator.founding.FoundingFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * The verified ends of both chains of a network that has lost its quorum (docs/design.md#relaunch).
 *
 * @param delta is of an earlier generation than {@code alpha} if an upgrade was waiting for it
 */
record DeadNetwork(
    ForeignHome home, Map<Path, StopReport> reports, DeadChain alpha, DeadChain delta) {
  static final String RUNBOOK = "docs/runbooks/lost-quorum.md";
  static final String FETCH =
      "Start the old node with a peer that has the later blocks, and try again; see "
          + RUNBOOK
          + ".";

  /** Opens the chains that a founding file relaunches. Fails like {@link ForeignHome}. */
  static DeadNetwork open(ForeignHome home, Map<Path, StopReport> reports, FoundingFile founding)
      throws IOException {
    boolean remaining = founding.relaunch().orElseThrow().stayers();
    GenesisPair pair = home.newestPairWithBlockOrSplit(remaining);
    if (pair.id().network() != founding.network()) {
      throw OperatorError.usage(
          lenientFormat(
              "The old home has %s, but the founding file is for %s. A relaunch keeps the network's name.",
              pair.id(), founding.network()));
    }
    List<DeadChain> chains = home.openAndVerifyPair(pair, remaining);
    return new DeadNetwork(home, reports, chains.getFirst(), chains.getLast());
  }

  List<DeadChain> chains() {
    return List.of(alpha, delta);
  }

  /** Returns the upgrade that has split Alpha. */
  private Optional<ProposalTerms> findActivatedUpgrade() {
    return alpha.head().state().governance().approvedProposal().stream()
        .filter(any -> alpha.head().split().isPresent())
        .map(Proposal::terms)
        .findFirst();
  }

  /** Fails with exit code 3 if a report is of another network, or later chains may have a block. */
  private void checkReportAndAddVotes(Path file, StopReport report, boolean remaining) {
    boolean fits = false;
    for (StopReport.ChainEnd end : report.chains()) {
      ChainId chain = end.chain();
      Optional<Committee> successor =
          findActivatedUpgrade()
              .filter(
                  terms -> UpgradeCertificates.successor(terms).chain(chain.kind()).equals(chain))
              .map(ProposalTerms::successor);
      fits |=
          successor.isPresent()
              || alpha.head().origin().genesis().predecessor().equals(Optional.of(chain.genesis()))
              || home.openedChains().stream().anyMatch(one -> one.head().chain().equals(chain));
      DeadChain own = chain.kind() == ChainKind.ALPHA ? alpha : delta;
      if (remaining || !chain.isLaterThan(own.head().chain()) || end.votes().isEmpty()) {
        continue;
      }
      if (successor.isEmpty()
          || end.votes().stream().anyMatch(signed -> signed.vote().height() > 1)
          || !home.assembleCertificatesFromReports(chain, successor.get()).isEmpty()) {
        throw OperatorError.no(
            lenientFormat(
                "%s has votes on %s, of which the old home has no block. Use a home that has followed that upgrade; see %s.",
                file, chain, RUNBOOK));
      }
      own.addSuccessorVotes(home.reportedVotes(chain, successor.get()));
    }
    if (!fits) {
      throw OperatorError.no(
          lenientFormat(
              "%s says nothing about %s. Ask its sender for the right file.",
              file, alpha.head().chain()));
    }
  }

  /**
   * Requires that the chosen blocks are the last that count. Fails with exit code 3 if they are
   * not, and with 4 if this copy is behind.
   */
  void requireChosenBlocksAreLast(FoundingFile.RelaunchTerms chosen, OperatorShell shell) {
    reports.forEach((file, report) -> checkReportAndAddVotes(file, report, chosen.stayers()));
    for (Path file :
        chains().stream().flatMap(one -> one.damagedReports().stream()).distinct().toList()) {
      shell.printNote(
          "warning: " + file + " has an invalid signature or block. Ask for the original.");
    }
    for (DeadChain chain : chains()) {
      BlockId block = chosen.lastBlock(chain.head().kind());
      chain
          .describeOmittedPrecommits(block.height())
          .forEach(line -> shell.printNote("warning: " + validatorNames().nameAddressesIn(line)));
    }
    for (DeadChain chain : home.openedChains()) {
      chain.requireNoForkOrMissingBlock().forEach(line -> shell.printNote("warning: " + line));
    }
    for (DeadChain chain : chains()) {
      BlockId block = chosen.lastBlock(chain.head().kind());
      if (!isOfEarlierChain(block, chain.head().chain())) {
        chain.requireReached(block);
      }
    }
    if (!chosen.alpha().equals(alpha.lastKeptBlock())
        || !chosen.delta().equals(delta.lastKeptBlock())) {
      throw new OperatorError(
          ExitCode.NO,
          List.of(
              "The founding file does not name the last certified blocks."
                  + (alpha.splitIfChainEndsThere().isPresent()
                      ? " No block after an upgrade's split counts."
                      : "")
                  + " Put these lines into it, send your stop reports to every founder, and have all apply again:",
              FoundingFile.RelaunchTerms.formatLine(ChainKind.ALPHA, alpha.lastKeptBlock()),
              FoundingFile.RelaunchTerms.formatLine(ChainKind.DELTA, delta.lastKeptBlock())));
    }
  }

  /** During an upgrade, the highest line that a founder has printed may be of the source chains. */
  private boolean isOfEarlierChain(BlockId block, ChainId chain) {
    return reports.values().stream()
        .flatMap(report -> report.chains().stream())
        .filter(end -> chain.isLaterThan(end.chain()))
        .flatMap(end -> end.votes().stream())
        .anyMatch(signed -> signed.vote().value().equals(Optional.of(block.hash())));
  }

  /** Returns the committees of the opened chains, and that of their upgrade. */
  private List<Committee> committees() {
    return Stream.concat(
            findActivatedUpgrade().map(ProposalTerms::successor).stream(),
            home.openedChains().stream()
                .flatMap(chain -> chain.head().committees().committeesFrom(0).stream()))
        .toList();
  }

  private ValidatorNames validatorNames() {
    return ValidatorNames.NONE.withCommittees(committees());
  }

  /**
   * Fails with exit code 3 if a founder has a key of the old network. Its old attestation and its
   * new one would prove it a double signer, and could satisfy an old pin file.
   */
  void requireNoReusedKeys(Committee founders) {
    List<Committee> known =
        Stream.concat(
                committees().stream(),
                home.readUnverifiedPairs().stream().map(GenesisPair::committee))
            .toList();
    for (Member founder : founders.members()) {
      if (known.stream().anyMatch(old -> old.contains(founder.key()))) {
        throw OperatorError.no(
            founder.label(alpha.head().chain().network())
                + " has a validator key of the old network. That founder must apply again from a new home.");
      }
    }
  }

  /** Returns the parameters that were in force at Alpha's end, without any accounts. */
  GenesisParameters parametersInForce() {
    ChainHead head = alpha.head();
    return GenesisParameters.of(
        head.chain().network(),
        0,
        ChainKind.ALPHA,
        head.parameters(),
        head.origin().genesis().deltaMinAlphaBlocks(),
        head.origin().founders(),
        List.of());
  }

  /** Reads the facts for the founders while the chains are still open. */
  Relaunch.Result summarize(GenesisPair genesis) {
    return new Relaunch.Result(
        genesis,
        chains().stream()
            .map(
                one ->
                    new Relaunch.OldChain(
                        one.head().chain(),
                        one.summarizeEnd(),
                        one.findCommitteeLagWarning(),
                        one.findUnprovenHeight()))
            .toList(),
        validatorNames(),
        alpha.head().split().isPresent(),
        alpha.splitIfChainEndsThere().isPresent());
  }
}
