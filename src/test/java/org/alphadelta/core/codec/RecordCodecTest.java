package org.alphadelta.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCodecTest {
  private record Even(@Field(1) int value) {
    static final Codec<Even> CODEC = codec(Even.class);

    Even {
      if (value % 2 != 0) {
        throw new IllegalArgumentException("odd");
      }
    }
  }

  private record Sample(
      @Field(1) long timeMillis,
      @Field(value = 3, name = "chain") ChainKind kind,
      @Field(4) Optional<Even> even,
      @Field(value = 5, max = 2) List<String> words) {}

  private static final RecordCodec<Sample> CODEC = codec(Sample.class);
  private static final Sample SAMPLE =
      new Sample(7, ChainKind.ALPHA, Optional.of(new Even(2)), List.of("a", ""));

  private static <T extends Record> RecordCodec<T> codec(Class<T> record) {
    return Codec.of(record, "sample", Codec.SMALL_BYTES);
  }

  private static Bytes hex(String fields) {
    return Bytes.of(HexFormat.of().parseHex(fields.replace(" ", "")));
  }

  private record Word(@Field(1) String text) {
    static final Codec<Word> CODEC = Codec.of(Word.class, "word", 5);
  }

  private record Quote(@Field(1) Word word) {}

  @Test
  void nothingIsEncodedThatCannotBeDecoded() {
    assertThat(Word.CODEC.encode(new Word("abc")).length()).isEqualTo(5);
    assertThatIllegalStateException().isThrownBy(() -> Word.CODEC.encode(new Word("abcd")));
    assertThatIllegalStateException()
        .isThrownBy(() -> codec(Quote.class).encode(new Quote(new Word("abcd"))));
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                CODEC.encode(
                    new Sample(7, ChainKind.ALPHA, Optional.empty(), List.of("a", "b", "c"))));
  }

  /** Otherwise a peer could nest a value whose hash or journal record would stop the node. */
  @Test
  void nothingIsDecodedThatCannotBeEncoded() {
    assertThat(codec(Quote.class).decode(hex("0a05 0a03 616263")).toOptional()).isPresent();
    assertThat(codec(Quote.class).decode(hex("0a06 0a04 61626364")))
        .isEqualTo(new Decoded.Malformed<>(DecodingRejection.tooLarge("word", 6, 5)));
  }

  @Test
  void componentsAreEncodedUnderTheirNumbers() {
    Bytes bytes = hex("0807 1801 22020802 2a0161 2a00");

    assertThat(CODEC.encode(SAMPLE)).isEqualTo(bytes);
    assertThat(CODEC.decode(bytes).toOptional()).contains(SAMPLE);
    assertThat(CODEC.schemaLines())
        .extracting(Codec.Line::name)
        .containsExactly("time_millis", "chain", "even", "words");
  }

  private record SmallPiece(@Field(value = 1, max = 2) Bytes content) implements Canonical {}

  @Test
  void nameAndLimitsFollowFromTheRecord() {
    Codec<SmallPiece> codec = Codec.forType(SmallPiece.class);
    assertThat(codec.type()).isEqualTo("small piece");
    assertThat(codec.maxBytes()).isEqualTo(Codec.SMALL_BYTES + 2);
    assertThat(new SmallPiece(hex("6162")).canonical()).isEqualTo(hex("0a02 6162"));
    assertThat(codec.decode(hex("0a02 6162")).toOptional()).isPresent();
    assertThat(codec.decode(hex("0a03 616263")).toOptional()).isEmpty();
    assertThatIllegalStateException().isThrownBy(new SmallPiece(hex("616263"))::canonical);
  }

  @Test
  void aListIsRefusedAboveItsMaximum() {
    assertThat(CODEC.decode(hex("1801 2a00 2a00 2a00")))
        .isEqualTo(new Decoded.Malformed<>(DecodingRejection.tooMany("sample", "words", 2)));
  }

  @Test
  void aConstructorsRefusalIsARejection() {
    assertThat(Even.CODEC.decode(hex("0803")))
        .isEqualTo(new Decoded.Malformed<>(DecodingRejection.impossible("sample", "odd")));
  }

  @Test
  void aFormatWithoutAFieldNeitherWritesNorAcceptsIt() {
    Codec<Sample> older = CODEC.without(4, Optional.empty());

    assertThat(older.decode(older.encode(SAMPLE)).toOptional())
        .contains(new Sample(7, ChainKind.ALPHA, Optional.empty(), SAMPLE.words()));
    assertThat(older.decode(CODEC.encode(SAMPLE)).toOptional()).isEmpty();
  }

  @Test
  void onlyAnExistingFieldCanGetAnotherEncoding() {
    FieldType<Integer> half = FieldType.UINT32.as(n -> 2 * n, n -> n / 2);

    assertThat(codec(Even.class).with(1, half).encode(new Even(6))).isEqualTo(hex("0803"));
    assertThatIllegalStateException().isThrownBy(codec(Even.class).with(2, half)::schemaLines);
  }

  private record Unnumbered(@Field(1) long first, long second) {}

  private record Reordered(@Field(2) long second, @Field(1) long first) {}

  private record NumberedTwice(@Field(1) long first, @Field(1) long second) {}

  private record Unbounded(@Field(1) List<String> words) {}

  private record BoundedScalar(@Field(value = 1, max = 8) String word) {}

  private record WithoutEncoding(@Field(1) double share) {}

  private record MisplacedFamily(@Field(1) Payload payload) {}

  @ParameterizedTest
  @ValueSource(
      classes = {
        Unnumbered.class,
        Reordered.class,
        NumberedTwice.class,
        Unbounded.class,
        BoundedScalar.class,
        WithoutEncoding.class,
        MisplacedFamily.class
      })
  void aWronglyDeclaredRecordIsABugAndNotAPeersFault(Class<? extends Record> record) {
    assertThatIllegalStateException().isThrownBy(() -> codec(record).decode(Bytes.EMPTY));
  }
}
