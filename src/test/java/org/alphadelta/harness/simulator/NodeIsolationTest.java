package org.alphadelta.harness.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.Remembered;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The architecture rules that let the simulator run a node: nothing reaches the real machine, and
 * nothing outlives the node.
 */
@Tag("slow")
class NodeIsolationTest {
  private static final Path PRODUCT = Path.of(System.getProperty("adn.classes"));

  /** Jetty, IPFS and the client of etcd run only on real processes. */
  private static final Pattern REAL_ONLY =
      Pattern.compile(
          "/(ipfs|proto)/|/etcd/(EtcdRegister|Inspector)|/api/http/(ClientTimeShare|ClientConnection|SlotConnector)");

  /**
   * The JDK's sources of time, randomness, threads, sockets, file changes and hash order, as in a
   * class file.
   */
  private static final Pattern MACHINE =
      Pattern.compile(
          String.join(
              "|",
              "java/lang/System\\.(nanoTime|currentTimeMillis|exit|getenv|setProperty)",
              "java/time/\\w+\\.(now|system(UTC|DefaultZone)?)\\(\\)",
              "java/util/(Date|Timer)\\.<init>\\(\\)",
              "java/util/concurrent/(?!TimeUnit).*(TimeUnit;|\\.(park|await)(Nanos|Until))",
              "TimeUnit\\.(sleep|timed)",
              "\\.wait\\(",
              "Random\\.(<init>\\(\\)|getInstance)",
              "ThreadLocalRandom\\.(?!current)",
              "randomUUID",
              "Math\\.random",
              "shuffle\\(Ljava/util/List;\\)",
              "java/lang/Thread(\\$Builder.*)?\\.(<init>|sleep|start|unstarted|factory|join\\([^)])",
              "Executors\\.new(?!FixedThreadPool.*ThreadFactory)",
              "(Executor|ForkJoinPool)\\.<init>",
              "java/net/\\w*Socket\\.<init>",
              "java/nio/channels/\\w+\\.open",
              "java/nio/file/Files\\.(write|move|delete|create(?!Symbolic)|new(Output|BufferedW|Byte))",
              "FileChannel\\.(write|truncate|force|transfer|map)",
              "HttpClient\\.(send|newHttpClient)",
              "ProcessBuilder\\.start",
              "Runtime\\.(exec|halt|\\w+Hook|\\w+Memory)",
              "java/util/Hash(Map|Set)\\.(<init>|new)"));

  private static final Predicate<String> REACHES_MACHINE =
      Remembered.perText(MACHINE.asPredicate());

  /** Tables whose content depends on no node, and native code, which a JVM loads once. */
  private static final List<String> SHARED_TABLES =
      List.of("EventJson", "FrameKind", "NativeEd25519", "NativeLibrary", "TokenModule");

  private static List<Path> classFiles() throws IOException {
    try (Stream<Path> files = Files.walk(PRODUCT)) {
      return files
          .map(PRODUCT::relativize)
          .filter(
              file ->
                  file.toString().endsWith(".class") && !REAL_ONLY.matcher(file.toString()).find())
          .toList();
    }
  }

  @Test
  void aNodeReachesTheMachineOnlyThroughCallsThatTheSimulatorReplaces() throws IOException {
    List<String> before = new ArrayList<>();
    List<String> after = new ArrayList<>();
    for (Path file : classFiles()) {
      byte[] original = Files.readAllBytes(PRODUCT.resolve(file));
      before.addAll(machineCalls(original));
      after.addAll(machineCalls(ClassRewriter.rewrite(original)));
    }
    assertThat(before).isNotEmpty();
    assertThat(after).as("calls that need a method with @Replaces").isEmpty();
  }

  private static List<String> machineCalls(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    List<String> calls = new ArrayList<>();
    MethodVisitor collector =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String call = owner + "." + name + descriptor;
            if (owner.startsWith("java/") && REACHES_MACHINE.test(call)) {
              calls.add(reader.getClassName() + " calls " + call);
            }
          }

          @Override
          public void visitInvokeDynamicInsn(
              String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (arguments.length > 1 && arguments[1] instanceof Handle method) {
              visitMethodInsn(0, method.getOwner(), method.getName(), method.getDesc(), false);
            }
          }
        };
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return collector;
          }
        },
        ClassReader.SKIP_DEBUG);
    return calls;
  }

  @Test
  void staticStateIsProcessLocal() throws Exception {
    Pattern mutable =
        Pattern.compile(
            "java\\.util\\.(concurrent\\..*|(Array|Linked|Hash|Tree|Enum|Identity|Weak|Priority)\\w+)|com\\.google\\.common\\.cache\\..*");
    List<Field> shared = new ArrayList<>();
    for (Path file : classFiles()) {
      Class<?> type =
          Class.forName(
              file.toString().replace(".class", "").replace('/', '.'),
              false,
              getClass().getClassLoader());
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())
            && field.getType().getName().matches("(java\\.util|com\\.google)\\..*")
            && field.trySetAccessible()
            && mutable.matcher(field.get(null).getClass().getName()).matches()
            && !SHARED_TABLES.contains(type.getSimpleName())) {
          shared.add(field);
        }
      }
    }
    assertThat(shared).as("static fields that need a ProcessLocal").isEmpty();
  }
}
