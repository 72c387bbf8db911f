package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.protocol.ledger.BlockVerdict.Invalid;
import org.alphadelta.protocol.ledger.BlockVerdict.Valid;
import org.alphadelta.protocol.ledger.BlockVerdict.Waits;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;

/**
 * Validates a block against its parent. The result depends only on the parent, the block and
 * executed Alpha blocks, never on the consensus round or a clock.
 */
public final class BlockRules {
  private BlockRules() {}

  public static BlockVerdict validateAndExecute(
      ChainHead head, Block block, AlphaView alpha, SignatureVerifier verifier) {
    Header header = block.header();
    Optional<Rejection> broken = checkHeader(head, header).or(() -> checkTransactionRoot(block));
    if (broken.isPresent()) {
      return new Invalid(broken.get());
    }
    if (head.kind() == ChainKind.ALPHA) {
      return execute(head, block, Optional.empty(), verifier);
    }
    return switch (AnchorRules.check(head, header, alpha)) {
      case AnchorRules.Outcome.Breaks breaks -> new Invalid(breaks.rejection());
      case AnchorRules.Outcome.Waits waits -> new Waits(waits.alphaHeight());
      case AnchorRules.Outcome.Holds holds ->
          execute(head, block, Optional.of(holds.alpha()), verifier);
    };
  }

  /**
   * Checks that a newly proposed block's timestamp is at most {@code maxDriftMillis} ahead of the
   * local clock. This check is not part of block validity.
   */
  public static Optional<Rejection> checkTimeNotFarAhead(
      Header header, long nowMillis, long maxDriftMillis) {
    long latest = Math.addExact(nowMillis, maxDriftMillis);
    return header.timeMillis() > latest
        ? Optional.of(LedgerRejections.timeAhead(header.timeMillis(), latest))
        : Optional.empty();
  }

  private static BlockVerdict execute(
      ChainHead head, Block block, Optional<AlphaBlock> alpha, SignatureVerifier verifier) {
    return switch (Execution.execute(
        head.state(), head.nextBlockContext(alpha), block.transactions(), verifier)) {
      case ExecutionResult.Refused refused -> new Invalid(refused.rejection());
      case ExecutionResult.Done done ->
          checkHeaderMatchesExecution(block.header(), done.executed())
              .<BlockVerdict>map(Invalid::new)
              .orElseGet(() -> new Valid(done.executed()));
    };
  }

  /**
   * Checks that a header follows {@code head}, and that this build has the rules to judge its
   * block. This needs no signature check and no execution.
   */
  public static Optional<Rejection> checkHeader(ChainHead head, Header header) {
    if (head.hasEnded()) {
      return Optional.of(LedgerRejections.chainEnded(head.height()));
    }
    return RulesVersion.checkSupported(head.parameters().rulesVersion())
        .or(() -> checkEqual("chain", header.chain(), head.chain()))
        .or(() -> checkEqual("height", header.height(), head.nextHeight()))
        .or(() -> checkEqual("previous", header.previous(), head.hash()))
        .or(() -> checkEqual("ancestor-root", header.ancestorRoot(), head.blockTree().root()))
        .or(() -> checkEqual("inherited", header.inherited(), head.inheritedRootForNextHeader()))
        .or(() -> checkTime(head, header))
        .or(() -> checkEqual("committee", header.committee(), head.committee().hash()))
        .or(() -> checkEqual("epoch", header.epoch(), head.nextEpoch()))
        .or(
            () ->
                head.committee().contains(header.proposer())
                    ? Optional.empty()
                    : Optional.of(LedgerRejections.proposerNotInCommittee(header.proposer())));
  }

  private static Optional<Rejection> checkTime(ChainHead head, Header header) {
    return header.timeMillis() > head.timeMillis()
        ? Optional.empty()
        : Optional.of(LedgerRejections.timeNotAfterParent(header.timeMillis(), head.timeMillis()));
  }

  private static Optional<Rejection> checkTransactionRoot(Block block) {
    int count = block.transactions().size();
    return count > BlockLimits.MAX_TRANSACTIONS
        ? Optional.of(
            LedgerRejections.blockTooLarge("transactions", count, BlockLimits.MAX_TRANSACTIONS))
        : checkEqual("transaction-root", block.header().transactionRoot(), block.transactionRoot());
  }

  private static Optional<Rejection> checkHeaderMatchesExecution(Header header, Executed executed) {
    return checkEqual("upgrade", header.upgrade(), executed.upgrade())
        .or(
            () ->
                checkEqual(
                    "next-committee", header.nextCommittee(), executed.nextCommittee().hash()))
        .or(() -> checkEqual("state-root", header.stateRoot(), executed.state().root()));
  }

  private static Optional<Rejection> checkEqual(String field, Object is, Object wanted) {
    return is.equals(wanted)
        ? Optional.empty()
        : Optional.of(
            LedgerRejections.fieldDiffers(
                field, Rejection.formatValue(is), Rejection.formatValue(wanted)));
  }
}
