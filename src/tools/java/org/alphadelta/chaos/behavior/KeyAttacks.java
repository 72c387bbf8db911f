package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.governance.Application;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.wire.PeerMessage;

/** The attacks of a validator whose key changes. They read the state of its own node. */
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
    return Set.of(Mode.ENGINE);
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
    private static Optional<Forger> departed(Context context, Chain chain, long height) {
      Optional<CommitteeHistory> all = context.host().head(chain.name()).map(ChainHead::committees);
      return all.isEmpty()
          ? Optional.empty()
          : chain.forgers().reversed().stream()
              .filter(old -> all.get().leftAfter(old.key()).orElse(Long.MAX_VALUE) < height)
              .findFirst();
    }

    @Override
    public void receiving(Message message, Context context) {
      message.proposal().ifPresent(proposal -> vote(context, message.chain(), proposal));
    }

    private void vote(Context context, Chain chain, BlockProposal p) {
      Optional<Forger> old = departed(context, chain, p.height());
      if (old.isPresent() && voted.first(chain, p.height(), p.round())) {
        for (VoteType type : VoteType.values()) {
          var vote = old.get().vote(type, p.height(), p.round(), Optional.of(p.value()));
          Targets.forRefused(context, chain).ifPresent(peer -> chain.send(peer, vote));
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
                        departed(context, message.chain(), block.block().height())
                            .map(old -> signedBy(old, block))
                            .orElse(block))
                .map(CertifiedBlock::canonical)
                .toList();
        message.replace(new PeerMessage.BlocksResponse(response.chain(), blocks));
      }
    }

    /** Puts a key's valid precommit in the place of one member's. */
    private static CertifiedBlock signedBy(Forger old, CertifiedBlock block) {
      CommitCertificate real = block.certificate();
      List<VoteSignature> signatures = new ArrayList<>(real.signatures());
      signatures.set(
          0, new VoteSignature(old.key(), old.sign(real.vote(old.key())).vote().signature()));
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
          || !Targets.forRefused(context, message.chain()).equals(Optional.of(message.peer()))) {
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

  static final class RotateAgain extends KeyAttacks {
    RotateAgain() {
      super(
          CatalogEntry.Need.DELTA,
          "Asks for a new key whenever it can, like a thief who wants to dodge its replacement or to block upgrades.",
          "The governors' changes and upgrades take effect all the same.");
    }

    @Override
    public void tick(Context context) {
      Host host = context.host();
      Optional<SignedTransaction> request =
          host.head(ChainName.ALPHA).flatMap(head -> request(context, head));
      if (request.isPresent()) {
        PeerMessage gossip = new PeerMessage.TransactionGossip(List.of(request.get()));
        host.peers(PairName.SOURCE).forEach(peer -> context.send(peer, PairName.SOURCE, gossip));
      }
    }

    /** Returns the next rotation, unless the node has left or one of its requests is waiting. */
    private static Optional<SignedTransaction> request(Context context, ChainHead head) {
      Roster.Node self = context.roster().find(context.self()).orElseThrow();
      PublicKey key = self.keyIn(head.committee());
      int used = self.keys().indexOf(key);
      if (!self.isIn(head.committee())
          || used + 1 == self.keys().size()
          || head.state().governance().changes().open().stream()
              .anyMatch(open -> open.proposer().equals(key))) {
        return Optional.empty();
      }
      String name = context.roster().nameOf(key);
      Application next =
          Application.sign(head.chain(), Roster.keysOf(name, used + 1), Optional.of(key));
      Transaction rotation =
          new Transaction(
              head.chain(),
              key,
              head.state().account(key).nextSequence(),
              new Payload.ProposeChange(new ValidatorChange.Rotate(key, next)));
      return Optional.of(SignedTransaction.sign(rotation, Roster.keysOf(name, used)));
    }
  }
}
