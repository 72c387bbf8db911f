package org.alphadelta.protocol.governance;

import java.util.List;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The numbers on which the outcome of an upgrade proposal was based.
 *
 * @param committee the size of the committee that voted
 * @param committed the number of Yes voters that were in the new chains' committee and, if
 *     required, ready
 * @param rules the result of each {@link Approval} rule
 */
@Encoded(maxBytes = 4 * Codec.SMALL_BYTES)
public record Decision(
    @Field(1) int committee,
    @Field(2) int committed,
    @Field(value = 3, max = MAX_RULES) List<Approval.Rule> rules)
    implements Canonical {
  private static final int MAX_RULES = 16;

  public Decision {
    rules = List.copyOf(rules);
  }

  public static Decision of(Approval approval, Committee committee) {
    return new Decision(committee.size(), approval.committed().size(), approval.rules());
  }
}
