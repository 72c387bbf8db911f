package org.alphadelta.chaos.flood;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.primitives.Primitives;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * Generates well-formed frames of any kind from the declarations of their records, so that a new
 * kind needs no code here. The frames name the real chains, heights and keys, and carry a member's
 * valid signatures. Their lists and byte strings range up to their limits. Thread-safe.
 */
final class FrameGenerator {
  /** The draws for one record, whose constructor may refuse them. */
  private static final int MAX_DRAWS = 200;

  private final FloodTarget target;
  private final ToLongFunction<ChainKind> working;
  private final GenesisPairId pair;
  private final Cid file;
  private final Random random;
  private final Map<FrameKind, Class<?>> types = new EnumMap<>(FrameKind.class);
  private ChainKind chain = ChainKind.ALPHA;
  private long height = 1;

  /** The bytes that the next list or byte string of the current frame may fill. */
  private int room;

  /** {@code file} is a parameter file that the victims have. */
  FrameGenerator(FloodTarget target, ToLongFunction<ChainKind> working, Cid file) {
    this.target = target;
    this.working = working;
    this.pair = target.pair();
    this.file = file;
    this.random = new Random(target.seed());
    Stream.concat(
            permittedRecordClasses(WireMessage.class),
            permittedRecordClasses(ConsensusMessage.class))
        .filter(type -> type != PeerMessage.ConsensusFrame.class)
        .forEach(type -> types.put(generateMessage(type).frameKind(), type));
  }

  private static Stream<Class<?>> permittedRecordClasses(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(FrameGenerator::permittedRecordClasses);
  }

  /** Returns a frame. A {@code large} one is filled as far as its kind allows. */
  synchronized byte[] generateFrame(FrameKind kind, boolean large) {
    chain = pickRandom(List.of(ChainKind.values()));
    height = Math.max(1, working.applyAsLong(chain)) + random.nextInt(2);
    for (int size = large ? Math.max(0, kind.maxBytes() - 2 * Codec.SMALL_BYTES) : 0; ; size /= 2) {
      room = size;
      try {
        return Frames.encode(generateMessage(Objects.requireNonNull(types.get(kind)))).toArray();
      } catch (IllegalStateException tooLarge) {
        if (size == 0) {
          throw tooLarge;
        }
      }
    }
  }

  private WireMessage generateMessage(Class<?> type) {
    Object value = generateValue(type, "");
    return value instanceof ConsensusMessage inner
        ? new PeerMessage.ConsensusFrame(chain, inner)
        : (WireMessage) value;
  }

  private Object generateValue(Class<?> type, String name) {
    if (type == long.class || type == Long.class) {
      return name.equals("height")
          ? height
          : name.equals("serial")
              ? height << 16 | random.nextInt(1 << 16)
              : 1L + random.nextInt(16);
    } else if (type == int.class || type == Integer.class) {
      return pickRandom(List.of(0, 0, 1, 2, 50));
    } else if (type == PublicKey.class) {
      return name.equals("target")
          ? pickRandom(target.genesis().committee().keys())
          : target.key().publicKey();
    } else if (type == Bytes.class) {
      return Bytes.of(
          new byte[room > 0 ? takeRemainingByteBudget() : pickRandom(List.of(0, 8, 16, 32))]);
    }
    Object[] known = {
      chain,
      pair,
      pair.network(),
      pair.chain(chain),
      file,
      "flood",
      FloodStatements.randomHash(random),
      Signature.of(new byte[Signature.LENGTH]),
      new ListenAddress("127.0.1.1", 9),
      random.nextBoolean()
    };
    return Stream.of(known)
        .filter(Primitives.wrap(type)::isInstance)
        .findFirst()
        .orElseGet(
            () ->
                type.isEnum()
                    ? pickRandom(List.of(type.getEnumConstants()))
                    : generateComposite(type));
  }

  private Object generateComposite(Class<?> type) {
    Signer key = target.key();
    ChainId id = pair.chain(chain);
    if (type == SignedTransaction.class) {
      Payload transfer = new Payload.TransferPublic(target.impersonated(), 1);
      return SignedTransaction.sign(
          new Transaction(id, key.publicKey(), random.nextInt(16), transfer), key);
    } else if (type == SignedEndpoint.class) {
      return SignedEndpoint.sign(generateRecord(Endpoint.class), key);
    } else if (type == AncestorQuery.class) {
      return new AncestorQuery(
          id, 1, new BlockId(Math.max(2, height - 2), FloodStatements.randomHash(random)));
    } else if (type == SignedVote.class) {
      Vote vote = generateRecord(Vote.class);
      return new SignedVote(vote, key.sign(vote.signingBytes(id)));
    } else if (type == SignedProposal.class) {
      BlockProposal proposal = generateRecord(BlockProposal.class);
      return new SignedProposal(proposal, key.sign(proposal.signingBytes(id)), Optional.empty());
    }
    checkState(type.isRecord() || type.isSealed(), "cannot generate a %s", type);
    return generateRecord(pickRandom(permittedRecordClasses(type).toList()));
  }

  private <T> T generateRecord(Class<T> type) {
    RecordComponent[] components = type.getRecordComponents();
    int before = room;
    for (int i = 0; i < MAX_DRAWS; i++) {
      room = before >> Math.min(i, Integer.SIZE - 1);
      try {
        return type.getConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
            .newInstance(Stream.of(components).map(this::generateComponent).toArray());
      } catch (InvocationTargetException refused) {
        // These values break a rule of the record, so draw others.
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
    throw new IllegalStateException("no generated values fit " + type);
  }

  private Object generateComponent(RecordComponent component) {
    if (!(component.getGenericType() instanceof ParameterizedType container)) {
      return generateValue(component.getType(), component.getName());
    }
    Class<?> element = (Class<?>) container.getActualTypeArguments()[0];
    if (component.getType() == Optional.class) {
      return (element == Bytes.class || element == Hash.class || element == BlockId.class)
              && random.nextBoolean()
          ? Optional.of(generateValue(element, ""))
          : Optional.empty();
    }
    int size = element == Bytes.class ? 0 : takeRemainingByteBudget();
    try {
      Object one = generateValue(element, "");
      int each =
          8 + (one instanceof Canonical encoded ? encoded.canonical().length() : Hash.LENGTH);
      int count =
          Math.clamp(size / each, random.nextInt(2), component.getAnnotation(Field.class).max());
      room += Math.max(0, size - count * each);
      return Collections.nCopies(count, one);
    } catch (IllegalStateException tooIntricate) {
      return List.of();
    }
  }

  private int takeRemainingByteBudget() {
    int all = room;
    room = 0;
    return all;
  }

  private <T> T pickRandom(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
