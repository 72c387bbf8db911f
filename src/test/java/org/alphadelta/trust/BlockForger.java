package org.alphadelta.trust;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;

/** Extends the chains of one generation with whatever blocks the adversary's keys can sign. */
record BlockForger(Keyring keys, int index, NamedRandom dice) {

  /** Returns a beginning of a chain, mostly one whose next committee the adversary controls. */
  ChainVersion anyStart(ChainVersion chain) {
    List<Committee> committees = chain.committees();
    List<Integer> open =
        IntStream.range(0, committees.size())
            .filter(epoch -> !committees.get(epoch).isEmpty())
            .boxed()
            .toList();
    List<Integer> controlled =
        open.stream().filter(epoch -> keys.hasQuorum(committees.get(epoch), index)).toList();
    return startIn(chain, dice.pick(controlled.isEmpty() || dice.chance(15) ? open : controlled));
  }

  /** Returns a beginning of a chain whose next block is in an epoch. */
  ChainVersion startIn(ChainVersion chain, int epoch) {
    List<ChainVersion.Step> ends = chain.epochEnds();
    long first = epoch == 0 ? 0 : ends.get(epoch - 1).height();
    long last = epoch == ends.size() ? chain.height() : ends.get(epoch).height() - 1;
    return chain.upTo(dice.chance(40) ? first : dice.between(first, last));
  }

  long anyHeightAfter(ChainVersion chain) {
    return chain.height() + dice.pick(List.of(1, 1, dice.between(2, 30), 1_000));
  }

  /** Adds blocks that keep the committee, unless the chain has ended. */
  ChainVersion blocks(ChainVersion start, Optional<BlockId> anchor) {
    ChainVersion chain = start;
    for (int left = dice.between(1, 2); left > 0 && !chain.committee().isEmpty(); left--) {
      chain = block(chain, anyHeightAfter(chain), chain.committee(), Optional.empty(), anchor);
    }
    return chain;
  }

  /** Adds an Alpha block that adds, replaces or removes a member. */
  ChainVersion change(ChainVersion alpha, Committee trueSuccessors) {
    List<Member> members = dice.shuffled(alpha.committee().members());
    Optional<PublicKey> added =
        dice.shuffled(dice.chance(70) ? Keyring.OWN : trueSuccessors.keys()).stream()
            .filter(key -> !alpha.committee().contains(key))
            .findFirst();
    added.ifPresent(key -> members.add(new Member(key, Role.GOVERNOR)));
    if (members.size() > 1 && (added.isEmpty() || dice.chance(70))) {
      members.removeFirst();
    }
    return block(
        alpha, anyHeightAfter(alpha), Committee.of(members), Optional.empty(), Optional.empty());
  }

  /** Adds the closing blocks with which Delta follows Alpha's changes and split. */
  ChainVersion follow(ChainVersion start, ChainVersion alpha) {
    ChainVersion delta = start;
    for (ChainVersion.Step end :
        alpha.epochEnds().stream().skip(start.epochEnds().size()).toList()) {
      delta =
          block(
              delta,
              delta.height() + 1,
              end.next(),
              end.header().upgrade(),
              Optional.of(BlockId.of(end.header())));
    }
    return delta;
  }

  /** Adds one block. If it follows its parent and keeps the state, it often even executes. */
  ChainVersion block(
      ChainVersion chain,
      long height,
      Committee next,
      Optional<Hash> upgrade,
      Optional<BlockId> anchor) {
    Committee committee = chain.committee();
    ChainState state = dice.chance(70) ? enriched(chain.state()) : chain.state();
    Header header =
        new Header(
            chain.id(),
            height,
            chain.last().map(step -> step.header().timeMillis()).orElse(0L) + dice.between(1, 300),
            chain.tip().hash(),
            Block.transactionRoot(List.of()),
            state.root(),
            committee.hash(),
            next.hash(),
            dice.pick(committee.isEmpty() ? Keyring.OWN : committee.keys()),
            upgrade,
            anchor,
            chain
                .origin()
                .inheritedRoot()
                .filter(any -> height == 1)
                .map(any -> state.accountsRoot()),
            dice.chance(4) ? dice.between(0, 5) : chain.epochEnds().size(),
            chain.ancestors(height).root());
    return chain.with(
        new ChainVersion.Step(
            new CertifiedBlock(new Block(header, List.of()), commit(header, committee)),
            next,
            state));
  }

  ChainState enriched(ChainState state) {
    return state.with(
        new TreeMap<>(
            Map.of(Keyring.BENEFICIARY, new Account(dice.between(1_000_000, 2_000_000), 0))),
        state.governance());
  }

  /** Without a quorum, it may add the signatures of outsiders, or false signatures of members. */
  private CommitCertificate commit(Header header, Committee committee) {
    Map<PublicKey, VoteSignature> votes = new TreeMap<>();
    sign(header, keys.held(committee.keys(), index))
        .forEach(vote -> votes.put(vote.validator(), vote));
    if (!keys.hasQuorum(committee, index) && dice.chance(60)) {
      List<VoteSignature> outsiders = sign(header, Keyring.OWN);
      List<VoteSignature> padding =
          dice.chance(50)
              ? outsiders
              : committee.keys().stream()
                  .map(key -> new VoteSignature(key, outsiders.getFirst().signature()))
                  .toList();
      padding.forEach(vote -> votes.putIfAbsent(vote.validator(), vote));
    }
    return CommitCertificate.of(header.height(), 0, header.hash(), votes.values());
  }

  private static List<VoteSignature> sign(Header header, List<PublicKey> signers) {
    return TestChains.commit(header.chain(), header.height(), 0, header.hash(), signers)
        .signatures();
  }
}
