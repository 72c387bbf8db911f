package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of compact proposals and of requests for bodies. See {@link RemovedDefence}. */
final class CompactDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "COMPACT_ROOT",
              "actor.chain.BlockRebuilderTest#aWrongRebuildFallsBackToTheWholeBlock",
              edit("ledger.pool.PartialBlock", ".filter(Block::matchesHeader)", "")),
          row(
              "COMPACT_SIGNATURE",
              "ledger.pool.PartialBlockTest#anotherSignatureOfTheSameTransactionDoesNotFit",
              edit("ledger.pool.CompactBlock", ", signed.signature().bytes()", "")),
          row(
              "COMPACT_SALT",
              "actor.chain.CompactSenderTest#eachProposalHasOtherIds",
              edit("actor.chain.CompactSender", "random.nextBytes(salt);", "")),
          row(
              "COMPACT_ONCE",
              "actor.chain.BlockRebuilderTest#searchesTheMempoolOnlyOnceAndOnlyForANeededBlock",
              edit("actor.chain.BlockRebuilder", "need.phase == Phase.UNOFFERED", "true")),
          row(
              "COMPACT_SENDER",
              "actor.chain.BlockRebuilderTest#anotherMemberCannotSpoilTheRebuild",
              edit("actor.chain.BlockRebuilder", "offer.isFromBuilderOr(need.holder)", "true")),
          row(
              "COMPACT_ASKED",
              "actor.chain.BlockRebuilderTest#onlyAMemberThatWasAskedCanEndTheRebuild",
              edit(
                  "actor.chain.BlockRebuilder",
                  "!Collections.disjoint(need.asked, senderKeys)",
                  "true")),
          row(
              "COMPACT_HEIGHTS",
              "actor.chain.BlockRebuilderTest#keepsOneBlockOfAMemberForTheNextHeightAndNoneBeyond",
              edit(
                  "actor.chain.BlockRebuilder", "named != height && named != height + 1", "false")),
          row(
              "COMPACT_SERVED",
              "actor.chain.HeldBlocksTest#servesEachMemberOnce",
              edit("actor.chain.HeldBlocks", "known.served().add(member)", "true")),
          row(
              "COMPACT_HELD_BODY",
              "actor.chain.HeldBlocksTest#refusesAWrongBodyWhetherOrNotItHoldsTheBlock",
              edit("actor.chain.HeldBlocks", "known.body().equals(body)", "true")),
          row(
              "COMPACT_NEXT_HOLDER",
              "consensus.engine.BodyRequestsTest#asksOneHolderAtATimeUntilAllHaveBeenSilent",
              edit("consensus.engine.BodyRequests", "!search.asked.contains(key)", "true")),
          row(
              "COMPACT_REPAIR",
              "consensus.engine.BodyRequestsTest#aRepairRepeatsTheProposalWithoutItsBody",
              edit("consensus.engine.OwnMessages", "whole.withoutBody()", "whole")));

  private CompactDefences() {}
}
