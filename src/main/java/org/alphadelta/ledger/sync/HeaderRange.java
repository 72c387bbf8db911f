package org.alphadelta.ledger.sync;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** The headers of {@code count} consecutive blocks, of which {@code top} is the newest. */
public record HeaderRange(@Field(1) ChainId chain, @Field(2) Anchor top, @Field(3) int count)
    implements Canonical {
  /** The most headers in one range. They take about 180 KB. */
  public static final int MAX_COUNT = 512;

  /** The rejection code for headers that are not those of the range. */
  public static final String UNLINKED = "headers-unlinked";

  public static final Codec<HeaderRange> CODEC =
      Codec.of(HeaderRange.class, "header range", Codec.SMALL_BYTES);

  public HeaderRange {
    checkArgument(
        count >= 1 && count <= Math.min(MAX_COUNT, top.height()),
        "a range up to block %s cannot have %s headers",
        top.height(),
        count);
  }

  /**
   * Returns the headers newest first, or none if {@code stored} lacks any or has another top block.
   */
  public List<Header> read(LongFunction<Optional<Header>> stored) {
    List<Header> headers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Optional<Header> header = stored.apply(top.height() - i);
      if (header.isEmpty() || (i == 0 && !header.get().hash().equals(top.hash()))) {
        return List.of();
      }
      headers.add(header.get());
    }
    return headers;
  }

  /** Checks that these are all headers of the range, newest first. */
  Optional<Rejection> check(List<Header> headers) {
    if (headers.size() != count) {
      return Optional.of(
          Rejection.of(UNLINKED, headers.size() + " headers", String.valueOf(count)));
    }
    Hash expected = top.hash();
    for (Header header : headers) {
      if (!header.hash().equals(expected)) {
        return Optional.of(
            Rejection.of(
                UNLINKED,
                "Header "
                    + header.height()
                    + " of "
                    + chain
                    + " does not lead to block "
                    + top.height()
                    + "."));
      }
      expected = header.previous();
    }
    return Optional.empty();
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
