package org.alphadelta.protocol.ledger.sync;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;

/**
 * A part of a chain's validator changes, as peers exchange them. Page {@code n} begins with change
 * {@code n * SIZE}, counted from 0. Only the last page has fewer than {@link #SIZE} changes, and it
 * alone may hold the split.
 */
@Encoded(maxBytes = ChangePage.MAX_BYTES)
public record ChangePage(
    @Field(value = 1, max = SIZE) List<CommitteeChange> changes,
    @Field(2) Optional<SplitProof> split)
    implements Canonical {
  /** A page takes about 11 KB with 4 validators, and about 450 KB with 200. */
  public static final int SIZE = 16;

  public static final int MAX_BYTES = SIZE * CommitteeChange.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<ChangePage> CODEC = Codec.of(ChangePage.class);

  public ChangePage {
    checkArgument(
        changes.size() + (split.isPresent() ? 1 : 0) <= SIZE,
        "a page holds at most %s changes",
        SIZE);
    changes = List.copyOf(changes);
  }

  /** Returns one page of a chain's changes. Pages after the last are empty. */
  public static ChangePage of(List<CommitteeChange> all, Optional<SplitProof> split, int page) {
    return new ChangePage(
        all.stream().skip((long) page * SIZE).limit(SIZE).toList(),
        page == all.size() / SIZE ? split : Optional.empty());
  }

  public boolean isLast() {
    return changes.size() < SIZE;
  }
}
