package org.alphadelta.chaos.check.governance;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * Compares the genesis of each relaunch with the old chains. {@code CreditsConserved} carries its
 * own books across, and {@code ValidBlocks} executes the new blocks on the old state.
 */
public final class RelaunchRules extends NamedProperty {
  private final Set<Hash> shown = new HashSet<>();

  /** For each pair that a relaunch ends, the honest validators that have survived. */
  private final Map<PairName, List<String>> survivors = new EnumMap<>(PairName.class);

  /** The newest block that a survivor had on its disk before the new genesis existed. */
  private final Map<ChainName, Long> held = new EnumMap<>(ChainName.class);

  public RelaunchRules() {
    super(
        "restart-rules",
        "A relaunch begins with the accounts, receipts and parameters after the survivors' last blocks. The founders were shown every later block that a survivor has signed, so the survivors have stopped signing. No old node follows the new network.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.OperationStarted(int number)
          when run.scenario().operations().get(number - 1).hasRequest(Request.Restart.class) -> {
        Stage before = run.operations().stageBeforeOperation();
        survivors.put(
            before.pair(),
            before
                .survivors(
                    run.scenario()
                        .operations()
                        .get(number - 1)
                        .request(Request.Restart.class)
                        .orElseThrow())
                .stream()
                .filter(run::isHonest)
                .toList());
      }
      case Event.ChainOpened e
          when isSurvivor(e.node(), e.chain()) && run.findRelaunchBlock(e.chain()).isEmpty() ->
          held.merge(e.chain(), e.height(), Math::max);
      case Event.BlockShown e -> shown.add(e.block());
      case Event.ChainOpened e
          when run.isHonest(e.node())
              && run.operations().isLeftBehindByRelaunch(e.chain().pair(), e.node()) ->
          findings.violation(
              e.node() + " has followed a relaunch without a new pin file.", e.node());
      default -> {}
    }
  }

  private boolean isSurvivor(String node, ChainName chain) {
    return survivors.getOrDefault(chain.pair(), List.of()).contains(node);
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (ObservedChain chain : run.chains()) {
      // The old blocks of a relaunch that is under way may not have been reported yet.
      if (run.operations().isRelaunch(chain.name().pair())
          && (run.hasFinishedOrTimedOut() || chain.height() > 0)) {
        findings.checked();
        ObservedChain old = run.chain(chain.name().previous().orElseThrow());
        BlockId last = run.findRelaunchBlock(old.name()).orElse(new BlockId(0, old.id().genesis()));
        findGenesisDefect(chain.genesis().parameters(), old, last)
            .ifPresent(
                what ->
                    findings.violation(
                        old.name(),
                        last.height(),
                        "The relaunch from "
                            + FindingPhrases.describeHeight(old.name(), last.height())
                            + " "
                            + what
                            + "."));
        checkDroppedBlocksWereDisclosed(old, last, run, findings);
      }
    }
  }

  private Optional<String> findGenesisDefect(
      GenesisParameters genesis, ObservedChain old, BlockId last) {
    if (last.height() < held.getOrDefault(old.name(), 0L)) {
      return Optional.of("loses a later block that a survivor had");
    }
    if (old.block(last.height()).filter(one -> one.block().hash().equals(last.hash())).isEmpty()) {
      return Optional.of("names a block that is not final");
    }
    if (!genesis
        .stored()
        .map(AccountsRoot::root)
        .equals(old.replay().stateAfter(last.height()).map(ChainState::accountsRoot))) {
      return Optional.of("has other accounts or receipts than that block");
    }
    return old.name().kind() == ChainKind.ALPHA
            && !genesis.chain().equals(old.parameters(last.height() + 1))
        ? Optional.of("has other parameters than those in force")
        : Optional.empty();
  }

  /** Such a block was on a lost node only, or was certified when the lost nodes came back. */
  private void checkDroppedBlocksWereDisclosed(
      ObservedChain old, BlockId last, RunFacts run, PropertyFindings findings) {
    for (long height = last.height() + 1; height <= old.height(); height++) {
      CommittedBlock later = old.block(height).orElseThrow();
      for (VoteSignature one :
          later.certificate().map(CommitCertificate::signatures).orElse(List.of())) {
        String node = run.nameOf(one.validator());
        if (isSurvivor(node, old.name()) && !shown.contains(later.block().hash())) {
          findings.reportViolationBy(
              node,
              old.name(),
              height,
              "signed "
                  + FindingPhrases.describeHeight(old.name(), height)
                  + ", which the relaunch has neither kept nor shown");
        }
      }
    }
  }
}
