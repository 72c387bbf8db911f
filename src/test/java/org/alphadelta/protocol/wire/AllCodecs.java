package org.alphadelta.protocol.wire;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.governance.CastBallot;

/**
 * Finds every production codec by scanning the classes, so that new codecs are tested
 * automatically. A codec's message in the published schema is its type name in camel case.
 */
record AllCodecs(String name, Class<?> type, Codec<?> codec, Descriptor descriptor) {
  private static final Map<String, Descriptor> SCHEMA = schema();

  /** These decode bytes that the published schema does not describe. */
  private static final Set<String> UNPUBLISHED =
      Set.of("org.alphadelta.protocol.wire.Transcript$Content");

  private static final List<AllCodecs> ALL = find();

  private static final int SEEDS = 12;

  /** Sampling takes longer than any check, because constructors refuse most random values. */
  private static final Map<AllCodecs, List<Canonical>> SAMPLES = new ConcurrentHashMap<>();

  /** Returns every message of the published schema, by name. */
  static Map<String, Descriptor> messages() {
    return SCHEMA;
  }

  static List<AllCodecs> list() {
    return ALL;
  }

  private static List<AllCodecs> find() {
    List<AllCodecs> found = new ArrayList<>();
    for (Class<?> holder : classes()) {
      for (Field field : holder.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())
            && Codec.class.isAssignableFrom(field.getType())
            && !UNPUBLISHED.contains(holder.getName())) {
          found.add(of(holder, field));
        }
      }
      if (isDerived(holder)) {
        found.add(of(holder.getSimpleName(), holder, Codec.forType(holder)));
      }
    }
    return List.copyOf(found);
  }

  /** Returns the name of a codec's message in the published schema. */
  static String message(Codec<?> codec) {
    return Arrays.stream(codec.type().split(" ", -1))
        .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
        .collect(Collectors.joining());
  }

  /** Returns whether a record is encoded without a constant of its own or of its sealed type. */
  private static boolean isDerived(Class<?> type) {
    return type.isRecord()
        && Canonical.class.isAssignableFrom(type)
        && type != Envelope.class
        && type != PeerMessage.ConsensusFrame.class
        && Stream.concat(Stream.of(type.getDeclaredFields()), Stream.of(type.getFields()))
            .noneMatch(field -> field.getName().equals("CODEC"));
  }

  private static AllCodecs of(String name, Class<?> type, Codec<?> codec) {
    Descriptor descriptor = SCHEMA.get(message(codec));
    if (descriptor == null) {
      throw new AssertionError("no message " + message(codec) + " in the schema, for " + name);
    }
    return new AllCodecs(name, type, codec, descriptor);
  }

  private static AllCodecs of(Class<?> holder, Field field) {
    try {
      field.setAccessible(true);
      Type value = ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0];
      String name = holder.getSimpleName() + "." + field.getName();
      return of(name, (Class<?>) value, (Codec<?>) field.get(null));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns all classes of this build, including its upgrade code. */
  static List<Class<?>> classes() {
    Path root = Path.of(System.getProperty("adn.classes"));
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString().replace('/', '.'))
          .filter(name -> name.startsWith("org.alphadelta.") && name.endsWith(".class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .filter(name -> !name.contains(".proto.") && !name.endsWith("-info"))
          .sorted()
          .<Class<?>>map(AllCodecs::load)
          .toList();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, AllCodecs.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, Descriptor> schema() {
    Map<String, Descriptor> messages = new LinkedHashMap<>();
    files().stream()
        .flatMap(file -> file.getMessageTypes().stream())
        .forEach(
            message -> {
              if (messages.put(message.getName(), message) != null) {
                throw new IllegalStateException("two messages are called " + message.getName());
              }
            });
    return messages;
  }

  /** Returns the compiled schema files, each after the files that it imports. */
  private static Collection<FileDescriptor> files() {
    Path compiled =
        Path.of(System.getProperty("adn.classes")).resolveSibling("published-schema.binpb");
    Map<String, FileDescriptor> files = new LinkedHashMap<>();
    try {
      for (FileDescriptorProto file :
          FileDescriptorSet.parseFrom(Files.readAllBytes(compiled)).getFileList()) {
        FileDescriptor[] imports =
            file.getDependencyList().stream().map(files::get).toArray(FileDescriptor[]::new);
        files.put(file.getName(), FileDescriptor.buildFrom(file, imports));
      }
      return files.values();
    } catch (IOException | DescriptorValidationException e) {
      throw new IllegalStateException(
          "found no schema in " + compiled + ", expected what 'mvn test-compile' makes", e);
    }
  }

  /** Returns several values of every record that the decoded type can be. */
  List<Canonical> samples() {
    return SAMPLES.computeIfAbsent(
        this,
        first ->
            LongStream.range(0, SEEDS)
                .mapToObj(Samples::new)
                .flatMap(one -> samples(one).stream())
                .toList());
  }

  private List<Canonical> samples(Samples samples) {
    if (name.equals("CastBallot.RECORDED")) {
      // The journal's codec has no field for the number of changes.
      return List.of(samples.of(CastBallot.class).withoutChangeCount());
    }
    return Samples.leaves(type).stream().map(leaf -> (Canonical) samples.of(leaf)).toList();
  }

  /** Encodes a value with this codec. */
  Bytes encode(Object value) {
    return encode(codec, value);
  }

  @SuppressWarnings("unchecked")
  private static <T> Bytes encode(Codec<T> codec, Object value) {
    return codec.encode((T) value);
  }

  /** Decodes the bytes, or returns empty if they are rejected. */
  Optional<?> decode(Bytes input) {
    return codec.decode(input).toOptional();
  }

  @Override
  public String toString() {
    return name;
  }
}
