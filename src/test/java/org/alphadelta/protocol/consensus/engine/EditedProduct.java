package org.alphadelta.protocol.consensus.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.alphadelta.protocol.consensus.SourceEdit;

/**
 * An in-memory copy of the production code with source edits applied. It reloads all our classes,
 * including tests and tools, so that they use the edited classes.
 */
public final class EditedProduct extends ClassLoader {
  private static final String OURS = "org.alphadelta.";

  static {
    registerAsParallelCapable();
  }

  private final Map<String, byte[]> edited;

  private EditedProduct(Map<String, byte[]> edited) {
    super(EditedProduct.class.getClassLoader());
    this.edited = edited;
  }

  /**
   * Applies the edits and compiles the result.
   *
   * @throws IllegalStateException if an edit does not match its source, or the result does not
   *     compile
   */
  public static EditedProduct of(List<SourceEdit> edits) {
    Map<Class<?>, String> sources = new LinkedHashMap<>();
    for (SourceEdit edit : edits) {
      String before = sources.computeIfAbsent(edit.in(), SourceEdit::source);
      sources.put(edit.in(), edit.applied(before));
    }
    return new EditedProduct(sources.isEmpty() ? Map.of() : compiled(sources));
  }

  /** Writes the edited classes into a folder, for the class path of a process. */
  public Path writeTo(Path folder) throws IOException {
    for (var code : edited.entrySet()) {
      Path file = folder.resolve(code.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, code.getValue());
    }
    return folder;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(OURS)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      return known == null ? loadedAgain(name) : known;
    }
  }

  /** The simulator reads classes as resources, and must see the edits too. */
  @Override
  public URL getResource(String name) {
    byte[] code = edited.get(name.replace(".class", "").replace('/', '.'));
    if (code == null) {
      return super.getResource(name);
    }
    try {
      Path file = Files.write(Files.createTempFile("edited", ".class"), code);
      file.toFile().deleteOnExit();
      return file.toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Class<?> loadedAgain(String name) throws ClassNotFoundException {
    byte[] code = edited.containsKey(name) ? edited.get(name) : unedited(name);
    return defineClass(name, code, 0, code.length);
  }

  private byte[] unedited(String name) throws ClassNotFoundException {
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, byte[]> compiled(Map<Class<?>, String> sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new IllegalStateException("edited sources need a JDK, this is a runtime without javac");
    }
    List<JavaFileObject> units = new ArrayList<>();
    sources.forEach((in, text) -> units.add(new Source(in, text)));
    StringWriter errors = new StringWriter();
    try (Memory memory = new Memory(compiler.getStandardFileManager(null, null, null))) {
      List<String> options =
          List.of("-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"));
      if (!compiler.getTask(errors, memory, null, options, null, units).call()) {
        throw new IllegalStateException("an edited source does not compile: " + errors);
      }
      return memory.classes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(Class<?> of, String text) {
      super(URI.create("edited:///" + of.getName().replace('.', '/') + ".java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class Code extends SimpleJavaFileObject {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Code(String name) {
      super(URI.create("edited:///" + name.replace('.', '/') + ".class"), Kind.CLASS);
    }

    @Override
    public OutputStream openOutputStream() {
      return bytes;
    }
  }

  /** Collects the compiler's output in memory. */
  private static final class Memory extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, Code> written = new TreeMap<>();

    Memory(JavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
      return written.computeIfAbsent(name, Code::new);
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> classes = new TreeMap<>();
      written.forEach((name, code) -> classes.put(name, code.bytes.toByteArray()));
      return classes;
    }
  }
}
