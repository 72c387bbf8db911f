package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.junit.jupiter.api.Test;

class StateNodesTest {
  private static final Leaf LEAF = Leaf.of(Bytes.utf8("key"), Bytes.utf8("value"));
  private static final Stored STORED_LEAF = new Stored(7, LEAF.hash());

  /**
   * Child numbers are not hashed. A wrong number is detected later, because it leads to a node with
   * another hash.
   */
  private static boolean isNumber(StateNode node, int index) {
    return node instanceof Branch branch
        && branch.zero() instanceof Stored
        && (index - 1) % 40 < Long.BYTES;
  }

  @Test
  void decodesANodeAndRejectsAnyFlippedBit() {
    for (StateNode node :
        List.of(
            LEAF,
            Branch.of(LEAF, Branch.of(new StateNode.Empty(), LEAF)),
            Branch.of(STORED_LEAF, new Stored(8, STORED_LEAF.hash())))) {
      Stored expected = new Stored(9, node.hash());
      byte[] bytes = StateNodes.encode(node);
      assertThat(StateNodes.decode(bytes, expected)).isEqualTo(node);
      for (int bit = Byte.SIZE; bit < bytes.length * Byte.SIZE; bit++) {
        if (!isNumber(node, bit / Byte.SIZE)) {
          byte[] changed = bytes.clone();
          changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
          assertThatThrownBy(() -> StateNodes.decode(changed, expected))
              .as("bit " + bit + " of " + node)
              .isInstanceOf(IllegalArgumentException.class);
        }
      }
    }
  }
}
