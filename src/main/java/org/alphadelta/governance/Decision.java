package org.alphadelta.governance;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The numbers on which the outcome of an upgrade proposal was based.
 *
 * @param committee the size of the committee that voted
 * @param committed the number of Yes voters that were in the new chains' committee and, if
 *     required, ready
 * @param rules the result of each {@link Approval} rule
 */
public record Decision(int committee, int committed, List<Approval.Rule> rules)
    implements Canonical {
  private static final int MAX_RULES = 16;

  public static final Codec<Decision> CODEC =
      Codec.of(
          "decision",
          4 * Codec.SMALL_BYTES,
          Field.of(1, "committee", FieldType.UINT32, Decision::committee),
          Field.of(2, "committed", FieldType.UINT32, Decision::committed),
          Field.list(3, "rules", MAX_RULES, Approval.Rule.CODEC, Decision::rules),
          Decision::new);

  public Decision {
    rules = List.copyOf(rules);
  }

  public static Decision of(Approval approval, Committee committee) {
    return new Decision(committee.size(), approval.committed().size(), approval.rules());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
