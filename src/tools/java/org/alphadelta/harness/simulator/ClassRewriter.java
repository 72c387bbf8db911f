package org.alphadelta.harness.simulator;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.BIPUSH;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.F_FULL;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.SWAP;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Rewrites a class for the simulator. Calls go to the methods marked with {@link Replaces}, and
 * {@code synchronized} goes to {@link Monitors}. Nothing else changes.
 */
final class ClassRewriter extends ClassVisitor {
  static final List<Class<?>> TABLES =
      List.of(
          BuildCalls.class,
          ClusterCalls.class,
          CryptoCalls.class,
          FileCalls.class,
          HttpCalls.class,
          JournalCalls.class,
          LibraryCalls.class,
          Monitors.class,
          OrderCalls.class,
          ProcessCalls.class,
          RandomCalls.class,
          SocketCalls.class,
          ThreadCalls.class,
          TimeCalls.class);

  /** Akka's Java futures are of this class, which would continue on the JDK's common pool. */
  private static final String SCALA_FUTURE = "scala/concurrent/java8/FuturesConvertersImpl$CF";

  private static final String OBJECT = "java/lang/Object";
  private static final Pattern SEVERAL_OBJECTS = Pattern.compile("\\((Ljava/lang/Object;){2,}\\)");

  /** The operand stack slots that inserted instructions need. */
  private static final int EXTRA_STACK = 3;

  private record Member(String name, String descriptor, boolean hasReceiver) {}

  private record Replacement(Class<?> owner, Handle target) {}

  private static final ListMultimap<Member, Replacement> REPLACEMENTS = collectReplacements();

  private String className = "";

  private ClassRewriter(ClassWriter out) {
    super(ASM9, out);
  }

  static byte[] rewrite(byte[] classFile) {
    ClassReader in = new ClassReader(classFile);
    ClassWriter out = new ClassWriter(in, 0);
    in.accept(new ClassRewriter(out), 0);
    return out.toByteArray();
  }

  private static ListMultimap<Member, Replacement> collectReplacements() {
    ListMultimap<Member, Replacement> all = ArrayListMultimap.create();
    for (Class<?> table : TABLES) {
      for (Method method : table.getDeclaredMethods()) {
        Replaces mark = method.getAnnotation(Replaces.class);
        if (mark != null) {
          Handle target =
              new Handle(
                  H_INVOKESTATIC,
                  Type.getInternalName(table),
                  method.getName(),
                  Type.getMethodDescriptor(method),
                  false);
          all.put(toReplacedMember(method, mark), new Replacement(mark.value(), target));
        }
      }
    }
    return all;
  }

  private static Member toReplacedMember(Method method, Replaces mark) {
    String name = mark.name().isEmpty() ? method.getName() : mark.name();
    Type[] parameters = Type.getArgumentTypes(method);
    boolean hasReceiver =
        parameters.length > 0 && method.getParameters()[0].getName().equals("self");
    Type result = name.equals(Replaces.CONSTRUCTOR) ? Type.VOID_TYPE : Type.getReturnType(method);
    return new Member(
        name,
        Type.getMethodDescriptor(
            result, Arrays.copyOfRange(parameters, hasReceiver ? 1 : 0, parameters.length)),
        hasReceiver);
  }

  /**
   * Returns the method that replaces a member. The owner and the descriptor are as in a class file.
   */
  static Optional<Handle> findReplacement(
      String owner, String name, String descriptor, boolean hasReceiver) {
    for (Replacement one : REPLACEMENTS.get(new Member(name, descriptor, hasReceiver))) {
      if (Type.getInternalName(one.owner()).equals(owner)
          || (hasReceiver && isSubtype(owner, one.owner()))) {
        return Optional.of(one.target());
      }
    }
    return Optional.empty();
  }

  private static boolean isSubtype(String owner, Class<?> type) {
    if (Modifier.isFinal(type.getModifiers())) {
      return false;
    }
    try {
      return type.isAssignableFrom(
          Class.forName(owner.replace('/', '.'), false, ClassRewriter.class.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError onlyInAnExtraJar) {
      return type == Object.class;
    }
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    className = name;
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    MethodVisitor calls =
        new Calls(
            super.visitMethod(access & ~ACC_SYNCHRONIZED, name, descriptor, signature, exceptions));
    return (access & ACC_SYNCHRONIZED) == 0
        ? calls
        : new Synchronized(calls, (access & ACC_STATIC) != 0);
  }

  @Override
  public void visitEnd() {
    if (className.equals(SCALA_FUTURE)) {
      String descriptor = Type.getMethodDescriptor(Type.getType(Executor.class));
      MethodVisitor added =
          super.visitMethod(ACC_PUBLIC, "defaultExecutor", descriptor, null, null);
      added.visitCode();
      added.visitMethodInsn(
          INVOKESTATIC, Type.getInternalName(ThreadCalls.class), "commonPool", descriptor, false);
      added.visitInsn(ARETURN);
      added.visitMaxs(1, 1);
      added.visitEnd();
    }
    super.visitEnd();
  }

  private static final class Calls extends MethodVisitor {
    /**
     * Objects that await their constructor. Without one, a constructor call is {@code super(...)}.
     */
    private int allocated;

    Calls(MethodVisitor out) {
      super(ASM9, out);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      allocated += opcode == NEW ? 1 : 0;
      super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      boolean constructs = name.equals(Replaces.CONSTRUCTOR) && allocated > 0;
      allocated -= constructs ? 1 : 0;
      String packed =
          opcode == INVOKESTATIC && name.equals("of")
              ? SEVERAL_OBJECTS.matcher(descriptor).replaceFirst("([Ljava/lang/Object;)")
              : descriptor;
      Optional<Handle> target =
          opcode == INVOKESPECIAL && !constructs
              ? Optional.empty()
              : findReplacement(owner, name, packed, opcode != INVOKESTATIC && !constructs);
      if (target.isEmpty()) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (owner.equals("java/lang/Enum") && name.equals(Replaces.CONSTRUCTOR)) {
          super.visitVarInsn(ALOAD, 0);
          super.visitMethodInsn(
              INVOKESTATIC,
              Type.getInternalName(OrderCalls.class),
              "hashByName",
              "(Ljava/lang/Enum;)V",
              false);
        }
        return;
      }
      if (!packed.equals(descriptor)) {
        packArguments(Type.getArgumentCount(descriptor));
      }
      emitCall(target.get());
      if (constructs) {
        // Drop the two references to the unused object, which lie below the result.
        List.of(DUP_X2, POP, POP2).forEach(super::visitInsn);
      }
    }

    private void packArguments(int count) {
      super.visitIntInsn(BIPUSH, count);
      super.visitTypeInsn(ANEWARRAY, OBJECT);
      for (int index = count - 1; index >= 0; index--) {
        List.of(DUP_X1, SWAP).forEach(super::visitInsn);
        super.visitIntInsn(BIPUSH, index);
        List.of(SWAP, AASTORE).forEach(super::visitInsn);
      }
    }

    private void emitCall(Handle target) {
      super.visitMethodInsn(
          INVOKESTATIC, target.getOwner(), target.getName(), target.getDesc(), false);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      Optional<Handle> target =
          opcode == GETSTATIC
              ? findReplacement(owner, name, "()" + descriptor, false)
              : Optional.empty();
      target.ifPresentOrElse(
          this::emitCall, () -> super.visitFieldInsn(opcode, owner, name, descriptor));
    }

    /** Treats a method reference, whose target is the second argument of its bootstrap method. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Type[] captured = Type.getArgumentTypes(descriptor);
      if (bootstrap.getOwner().endsWith("/LambdaMetafactory")
          && arguments[1] instanceof Handle method) {
        boolean hasReceiver =
            method.getTag() != H_INVOKESTATIC && method.getTag() != H_NEWINVOKESPECIAL;
        findReplacement(method.getOwner(), method.getName(), method.getDesc(), hasReceiver)
            .ifPresent(
                target -> {
                  arguments[1] = target;
                  // A captured receiver must have exactly the type of the static method's
                  // parameter.
                  System.arraycopy(
                      Type.getArgumentTypes(target.getDesc()), 0, captured, 0, captured.length);
                });
      }
      super.visitInvokeDynamicInsn(
          name,
          Type.getMethodDescriptor(Type.getReturnType(descriptor), captured),
          bootstrap,
          arguments);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == MONITORENTER || opcode == MONITOREXIT) {
        super.visitMethodInsn(
            INVOKESTATIC,
            Type.getInternalName(Monitors.class),
            opcode == MONITORENTER ? "enter" : "exit",
            "(Ljava/lang/Object;)V",
            false);
      } else {
        super.visitInsn(opcode);
      }
    }

    /**
     * Leaves out the handler with which a {@code synchronized} block guards its own exit. The quick
     * compiler refuses it around a call.
     */
    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
      if (!start.equals(handler)) {
        super.visitTryCatchBlock(start, end, handler, type);
      }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      super.visitMaxs(stack + EXTRA_STACK, locals);
    }
  }

  /** Turns a synchronized method into a synchronized block. */
  private final class Synchronized extends MethodVisitor {
    private final Label start = new Label();
    private final boolean isStatic;

    Synchronized(MethodVisitor out, boolean isStatic) {
      super(ASM9, out);
      this.isStatic = isStatic;
    }

    private void emitMonitorInstruction(int opcode) {
      if (isStatic) {
        super.visitLdcInsn(Type.getObjectType(className));
      } else {
        super.visitVarInsn(ALOAD, 0);
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      emitMonitorInstruction(MONITORENTER);
      super.visitLabel(start);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= IRETURN && opcode <= RETURN) {
        emitMonitorInstruction(MONITOREXIT);
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      Label handler = new Label();
      super.visitTryCatchBlock(start, handler, handler, null);
      super.visitLabel(handler);
      super.visitFrame(
          F_FULL,
          isStatic ? 0 : 1,
          new Object[] {className},
          1,
          new Object[] {"java/lang/Throwable"});
      emitMonitorInstruction(MONITOREXIT);
      super.visitInsn(ATHROW);
      super.visitMaxs(stack, locals);
    }
  }
}
