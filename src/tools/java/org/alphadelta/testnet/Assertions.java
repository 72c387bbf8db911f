package org.alphadelta.testnet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.ChainApi.HeaderJson;
import org.alphadelta.api.json.GenesisApi.GenesisHeaderJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.harness.CreatedGenesis;

/** Pure checks of the blocks, committees and genesis blocks that nodes serve. */
final class Assertions {
  private Assertions() {}

  /** Checks that all nodes report the same block hash at a height. */
  static Check sameBlock(
      String name, String chain, long height, Map<String, String> hashes, int nodes) {
    Set<String> different = new TreeSet<>(hashes.values());
    boolean ok = hashes.size() == nodes && different.size() == 1 && !different.contains("");
    return Check.of(
        name,
        ok,
        ok
            ? chain
                + " block "
                + height
                + " is "
                + brief(different.iterator().next())
                + " on all "
                + nodes
                + " nodes"
            : chain + " block " + height + " as " + new TreeMap<>(hashes),
        "the same hash on all " + nodes + " nodes");
  }

  /** Returns the addresses whose precommits are in a block's certificate. */
  static Set<String> signers(BlockJson block) {
    return Set.copyOf(Json.list(block.certificate().signatures(), s -> s.validator().toString()));
  }

  /** Returns the addresses of a committee's members. */
  static Set<String> members(CommitteeAtJson at) {
    return Set.copyOf(Json.list(at.committee().members(), m -> m.address().toString()));
  }

  /** Checks that more than two thirds of the committee, and no other key, signed the block. */
  static Check certified(String name, BlockJson block, Collection<String> committee) {
    Set<String> signers = signers(block);
    long needed = Quorum.agreementNeeded(committee.size());
    boolean ok =
        committee.containsAll(signers)
            && Quorum.agreement(signers.size(), committee.size())
            && block.certificate().block().equals(block.hash());
    return Check.of(
        name,
        ok,
        "block %s is signed by %s of %s validators"
            .formatted(block.header().height(), signers.size(), committee.size()),
        "a certificate for this block with at least " + needed + " signatures, all by members");
  }

  /** Checks that a node serves the expected genesis pair. */
  static Check genesis(String name, PairJson served, CreatedGenesis expected) {
    PairJson pair = PairJson.of(expected.id());
    return Check.of(name, served.equals(pair), describe(served), describe(pair));
  }

  private static String describe(PairJson pair) {
    return "%s g%s with Alpha genesis %s and Delta genesis %s"
        .formatted(pair.network(), pair.generation(), brief(pair.alpha()), brief(pair.delta()));
  }

  /**
   * Checks the header of the block at the activation height. It must name the approved proposal,
   * and its next committee must be the validators that remain on the old chain.
   */
  static Check activation(HeaderJson header, Hash proposal, Hash nextCommittee) {
    return Check.of(
        "split.activation",
        header.upgrade().equals(Optional.of(proposal))
            && header.nextCommittee().equals(nextCommittee),
        describe(header),
        "upgrade " + brief(proposal) + " and next committee " + brief(nextCommittee));
  }

  /** Checks that a rejected proposal changes nothing at its activation height. */
  static Check noActivation(HeaderJson header) {
    return Check.of(
        "unchanged.activation",
        header.upgrade().isEmpty() && header.nextCommittee().equals(header.committee()),
        describe(header),
        "no upgrade and next committee " + brief(header.committee()));
  }

  private static String describe(HeaderJson header) {
    return "block %s activates %s, and its next committee is %s"
        .formatted(
            header.height(),
            header.upgrade().map(id -> "upgrade " + brief(id)).orElse("no upgrade"),
            brief(header.nextCommittee()));
  }

  /** Checks that a committee has exactly these members. */
  static Check committee(String name, CommitteeAtJson at, Set<String> wanted) {
    return Check.of(
        name,
        members(at).equals(wanted),
        "the committee at height %s has size %s (faults tolerated: %s)"
            .formatted(at.height(), members(at).size(), at.committee().tolerates()),
        "the members " + wanted);
  }

  /**
   * Checks how the Delta chain changes its committee in an upgrade. Each Delta block refers to an
   * Alpha block. The old committee ({@code source}) must produce exactly one Delta block that
   * refers to Alpha's activation height. The committee {@code remaining} must produce all later
   * blocks.
   *
   * @param blocks Delta's newest headers, oldest first, without gaps
   */
  static Check closing(List<HeaderJson> blocks, long activation, Hash source, Hash remaining) {
    List<HeaderJson> closing =
        blocks.stream()
            .filter(b -> anchor(b) == activation && b.committee().equals(source))
            .toList();
    long height = closing.isEmpty() ? -1 : closing.getFirst().height();
    boolean ok =
        closing.size() == 1
            && closing.getFirst().nextCommittee().equals(remaining)
            && blocks.stream()
                .allMatch(b -> b.height() <= height || b.committee().equals(remaining))
            && blocks.stream().allMatch(b -> b.height() >= height || anchor(b) < activation);
    return Check.of(
        "split.closing",
        ok,
        ok
            ? "Delta block %s is the closing block, anchored at Alpha height %s"
                .formatted(height, activation)
            : closing.size() + " Delta blocks of the source committee anchored at " + activation,
        "exactly one, followed only by blocks of the remaining validators");
  }

  /**
   * Checks the two genesis blocks that an upgrade has created. The Delta genesis must refer to the
   * Alpha genesis. Both must name {@code predecessor}, the Alpha genesis hash from before the
   * upgrade.
   */
  static Check crossReferences(GenesisJson alpha, GenesisHeaderJson delta, Hash predecessor) {
    boolean ok =
        delta.anchor().filter(a -> a.height() == 0 && a.hash().equals(alpha.hash())).isPresent()
            && delta.predecessor().equals(Optional.of(predecessor))
            && alpha.header().predecessor().equals(delta.predecessor())
            && delta.deltaMinAlphaBlocks() == alpha.header().deltaMinAlphaBlocks();
    return Check.of(
        "swap.references",
        ok,
        "the Delta genesis is anchored at %s, and its predecessor is %s"
            .formatted(
                describe(delta.anchor()),
                delta.predecessor().map(Assertions::brief).orElse("missing")),
        "Alpha block 0 (%s), and predecessor %s in both"
            .formatted(brief(alpha.hash()), brief(predecessor)));
  }

  /**
   * Checks that Delta's first block refers to the Alpha block with the hash {@code alphaBlock}, and
   * that this block's height is at least {@code minHeight}.
   */
  static Check gate(HeaderJson firstDelta, Hash alphaBlock, long minHeight) {
    boolean ok =
        firstDelta.height() == 1
            && firstDelta
                .anchor()
                .filter(a -> a.height() >= minHeight && a.hash().equals(alphaBlock))
                .isPresent();
    return Check.of(
        "swap.gate",
        ok,
        "Delta block " + firstDelta.height() + " is anchored at " + describe(firstDelta.anchor()),
        "block 1 anchored at a final Alpha block of height " + minHeight + " or more");
  }

  private static String describe(Optional<Anchor> anchor) {
    return anchor
        .map(a -> "Alpha block " + a.height() + " (" + brief(a.hash()) + ")")
        .orElse("no block");
  }

  /** Returns the height of the Alpha block that a Delta block refers to, or -1 if there is none. */
  static long anchor(HeaderJson header) {
    return header.anchor().map(Anchor::height).orElse(-1L);
  }

  static String brief(Hash hash) {
    return brief(hash.hex());
  }

  static String brief(String hash) {
    return hash.length() > 8 ? hash.substring(0, 8) : hash.isEmpty() ? "-" : hash;
  }
}
