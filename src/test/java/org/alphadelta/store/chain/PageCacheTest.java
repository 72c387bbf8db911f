package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Empty;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.junit.jupiter.api.Test;

class PageCacheTest {
  private static final Leaf LEAF = Leaf.of(Bytes.utf8("key"), Bytes.of(new byte[70_000]));
  private static final Stored STORED = new Stored(0x1_8000_00ffL, LEAF.hash());
  private static final int MANY = 200;

  private final PageCache cache = new PageCache();

  @Test
  void aPackedPageReturnsItsNodes() {
    StateNode node = Branch.of(Branch.of(LEAF, new Empty()), Branch.of(STORED, LEAF));
    assertThat(new PackedPage(node).node()).isEqualTo(node);
  }

  @Test
  void pagesWithLeavesStayWithinTheirLimitAndEvictNoUpperPage() {
    PackedPage upper = new PackedPage(Branch.of(STORED, STORED));
    PackedPage lower = new PackedPage(LEAF);
    cache.put(1, 0, upper);
    IntStream.range(0, MANY).forEach(number -> cache.put(0, number, lower));

    long kept =
        IntStream.range(0, MANY).mapToObj(n -> cache.get(0, n)).filter(Objects::nonNull).count();
    assertThat(kept).isEqualTo(PageCache.MAX_LOWER_BYTES / lower.size());
    assertThat(cache.get(0, MANY - 1)).isSameAs(lower);
    assertThat(cache.get(1, 0)).isSameAs(upper);
  }

  @Test
  void aRemovedPageFreesItsMemory() {
    PackedPage page = new PackedPage(LEAF);
    cache.put(0, 0, page);
    for (int number = 1; number < MANY; number++) {
      cache.put(0, number, page);
      cache.remove(0, number);
    }
    assertThat(cache.get(0, 0)).isSameAs(page);
  }
}
