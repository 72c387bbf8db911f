package org.alphadelta.protocol.ledger.tree;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class StatePartitionerTest {
  private static final List<Leaf> MANY = leaves(20_000);

  private final Map<StatePart, StateChunk> chunks = new HashMap<>();

  private static List<Leaf> leaves(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Leaf.of(key(i), Bytes.utf8("value " + i)))
        .sorted(Comparator.comparing(Leaf::path))
        .toList();
  }

  /** The keys have the same length as real state keys. */
  private static Bytes key(int i) {
    return Bytes.utf8(hash("key " + i).hex());
  }

  private static Hash root(List<Leaf> leaves) {
    Map<Bytes, Bytes> entries = new TreeMap<>();
    leaves.forEach(leaf -> entries.put(leaf.key(), leaf.value()));
    return StateTree.EMPTY.with(entries).root().hash();
  }

  private StateOutline divide(List<Leaf> leaves) {
    chunks.clear();
    return StatePartitioner.divide(leaves.iterator(), chunks::put);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 100, 20_000})
  void thePartsHaveTheRootAndTheEntriesOfTheTree(int count) {
    List<Leaf> leaves = leaves(count);
    StateOutline outline = divide(leaves);
    assertThat(outline.matches(root(leaves))).isTrue();
    assertThat(outline.countEntries()).isEqualTo(count);
    List<Leaf> carried = new ArrayList<>();
    for (StatePart part : outline.parts()) {
      assertThat(part.check(chunks.get(part))).isInstanceOf(StatePart.Content.Right.class);
      carried.addAll(chunks.get(part).leaves());
    }
    assertThat(carried).isEqualTo(leaves);
  }

  @Test
  void partsAreAsLargeAsAChunkMayBeAndNoLarger() {
    StateOutline outline = divide(MANY);
    assertThat(outline.parts()).hasSizeBetween(8, 16);
    assertThat(chunks.values())
        .allMatch(chunk -> chunk.canonical().length() <= StateChunk.MAX_BYTES);
  }

  @Test
  void theLargestOutlineAndTheLargestSectionFitTheirFiles() {
    Hash any = hash("any");
    StatePart chunk = new StatePart(any, 256, Integer.MAX_VALUE, any);
    StatePart section = new StatePart(any, 256, Integer.MAX_VALUE, any, Optional.of(any));
    assertThat(
            new StateOutline(Collections.nCopies(StateOutline.MAX_PARTS, section))
                .canonical()
                .length())
        .isLessThan(StateOutline.MAX_BYTES);
    assertThat(
            new StateOutline(
                    Collections.nCopies(
                        StateOutline.MAX_PARTS / StatePartitioner.SECTIONS_PER_OUTLINE, chunk))
                .canonical()
                .length())
        .isLessThan(StateChunk.MAX_BYTES);
  }

  /** An attacker chooses keys whose paths share a long prefix. */
  @Test
  void aCrowdedPartOfTheTreeIsDividedFurther() {
    List<Leaf> crowded = MANY.stream().filter(leaf -> leaf.path().bytes().at(0) == 7).toList();
    Bytes large = Bytes.of(new byte[10_000]);
    List<Leaf> leaves = crowded.stream().map(leaf -> Leaf.of(leaf.key(), large)).toList();
    assertThat(leaves.size() * large.length()).isGreaterThan(StateChunk.MAX_BYTES);
    StateOutline outline = divide(leaves);
    assertThat(outline.matches(root(leaves))).isTrue();
    assertThat(chunks.values())
        .allMatch(chunk -> chunk.canonical().length() <= StateChunk.MAX_BYTES);
  }

  @Test
  void aPartRefusesEveryOtherChunk() {
    StateOutline outline = divide(MANY);
    StatePart part = outline.parts().get(3);
    List<StateChunk.Entry> right = chunks.get(part).entries();
    List<StateChunk.Entry> swapped = new ArrayList<>(right.reversed());
    List<StateChunk.Entry> altered = new ArrayList<>(right);
    altered.set(5, new StateChunk.Entry(right.get(5).key(), Bytes.utf8("other")));
    List<StateChunk.Entry> doubled = new ArrayList<>(right);
    doubled.set(5, right.get(4));
    for (List<StateChunk.Entry> wrong :
        List.of(
            right.subList(1, right.size()),
            swapped,
            altered,
            doubled,
            chunks.get(outline.parts().get(4)).entries(),
            List.<StateChunk.Entry>of())) {
      assertThat(part.check(new StateChunk(wrong))).isInstanceOf(StatePart.Content.Wrong.class);
      assertThat(new StateChunk(wrong).hashesTo(part.hash())).isFalse();
    }
  }

  @Test
  void aChunkHashesToItsSubtreeAtEveryDepthAboveIt() {
    List<Leaf> close =
        leaves(2_000).stream().filter(one -> one.path().bytes().at(0) == 90).toList();
    for (List<Leaf> leaves : List.of(close, close.subList(0, 1))) {
      for (int depth = 0; depth <= Byte.SIZE; depth++) {
        assertThat(StateChunk.of(leaves).hashesTo(StateTree.subtree(depth, leaves).hash()))
            .isTrue();
      }
    }
  }

  /**
   * The root does not prove entry counts, so a false count must not get an honest peer's chunk
   * rejected.
   */
  @Test
  void aFalseNumberOfEntriesDoesNotRefuseTheRightChunkAndNeverHidesOne() {
    StatePart part = divide(leaves(100)).parts().getFirst();
    StatePart more = new StatePart(part.prefix(), part.depth(), part.entries() + 1, part.hash());
    assertThat(more.check(chunks.get(part))).isInstanceOf(StatePart.Content.Right.class);
    assertThatThrownBy(() -> new StatePart(part.prefix(), part.depth(), 0, part.hash()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void partsThatOverlapOrLeaveSomethingOutAreNoOutline() {
    Hash root = root(MANY);
    List<StatePart> parts = divide(MANY).parts();
    List<StatePart> twice = new ArrayList<>(parts);
    twice.add(parts.getLast());
    StatePart first = parts.getFirst();
    List<StatePart> moved = new ArrayList<>(parts);
    moved.set(
        0, new StatePart(parts.get(1).prefix(), first.depth(), first.entries(), first.hash()));
    for (List<StatePart> wrong :
        List.of(twice, moved, parts.subList(1, parts.size()), List.<StatePart>of())) {
      assertThat(new StateOutline(wrong).matches(root)).isFalse();
    }
  }

  /** Otherwise one state would have several roots. */
  @Test
  void aBranchAboveASingleEntryIsNoOutline() {
    Leaf only = leaves(1).getFirst();
    boolean one = StateTree.isBitSet(only.path(), 0);
    byte[] half = new byte[Hash.LENGTH];
    half[0] = (byte) 0x80;
    Hash nothing = Hash.of(new byte[Hash.LENGTH]);
    StatePart zero = new StatePart(nothing, 1, one ? 0 : 1, one ? nothing : only.hash());
    StatePart other = new StatePart(Hash.of(half), 1, one ? 1 : 0, one ? only.hash() : nothing);
    Hash root = StateNode.Branch.hash(zero.hash(), other.hash());
    assertThat(new StateOutline(List.of(zero, other)).matches(root)).isFalse();
  }
}
