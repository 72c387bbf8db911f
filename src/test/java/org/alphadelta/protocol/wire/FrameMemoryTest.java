package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Searches each kind of frame for the shape that grows most when it is decoded, and measures it on
 * the heap. The shapes follow from the records, so a new kind or field needs no change here.
 */
@Tag("full")
class FrameMemoryTest {
  private static final int SEEDS = 60;
  private static final int MEASURED_BYTES = 1 << 19;

  /** What every message may take beside the share of its bytes. */
  private static final int FIXED_BYTES = 128;

  /** The values that a recipient decodes from a frame's opaque content. */
  private static final Map<FrameKind, Class<? extends Canonical>> CONTENTS =
      Map.of(
          FrameKind.BLOCKS_RESPONSE, CommittedBlock.class,
          FrameKind.PARAMETERS_RESPONSE, GenesisParameters.class,
          FrameKind.STATE_OUTLINE_RESPONSE, StateOutline.class,
          FrameKind.STATE_CHUNK_RESPONSE, StateChunk.class,
          FrameKind.SNAPSHOT_RESPONSE, PairSnapshot.class,
          FrameKind.INHERITANCE_RESPONSE, Inheritance.class,
          FrameKind.CHANGES_RESPONSE, ChangePage.class);

  private static final Committee DENSEST = densestCommittee();

  private record Shape(Bytes encoded, Function<Bytes, Object> decoder) {
    Object decode() {
      return decoder.apply(encoded);
    }
  }

  @ParameterizedTest
  @EnumSource(FrameKind.class)
  void theReservedMemoryCoversTheWorstShape(FrameKind kind) {
    List<Shape> shapes = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Samples samples = lean(seed);
      if (CONTENTS.containsKey(kind)) {
        Codec<?> codec = Codec.forType(CONTENTS.get(kind));
        Canonical content = filled(samples.of(CONTENTS.get(kind)));
        shapes.add(new Shape(content.canonical(), bytes -> codec.decode(bytes).orThrow()));
      } else {
        shapes.add(frame(filled(message(kind, samples))));
      }
    }
    Shape worst = Collections.max(shapes, Comparator.comparingDouble(FrameMemoryTest::density));
    int length = worst.encoded().length();
    // A large frame's bytes count while it is decoded, and a content's until it is handled.
    boolean keepsBytes = CONTENTS.containsKey(kind) || kind.maxBytes() > Limits.UNASKED_BYTES;
    long taken = heapBytes(worst) + (keepsBytes ? length : 0);

    assertThat(taken).as("%s bytes", length).isLessThan(kind.memoryBytes(length) + FIXED_BYTES);
  }

  @Test
  void transfersTakeNoMoreThanTheirLowerEstimate() {
    Shape worst =
        IntStream.range(0, 10 * SEEDS)
            .mapToObj(seed -> lean(seed).of(SignedTransaction.class))
            .filter(SignedTransaction::isTransfer)
            .map(one -> frame(new PeerMessage.TransactionGossip(Collections.nCopies(100, one))))
            .max(Comparator.comparingDouble(FrameMemoryTest::density))
            .orElseThrow();

    assertThat(heapBytes(worst))
        .isLessThan(((WireMessage) worst.decode()).memoryBytes(worst.encoded().length()));
  }

  private static Shape frame(WireMessage message) {
    return new Shape(
        new Envelope(message).canonical(),
        bytes -> Envelope.decode(message.frameKind(), bytes).orThrow());
  }

  private static WireMessage message(FrameKind kind, Samples samples) {
    List<Class<?>> types = new ArrayList<>(Samples.leaves(WireMessage.class));
    types.addAll(Samples.leaves(ConsensusMessage.class));
    Object sample =
        samples.of(types.stream().filter(type -> type == kind.type()).findFirst().orElseThrow());
    return sample instanceof ConsensusMessage inner
        ? new PeerMessage.ConsensusFrame(ChainKind.ALPHA, inner)
        : (WireMessage) sample;
  }

  /** Returns a sampler of values with few bytes for each object. */
  private static Samples lean(int seed) {
    return new Samples(
        new SplittableRandom(seed).nextLong(), // consecutive seeds begin with the same draw
        Map.of(
            Committee.class, any -> DENSEST,
            int.class, any -> any.of(Boolean.class) ? 0 : 1,
            String.class, any -> "a",
            long.class, any -> any.of(Boolean.class) ? 1L : 100L,
            StateChunk.Entry.class, any -> new StateChunk.Entry(Bytes.utf8("k"), Bytes.utf8("v"))));
  }

  private static Committee densestCommittee() {
    String letters = "abefghjknopqrstuxy";
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < Committee.MAX_MEMBERS; i++) {
      byte[] key = new byte[PublicKey.LENGTH];
      key[0] = (byte) i;
      String name =
          letters.charAt(i % letters.length())
              + (i < letters.length() ? "" : "" + letters.charAt(i / letters.length()));
      members.add(new Member(PublicKey.of(key), Role.GOVERNOR).withName(DisplayName.parse(name)));
    }
    return Committee.of(members);
  }

  /** Lengthens each list with copies of its largest element, as far as the value allows. */
  @SuppressWarnings("unchecked")
  private static <T extends Canonical> T filled(T value) {
    return (T) filled(value, whole -> ((Canonical) whole).canonical());
  }

  private static Object filled(Object value, UnaryOperator<Object> encode) {
    if (value instanceof Block block) {
      return new Block(
          block.header(),
          lengthened(block.transactions(), list -> encode.apply(new Block(block.header(), list))));
    }
    if (!(value instanceof Record first) || value instanceof Committee) {
      return value;
    }
    Record result = first;
    for (RecordComponent component : Records.components(first.getClass())) {
      Record before = result;
      UnaryOperator<Object> inPlace =
          part -> encode.apply(Records.with(before, component.getName(), part));
      Object part = read(component, before);
      Object longer =
          part instanceof List<?> list ? lengthened(list, inPlace) : filled(part, inPlace);
      if (longer != part) {
        result = Records.with(before, component.getName(), longer);
      }
    }
    return result;
  }

  private static <E> List<E> lengthened(List<E> list, Function<? super List<E>, Object> encode) {
    List<E> best = list;
    for (int count = 4; count <= 4096 && !list.isEmpty(); count *= 4) {
      List<E> longer =
          Collections.nCopies(
              count, Collections.max(list, Comparator.comparingLong(FrameMemoryTest::objects)));
      try {
        if (((Bytes) encode.apply(longer)).length() > Limits.UNASKED_BYTES) {
          break;
        }
        best = longer;
      } catch (IllegalArgumentException | IllegalStateException overItsLimit) {
        break;
      }
    }
    return best;
  }

  private static Object read(RecordComponent component, Record of) {
    try {
      return component.getAccessor().invoke(of);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(component.toString(), e);
    }
  }

  /** Ranks the shapes, because measuring all of them would take too long. */
  private static double density(Shape shape) {
    return (objects(shape.decode()) - 5.0) / shape.encoded().length();
  }

  private static long objects(Object value) {
    return switch (value) {
      case null -> 0;
      case Enum<?> shared -> 0;
      case List<?> list -> 1 + list.stream().mapToLong(FrameMemoryTest::objects).sum();
      case Optional<?> maybe -> maybe.map(held -> 1 + objects(held)).orElse(0L);
      case Bytes bytes -> 2 + bytes.length() / 24;
      case String text -> 2 + text.length() / 24;
      default -> value.getClass().getName().startsWith("java.") ? 0 : 1 + fields(value);
    };
  }

  private static long fields(Object value) {
    long sum = 0;
    for (Field field : value.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        try {
          sum += objects(field.get(value));
        } catch (IllegalAccessException e) {
          throw new LinkageError(field.toString(), e);
        }
      }
    }
    return sum;
  }

  /** Returns the heap that one decoded copy of the shape keeps alive. */
  private static long heapBytes(Shape shape) {
    Object[] copies = new Object[Math.clamp(MEASURED_BYTES / shape.encoded().length(), 8, 20_000)];
    Arrays.setAll(copies, i -> shape.decode());
    long with = liveBytes();
    Arrays.fill(copies, null);
    long without = liveBytes();
    Reference.reachabilityFence(copies);
    return (with - without) / copies.length;
  }

  /** The serial collector removes all garbage only in every fourth full collection. */
  private static long liveBytes() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least =
          Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return least;
  }
}
