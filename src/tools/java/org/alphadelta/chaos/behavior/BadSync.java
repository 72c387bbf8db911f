package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/** Lies about its height, so that peers ask it for blocks, and then serves wrong ones. */
final class BadSync extends BuiltIn {
  private long count;

  BadSync() {
    super(
        "Claims a height that it does not have, and answers requests for blocks with forged blocks, broken links, short or missing certificates, gaps or silence.",
        "A node stores only blocks that a valid certificate proves, and turns to other peers.");
  }

  @Override
  public Set<CatalogEntry.Need> needs() {
    return Set.of();
  }

  @Override
  public void start(Context context) {
    tick(context);
  }

  @Override
  public void tick(Context context) {
    for (Chain chain : context.chains()) {
      if (chain.height() == 1) {
        // There is no block to forge from yet, and an empty answer would end the peer's trust.
        continue;
      }
      Draws draws = context.draws().of(count++);
      long claim =
          draws.chance(0.5)
              ? chain.height() + 2 + draws.of("near").below(1_000)
              : Long.MAX_VALUE - draws.of("far").below(9);
      var lie = new PeerMessage.ChainStatus(chain.name().kind(), claim, Forger.wrongHash(), 0);
      Targets.findPeerForInvalidMessage(context, chain)
          .ifPresent(peer -> context.send(peer, chain.name().pair(), lie));
    }
  }

  @Override
  public void sending(Message message, Context context) {
    if (!(message.content() instanceof PeerMessage.BlocksResponse response)) {
      return;
    }
    Draws draws = context.draws().of(count++);
    List<CommittedBlock> truth = response.decode().toOptional().orElse(List.of());
    if (draws.of("silent").below(6) == 0) {
      message.drop();
    } else {
      List<CommittedBlock> lie =
          truth.isEmpty() ? forgeNextBlock(message.chain(), draws) : corruptBlocks(truth, draws);
      message.replace(
          new PeerMessage.BlocksResponse(
              response.chain(), lie.stream().map(CommittedBlock::canonical).toList()));
    }
  }

  /**
   * Returns nothing, or the blocks with a gap, with one that nothing proves, or with too few
   * certificates. The last lie is harmless unless it hides a certificate that a block needs.
   */
  private static List<CommittedBlock> corruptBlocks(List<CommittedBlock> truth, Draws draws) {
    List<CommittedBlock> blocks = new ArrayList<>(truth);
    int lie = draws.below(8);
    if (lie >= 5) {
      blocks
          .subList(0, Math.max(1, truth.size() - 1))
          .replaceAll(one -> CommittedBlock.withoutCertificate(one.block()));
    }
    int at = draws.of("at").below(truth.size());
    Block block = truth.get(at).block();
    Block rival = Forger.another(block);
    Optional<CommitCertificate> last = truth.getLast().certificate();
    List<VoteSignature> signatures =
        truth
            .get(at)
            .certificate()
            .or(() -> last)
            .map(CommitCertificate::signatures)
            .orElse(List.of());
    int round = truth.get(at).certificate().map(CommitCertificate::round).orElse(0);
    switch (lie) {
      case 0 -> blocks.clear();
      case 1 -> blocks.remove(at);
      case 2 ->
          blocks.set(
              at, withCertificate(block, round, signatures.subList(0, signatures.size() / 2)));
      case 3 -> blocks.set(at, withCertificate(rival, round, signatures));
      case 4 -> blocks.set(at, new CommittedBlock(at == truth.size() - 1 ? rival : block, last));
      case 5 -> blocks.set(at, new CommittedBlock(rival, blocks.get(at).certificate()));
      case 6 ->
          blocks.set(
              at,
              new CommittedBlock(
                  new Block(block.header(), List.of()), blocks.get(at).certificate()));
      default -> {}
    }
    return blocks;
  }

  /** Returns a block for the undecided height, which only this node has precommitted. */
  private static List<CommittedBlock> forgeNextBlock(Chain chain, Draws draws) {
    Optional<Block> block =
        findProposedBlock(chain, chain.height())
            .map(Forger::another)
            .or(
                () ->
                    findProposedBlock(chain, chain.height() - 1)
                        .map(last -> chain.forgeEmptyChildBlock(last, last.header().proposer())));
    if (block.isEmpty()) {
      return List.of();
    }

    List<PublicKey> names =
        draws.chance(0.5) ? List.of(chain.forger().key()) : chain.committee().keys();
    return List.of(
        new CommittedBlock(
            block.get(), Optional.of(chain.forger().forgedCommit(block.get().header(), names))));
  }

  private static Optional<Block> findProposedBlock(Chain chain, long height) {
    return chain.seen().proposals(height).reversed().stream()
        .flatMap(proposal -> chain.seen().block(height, proposal.value()).stream())
        .findFirst();
  }

  private static CommittedBlock withCertificate(
      Block block, int round, List<VoteSignature> signatures) {
    return new CommittedBlock(
        block, Optional.of(CommitCertificate.of(block.height(), round, block.hash(), signatures)));
  }
}
