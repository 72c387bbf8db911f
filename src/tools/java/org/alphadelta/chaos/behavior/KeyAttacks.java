package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/** The attacks of a validator whose key changes. */
abstract class KeyAttacks extends BuiltIn {
  private final CatalogEntry.Need need;

  private KeyAttacks(CatalogEntry.Need need, String description, String mustHold) {
    super(description, mustHold);
    this.need = need;
  }

  @Override
  public Set<CatalogEntry.Need> needs() {
    return Set.of(CatalogEntry.Need.MEMBER, need);
  }

  @Override
  public Set<Mode> runsOn() {
    return CatalogEntry.ON_NODES;
  }

  static final class DepartedKey extends KeyAttacks {
    private final Once voted = new Once();

    DepartedKey() {
      super(
          CatalogEntry.Need.OLD_KEY,
          "Goes on voting with a key that has left the committee, and puts that key into the certificates of the blocks that it serves.",
          "The key counts in no certificate, and honest nodes record its votes as evidence.");
    }

    /** Returns the node's newest key that may not sign this height any more. */
    private static Optional<Forger> findDepartedKey(Context context, Chain chain, long height) {
      Optional<CommitteeHistory> all = context.host().committees(chain.name());
      return all.isEmpty()
          ? Optional.empty()
          : chain.forgers().reversed().stream()
              .filter(old -> all.get().lastHeightOf(old.key()).orElse(Long.MAX_VALUE) < height)
              .findFirst();
    }

    @Override
    public void receiving(Message message, Context context) {
      message
          .proposal()
          .ifPresent(proposal -> voteWithDepartedKey(context, message.chain(), proposal));
    }

    private void voteWithDepartedKey(Context context, Chain chain, BlockProposal p) {
      Optional<Forger> old = findDepartedKey(context, chain, p.height());
      if (old.isPresent() && voted.tryMark(chain, p.height(), p.round())) {
        for (VoteType type : VoteType.values()) {
          var vote = old.get().vote(type, p.height(), p.round(), Optional.of(p.value()));
          Targets.findPeerForInvalidMessage(context, chain)
              .ifPresent(peer -> chain.send(peer, vote));
        }
      }
    }

    @Override
    public void sending(Message message, Context context) {
      if (message.content() instanceof PeerMessage.BlocksResponse response) {
        List<Bytes> blocks =
            response.decode().toOptional().orElse(List.of()).stream()
                .map(
                    block ->
                        findDepartedKey(context, message.chain(), block.block().height())
                            .flatMap(
                                old ->
                                    block
                                        .toCertified()
                                        .map(real -> withOneSignatureReplaced(old, real)))
                            .map(CommittedBlock::of)
                            .orElse(block))
                .map(CommittedBlock::canonical)
                .toList();
        message.replace(new PeerMessage.BlocksResponse(response.chain(), blocks));
      }
    }

    /** Puts a key's valid precommit in the place of one member's. */
    private static CertifiedBlock withOneSignatureReplaced(Forger old, CertifiedBlock block) {
      CommitCertificate real = block.certificate();
      // Another rule may have emptied the certificate, or swapped in one that has this key.
      List<VoteSignature> signatures = new ArrayList<>(real.signatures().stream().skip(1).toList());
      signatures.removeIf(one -> one.validator().equals(old.key()));
      signatures.add(
          new VoteSignature(old.key(), old.sign(real.precommitOf(old.key())).vote().signature()));
      return new CertifiedBlock(
          block.block(),
          CommitCertificate.of(real.height(), real.round(), real.value(), signatures));
    }
  }

  static final class BothKeys extends KeyAttacks {
    BothKeys() {
      super(
          CatalogEntry.Need.ROTATION,
          "Signs each vote a second time with its key before or after a rotation.",
          "Only the key that the chain names for that height counts.");
    }

    @Override
    public void sending(Message message, Context context) {
      if (message.vote().isEmpty()
          || !Targets.findPeerForInvalidMessage(context, message.chain())
              .equals(Optional.of(message.peer()))) {
        return;
      }
      Vote vote = message.vote().get();
      List<Forger> keys = message.chain().forgers();
      int used = keys.stream().map(Forger::key).toList().indexOf(vote.validator());
      if (used >= 0 && keys.size() > 1) {
        Forger other = keys.get(used == 0 ? 1 : used - 1);
        message.chain().send(message.peer(), other.vote(vote, vote.value()));
      }
    }
  }
}
