package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Empty;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.junit.jupiter.api.Test;

class PageCacheTest {
  private static final Leaf LEAF = Leaf.of(Bytes.utf8("key"), Bytes.of(new byte[70_000]));
  private static final Stored STORED = new Stored(0x1_8000_00ffL, LEAF.hash());
  private static final Leaf SMALL = Leaf.of(Bytes.of(new byte[128]), Bytes.EMPTY);
  private static final Branch PAGE =
      Branch.of(
          Branch.of(new Empty(), Branch.of(SMALL, SMALL)),
          Branch.of(Branch.of(STORED, STORED), Branch.of(STORED, SMALL)));
  private static final int MANY = 200;

  private final PageCache cache = new PageCache();

  private static PackedPage packed(StateNode node) {
    return new PackedPage(StateNodes.encode(node), node);
  }

  private static StateNode unfolded(StateNode node) {
    StateNode top = node instanceof StateNode.Folded folded ? folded.unfold() : node;
    return top instanceof Branch branch
        ? new Branch(unfolded(branch.zero()), unfolded(branch.one()), branch.hash())
        : top;
  }

  private static Branch numbered(int n) {
    return Branch.of(Leaf.of(Bytes.utf8("key"), Bytes.utf8("value " + n)), STORED);
  }

  private StateNode cached(int mapping, long number) {
    return Objects.requireNonNull(cache.get(mapping, number)).topNode();
  }

  @Test
  void aFullTableNeverReturnsThePageOfAnotherKey() {
    for (int n = 0; n < 20_000; n++) {
      cache.put(n % 2, n / 2, packed(numbered(n)));
    }
    assertThat(IntStream.range(0, 20_000).filter(n -> cache.get(n % 2, n / 2) != null))
        .hasSizeGreaterThan(8_000)
        .allMatch(n -> unfolded(cached(n % 2, n / 2)).equals(numbered(n)));
  }

  @Test
  void nodesStayIntactWhenTheCacheReusesTheirArray() {
    cache.put(0, 1, packed(numbered(1)));
    StateNode top = cached(0, 1);
    StateNode leaf = Objects.requireNonNull(cache.descend(0, 1, new Empty().hash(), 0)).node();
    cache.remove(0, 1);
    cache.put(0, 2, packed(numbered(2)));

    assertThat(unfolded(top)).isEqualTo(numbered(1));
    assertThat(unfolded(leaf)).isEqualTo(numbered(1).zero());
  }

  @Test
  void aPageOfFoldedNodesEqualsOneOfPlainNodes() {
    Branch old = (Branch) packed(PAGE).topNode();
    Branch folded = Branch.of(old.one(), old.zero());
    Branch plain = Branch.of(PAGE.one(), PAGE.zero());

    assertThat(StateNodes.encode(folded)).isEqualTo(StateNodes.encode(plain));
    assertThat(unfolded(packed(folded).topNode())).isEqualTo(plain);
  }

  @Test
  void aPackedPageReturnsItsNodes() {
    for (StateNode node : List.of(LEAF, SMALL, PAGE)) {
      assertThat(unfolded(packed(node).topNode())).isEqualTo(node);
    }
  }

  @Test
  void pagesWithLeavesStayWithinTheirLimitAndEvictNoUpperPage() {
    PackedPage upper = packed(Branch.of(STORED, STORED));
    PackedPage lower = packed(LEAF);
    cache.put(1, 0, upper);
    IntStream.range(0, MANY).forEach(number -> cache.put(0, number, lower));

    long kept =
        IntStream.range(0, MANY).mapToObj(n -> cache.get(0, n)).filter(Objects::nonNull).count();
    assertThat(kept).isEqualTo(PageCache.MAX_LOWER_BYTES / lower.size());
    assertThat(cached(0, MANY - 1)).isEqualTo(lower.topNode());
    assertThat(cached(1, 0)).isEqualTo(upper.topNode());
  }

  @Test
  void aRemovedPageFreesItsMemory() {
    PackedPage page = packed(LEAF);
    cache.put(0, 0, page);
    for (int number = 1; number < MANY; number++) {
      cache.put(0, number, page);
      cache.remove(0, number);
    }
    assertThat(cached(0, 0)).isEqualTo(page.topNode());
  }
}
