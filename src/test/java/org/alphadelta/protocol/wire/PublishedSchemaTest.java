package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Family;
import org.alphadelta.journal.SkippedEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the published .proto files match the records' fields, and that a parser generated from
 * them reads and writes the same bytes.
 */
class PublishedSchemaTest {

  static List<AllCodecs> codecs() {
    return AllCodecs.list();
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void everyCodecHasTheFieldsOfItsMessage(AllCodecs codec) {
    same(codec.codec(), codec.descriptor(), new TreeSet<>());
  }

  private static void same(Codec<?> codec, Descriptor message, Set<String> seen) {
    if (!seen.add(codec.type())) {
      return;
    }
    assertThat(codec.schemaLines().stream().map(PublishedSchemaTest::line))
        .as("%s, message %s", codec, message.getName())
        .containsExactlyElementsOf(
            message.getFields().stream().map(PublishedSchemaTest::line).toList());
    for (Codec.Line line : codec.schemaLines()) {
      line.message()
          .ifPresent(
              inner ->
                  same(inner, message.findFieldByNumber(line.number()).getMessageType(), seen));
    }
  }

  private static String line(Codec.Line line) {
    String message = line.message().map(AllCodecs::message).orElse("");
    return line(line.most() > 0, line.schema(), message, line.name(), line.number());
  }

  private static String line(FieldDescriptor field) {
    String message =
        field.getType() == FieldDescriptor.Type.MESSAGE ? field.getMessageType().getName() : "";
    return line(field.isRepeated(), field.getType(), message, field.getName(), field.getNumber());
  }

  private static String line(
      boolean repeated, Object type, String message, String name, int number) {
    return "%s%s %s %s = %s".formatted(repeated ? "repeated " : "", type, message, name, number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Transaction", "ValidatorChange"})
  void theJournalsPageListsAllAlternatives(String message) throws IOException {
    List<FieldDescriptor> fields =
        AllCodecs.messages().get(message).getOneofs().getFirst().getFields();

    assertThat(Files.readString(Path.of("docs/reference/journal-format.md")))
        .contains(
            "`%s` has exactly one of the fields %s to %s."
                .formatted(message, fields.getFirst().getNumber(), fields.getLast().getNumber()));
  }

  @Test
  void everySchemaMessageHasACodec() {
    Set<String> known = new TreeSet<>(Set.of("Envelope"));
    AllCodecs.list().forEach(codec -> collect(codec.codec(), known));
    Arrays.stream(FrameKind.values()).forEach(kind -> collect(kind.messageCodec(), known));
    // AkkaEnvelope reads Akka's own two messages, and skips the fields that it does not need.
    Set<String> published =
        AllCodecs.messages().keySet().stream()
            .filter(name -> !name.startsWith("AkkaPersistent"))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(known).isEqualTo(published);
  }

  private static void collect(Codec<?> codec, Set<String> names) {
    if (names.add(AllCodecs.message(codec))) {
      codec.schemaLines().forEach(line -> line.message().ifPresent(inner -> collect(inner, names)));
    }
  }

  @Test
  void theEnvelopeHasOneFieldForEveryKindOfFrame() {
    Map<String, FrameKind> kinds = new LinkedHashMap<>();
    for (FrameKind kind : FrameKind.values()) {
      kinds.put(line(kind.envelopeCodec().schemaLines().getFirst()), kind);
    }
    assertThat(kinds.keySet())
        .containsExactlyElementsOf(
            AllCodecs.messages().get("Envelope").getFields().stream()
                .map(PublishedSchemaTest::line)
                .toList());
    kinds.values().forEach(kind -> same(kind.messageCodec(), body(kind), new TreeSet<>()));
  }

  private static Descriptor body(FrameKind kind) {
    return AllCodecs.messages().get("Envelope").findFieldByNumber(kind.number()).getMessageType();
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void theGeneratedParserReadsAndWritesTheSameBytes(AllCodecs codec) throws IOException {
    for (Canonical value : codec.samples()) {
      byte[] ours = codec.encode(value).toArray();
      assertThat(rewritten(codec.descriptor(), ours)).as("%s", value).isEqualTo(ours);
    }
  }

  /** Parses the bytes by the published schema, and writes them again. */
  static byte[] rewritten(Descriptor type, byte[] bytes) throws IOException {
    DynamicMessage parsed = DynamicMessage.parseFrom(type, bytes);
    byte[] written = new byte[parsed.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(written);
    out.useDeterministicSerialization();
    parsed.writeTo(out);
    out.checkNoSpaceLeft();
    return written;
  }

  @Test
  void everyCanonicalValueHasACodecOfItsOwnOrItsFamilys() {
    Set<Class<?>> covered =
        AllCodecs.list().stream()
            .flatMap(codec -> Samples.leaves(codec.type()).stream())
            .collect(Collectors.toSet());
    covered.add(PeerMessage.ConsensusFrame.class);
    Set<Class<?>> values =
        AllCodecs.classes().stream()
            .filter(Canonical.class::isAssignableFrom)
            .filter(type -> !type.isInterface() && !Modifier.isAbstract(type.getModifiers()))
            .collect(Collectors.toSet());
    values.removeAll(covered);
    values.remove(Envelope.class);
    values.remove(SkippedEvent.class); // it only carries the bytes of a later version
    assertThat(values).isEmpty();
  }

  /**
   * Java initializes a sealed interface with default methods before its subtypes, so its codec must
   * not refer to their codec constants.
   */
  @Test
  void aFamilyWithDefaultMethodsTakesNoCodecOfItsMembers() {
    for (Class<?> family : AllCodecs.classes()) {
      if (family.isSealed() && family.isInterface() && hasCodec(family) && hasDefault(family)) {
        assertThat(Samples.leaves(family))
            .as("%s", family)
            .noneMatch(PublishedSchemaTest::hasCodec);
      }
    }
  }

  private static boolean hasCodec(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> Modifier.isStatic(field.getModifiers()))
        .anyMatch(field -> field.getType() == Codec.class || field.getType() == Family.class);
  }

  private static boolean hasDefault(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods()).anyMatch(java.lang.reflect.Method::isDefault);
  }

  @Test
  void schemasUseOnlyWhatTheCanonicalWriterWrites() {
    for (Descriptor type : AllCodecs.messages().values()) {
      if (type.getName().startsWith("AkkaPersistent")) {
        continue;
      }
      for (FieldDescriptor field : type.getFields()) {
        assertThat(field.getType().name())
            .as(field.getFullName())
            .isIn("UINT32", "UINT64", "BOOL", "BYTES", "STRING", "MESSAGE");
        assertThat(field.isMapField()).as(field.getFullName()).isFalse();
      }
    }
  }
}
