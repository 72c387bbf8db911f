package org.alphadelta.chaos.scenario;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;

/**
 * Users' jars or class directories, which add behaviours and properties. A class is found if it is
 * public and implements the interface, or if a file in {@code META-INF/services} names it.
 */
public final class Extensions {
  private static final String CLASS = ".class";

  private final ClassLoader loader;
  private final List<String> classNames;

  private final boolean skipsUnfit;

  private Extensions(ClassLoader loader, List<String> classNames, boolean skipsUnfit) {
    this.skipsUnfit = skipsUnfit;
    this.loader = loader;
    this.classNames = classNames;
  }

  /**
   * Opens the jars. They stay open until the process ends.
   *
   * @throws OperatorError if one is missing or is not a jar
   */
  public static Extensions of(List<Path> jars) {
    List<URL> urls = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (Path jar : jars) {
      if (!Files.exists(jar)) {
        throw OperatorError.usage("The file " + jar + " does not exist. Check the path.");
      }
      try {
        urls.add(jar.toUri().toURL());
        listFiles(jar).stream()
            .filter(file -> file.endsWith(CLASS) && !file.contains("-"))
            .map(file -> file.substring(0, file.length() - CLASS.length()).replace('/', '.'))
            .sorted()
            .forEach(names::add);
      } catch (IOException e) {
        throw OperatorError.usage(
            "Cannot read %s as a jar (%s). Give --with a .java file, a jar or a directory of classes."
                .formatted(jar, e.getMessage()));
      }
    }
    return new Extensions(
        new URLClassLoader(urls.toArray(URL[]::new), Extensions.class.getClassLoader()),
        names,
        false);
  }

  /**
   * Returns a view that overlooks the classes that it cannot create. The folder of a test's class
   * also holds those of all other tests.
   */
  public Extensions skippingUnfit() {
    return new Extensions(loader, classNames, true);
  }

  /** Returns a factory for one class, which throws like those of {@link #find}. */
  public <T> Supplier<T> require(Class<T> type, String className) {
    try {
      Class<? extends T> found = Class.forName(className, false, loader).asSubclass(type);
      return () -> create(found);
    } catch (ClassNotFoundException e) {
      throw cannotCreate(className);
    }
  }

  private static List<String> listFiles(Path jar) throws IOException {
    if (Files.isDirectory(jar)) {
      try (Stream<Path> files = Files.walk(jar)) {
        return files.map(file -> jar.relativize(file).toString()).toList();
      }
    }
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.stream().map(JarEntry::getName).toList();
    }
  }

  /**
   * Returns a factory for each implementation of an interface. A factory throws an {@link
   * OperatorError} if it cannot create its class.
   *
   * @throws OperatorError if an implementation cannot be loaded
   */
  public <T> List<Supplier<T>> find(Class<T> type) {
    Set<Class<? extends T>> found = new LinkedHashSet<>();
    List<String> problems = new ArrayList<>();
    for (String name : classNames) {
      try {
        Class<?> candidate = Class.forName(name, false, loader);
        if (type.isAssignableFrom(candidate) && isConcreteNamedClass(candidate)) {
          found.add(candidate.asSubclass(type));
        }
      } catch (UnsupportedClassVersionError e) {
        throw OperatorError.usage(
            "The class " + name + " is for a newer Java. Compile it with --release 25.");
      } catch (ClassNotFoundException | LinkageError e) {
        problems.add(
            "Cannot load the class %s (%s). Compile it for this version of adn. Its directory must match its package, and its libraries need --with too."
                .formatted(name, e));
      }
    }
    try {
      ServiceLoader.load(type, loader).stream().forEach(provider -> found.add(provider.type()));
    } catch (ServiceConfigurationError e) {
      throw OperatorError.usage(
          e.getMessage() + ". Correct META-INF/services/" + type.getName() + ", or delete it.");
    }
    // A library in a jar often has classes for optional dependencies, which nobody will load.
    if (!problems.isEmpty() && problems.size() == classNames.size()) {
      throw OperatorError.usage(problems.getFirst());
    }
    return found.stream()
        .filter(candidate -> !skipsUnfit || canCreate(candidate))
        .<Supplier<T>>map(candidate -> () -> create(candidate))
        .toList();
  }

  private static boolean canCreate(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && Arrays.stream(type.getConstructors()).anyMatch(one -> one.getParameterCount() == 0);
  }

  private static OperatorError cannotCreate(String className) {
    return OperatorError.usage(
        "Cannot create "
            + className
            + ". Make the class public, and give it a public constructor without parameters.");
  }

  private boolean isConcreteNamedClass(Class<?> candidate) {
    return !Modifier.isAbstract(candidate.getModifiers())
        && !candidate.isAnonymousClass()
        && !candidate.isLocalClass()
        && (Modifier.isPublic(candidate.getModifiers()) || !candidate.isMemberClass());
  }

  private static <T> T create(Class<? extends T> type) {
    try {
      return type.getConstructor().newInstance();
    } catch (InvocationTargetException | ExceptionInInitializerError e) {
      throw failure(
          "class", type, "while it was created", Objects.requireNonNullElse(e.getCause(), e));
    } catch (LinkageError e) {
      throw failure("class", type, "while it was created", e);
    } catch (ReflectiveOperationException e) {
      throw cannotCreate(type.getName());
    }
  }

  /**
   * Returns the one-line error for an extension that has thrown, with the line of its source.
   *
   * @param noun what the class is, such as "behaviour"
   * @param when the moment of the failure, such as "in tick() on v4"
   */
  public static OperatorError failure(String noun, Class<?> type, String when, Throwable cause) {
    String line =
        Arrays.stream(cause.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith(type.getName()))
            .findFirst()
            .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
            .orElse("");
    OperatorError error =
        OperatorError.usage(
            "The %s %s failed %s%s: %s. Correct the class, and run again."
                .formatted(noun, type.getName(), when, line, cause.toString().replace('\n', ' ')));
    error.initCause(cause);
    return error;
  }
}
