package org.alphadelta.core.codec;

import java.util.Optional;
import java.util.function.Function;

/** The result of decoding untrusted bytes: a value or a rejection. */
public sealed interface Decoded<T> {
  /** The input was exactly the canonical encoding of {@code value}. */
  record Ok<T>(T value) implements Decoded<T> {}

  /** The input is not the canonical encoding of any value. */
  record Malformed<T>(DecodingRejection rejection) implements Decoded<T> {}

  default Optional<T> toOptional() {
    return switch (this) {
      case Ok<T> ok -> Optional.of(ok.value);
      case Malformed<T> malformed -> Optional.empty();
    };
  }

  default <R> Decoded<R> map(Function<? super T, ? extends R> change) {
    return switch (this) {
      case Ok<T> ok -> new Ok<>(change.apply(ok.value));
      case Malformed<T> malformed -> new Malformed<>(malformed.rejection);
    };
  }

  /**
   * Returns the value. Use this only for bytes that this node wrote or has already checked.
   *
   * @throws IllegalArgumentException if decoding failed
   */
  default T orThrow() {
    return orThrow(why -> new IllegalArgumentException(why.sentence()));
  }

  default <X extends Exception> T orThrow(Function<DecodingRejection, X> failure) throws X {
    return switch (this) {
      case Ok<T> ok -> ok.value;
      case Malformed<T> malformed -> throw failure.apply(malformed.rejection);
    };
  }
}
