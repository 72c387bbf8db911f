package org.alphadelta.protocol.wire;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Generates seeded sample values of any record, enum or sealed type by reflection, so that new
 * subtypes are sampled automatically.
 */
public final class Samples {
  private static final int ATTEMPTS = 1000;

  private final Random random;

  /** Names and titles have their own draws, so that they leave the other fields of a seed alone. */
  private final Random words;

  private final Map<Class<?>, Function<Samples, ?>> others;

  public Samples(long seed) {
    this(seed, Map.of());
  }

  /** Creates a sampler. {@code others} has the generators for types that are not records. */
  public Samples(long seed, Map<Class<?>, Function<Samples, ?>> others) {
    this.random = new Random(seed);
    this.words = new Random(~seed);
    this.others = others;
  }

  public <T> T of(Class<T> type) {
    return type.cast(value(type, ""));
  }

  /** Returns every record of a sealed type, in declaration order. */
  public static List<Class<?>> leaves(Class<?> family) {
    List<Class<?>> leaves = new ArrayList<>();
    if (!family.isSealed()) {
      leaves.add(family);
    } else {
      for (Class<?> permitted : family.getPermittedSubclasses()) {
        leaves.addAll(leaves(permitted));
      }
    }
    return leaves;
  }

  private Object value(Type type, String name) {
    Type known = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    if (others.containsKey(known)) {
      return others.get(known).apply(this);
    }
    if (type instanceof ParameterizedType generic) {
      return container(generic, name);
    }
    Class<?> raw = (Class<?>) type;
    if (raw == int.class || raw == Integer.class) {
      return (int) number(Integer.MAX_VALUE);
    } else if (raw == long.class || raw == Long.class) {
      return number(Long.MAX_VALUE);
    } else if (raw == boolean.class || raw == Boolean.class) {
      return random.nextBoolean();
    } else if (raw == String.class) {
      return text(name);
    } else if (raw == DisplayName.class) {
      return new DisplayName("v" + words.nextInt(1_000_000));
    } else if (raw == Rationale.class) {
      return new Rationale("Title " + words.nextInt(100), words.nextBoolean() ? "" : "A reason.");
    } else if (raw == Bytes.class) {
      return bytes(name.equals("nonce") ? Hello.NONCE_BYTES : random.nextInt(20));
    } else if (raw == Hash.class) {
      return new Hash(bytes(Hash.LENGTH));
    } else if (raw == PublicKey.class) {
      return new PublicKey(bytes(PublicKey.LENGTH));
    } else if (raw == Signature.class) {
      return new Signature(bytes(Signature.LENGTH));
    } else if (raw == ChainParameters.class) {
      return parameters();
    } else if (raw == CompactBlock.class) {
      return CompactBlock.of(
          of(Block.class), bytes(CompactBlock.SALT_BYTES), signed -> random.nextBoolean());
    } else if (raw == Payload.TransferPublic.class) {
      return transfer();
    } else if (raw == BlockTree.class) {
      long height = number(Long.MAX_VALUE);
      return new BlockTree(
          height, Stream.generate(() -> of(Hash.class)).limit(Long.bitCount(height)).toList());
    } else if (raw == Transaction.class) {
      return new Transaction(
          of(ChainId.class), of(PublicKey.class), of(Long.class), of(Payload.class));
    } else if (raw == SignedTransaction.class) {
      return new SignedTransaction(of(Transaction.class), of(Signature.class));
    } else if (raw == Block.class) {
      return new Block(of(Header.class), list(SignedTransaction.class));
    } else if (raw.isEnum()) {
      return pick(List.of(raw.getEnumConstants()));
    } else if (raw.isSealed()) {
      return value(pick(leaves(raw)), name);
    }
    return record(raw);
  }

  private Object container(ParameterizedType generic, String name) {
    Type element = generic.getActualTypeArguments()[0];
    if (generic.getRawType() == Optional.class) {
      Random draws = element == DisplayName.class || element == Rationale.class ? words : random;
      return draws.nextBoolean() ? Optional.of(value(element, name)) : Optional.empty();
    }
    List<Object> list = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      list.add(value(element, name));
    }
    return list;
  }

  private <T> List<T> list(Class<T> element) {
    return Stream.generate(() -> of(element)).limit(random.nextInt(4)).toList();
  }

  private Object record(Class<?> type) {
    if (!type.isRecord()) {
      throw new IllegalStateException("no way to sample " + type);
    }
    RecordComponent[] components = Records.components(type);
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = components[i].getType();
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Object[] arguments = new Object[components.length];
      for (int i = 0; i < types.length; i++) {
        arguments[i] = value(components[i].getGenericType(), components[i].getName());
      }
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        Object sample = constructor.newInstance(arguments);
        // A certificate's attestations name its source chains.
        if (!(sample instanceof UpgradeCertificate one && one.attestations().isEmpty())) {
          return sample;
        }
      } catch (InvocationTargetException e) {
        if (!(e.getCause() instanceof IllegalArgumentException)) {
          throw new IllegalStateException("sampling " + type, e.getCause());
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("sampling " + type, e);
      }
    }
    throw new IllegalStateException("no possible " + type + " in " + ATTEMPTS + " attempts");
  }

  private ChainParameters parameters() {
    long voting = 1 + random.nextInt(1000);
    long freeze = 1 + random.nextInt(50);
    long notice = freeze + random.nextInt(50);
    return new ChainParameters(
        1 + random.nextInt(5000),
        voting,
        notice,
        freeze,
        voting + notice + random.nextInt(1000),
        random.nextInt(3),
        random.nextInt(3),
        random.nextInt(2),
        random.nextInt(3),
        random.nextInt(3));
  }

  private Payload transfer() {
    PublicKey to = of(PublicKey.class);
    long amount = of(Long.class);
    Bytes memo = of(Bytes.class);
    int form = memo.length() % 4;
    Bytes nonce = to.bytes().slice(0, form == 0 ? 0 : Payload.TransferPublic.NONCE_BYTES);
    return amount == 0
        ? transfer()
        : new Payload.TransferPublic(
            to,
            amount,
            memo,
            nonce,
            form >= 2 ? amount / 2 : 0,
            form == 3,
            form == 1 ? 0 : amount / 3);
  }

  private long number(long greatest) {
    return switch (random.nextInt(6)) {
      case 0 -> 0;
      case 1 -> 1;
      case 2 -> greatest;
      case 3 -> 1 + random.nextInt(50);
      case 4 -> random.nextInt(65_536);
      default -> random.nextLong(greatest);
    };
  }

  private String text(String name) {
    return switch (name) {
      case "host" -> "node-" + random.nextInt(100) + ".example";
      case "stream" -> "stream-" + random.nextInt(100);
      case "manifest" -> "stream.kind." + (1 + random.nextInt(9));
      default -> text();
    };
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(30); i > 0; i--) {
      text.append((char) (32 + random.nextInt(95)));
    }
    return text.toString();
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
