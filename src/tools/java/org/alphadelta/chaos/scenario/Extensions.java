package org.alphadelta.chaos.scenario;

import com.google.common.collect.Iterables;
import com.google.common.reflect.TypeToken;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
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
 * public and implements the interface, or if a file in {@code META-INF/services} names it. A path
 * that ends with {@code #} and the name of a class gives only that class.
 */
public final class Extensions {
  private static final String CLASS = ".class";

  private final ClassLoader loader;
  private final List<String> classNames;

  /** The classes that paths name. One that cannot be created is an error, and is not left out. */
  private final List<String> chosen;

  /** Loads every class, but has only the services files of the jars that are given whole. */
  private final ClassLoader services;

  private Extensions(
      ClassLoader loader, List<URL> whole, List<String> classNames, List<String> chosen) {
    this.services =
        new URLClassLoader(whole.toArray(URL[]::new), loader) {
          @Override
          public Enumeration<URL> getResources(String name) throws IOException {
            return findResources(name);
          }
        };
    this.chosen = chosen;
    this.loader = loader;
    this.classNames = classNames;
  }

  /** Returns the path that gives only this class. */
  public static Path pathOf(Class<?> type) {
    try {
      Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Path.of(jar + "#" + type.getName());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate " + type, e);
    }
  }

  /** Returns the jar or directory of a path, without the class that it may name. */
  public static Path jarOf(Path path) {
    return Files.exists(path) ? path : Path.of(path.toString().replaceFirst("#[^#/]+$", ""));
  }

  /**
   * Opens the jars. They stay open until the process ends.
   *
   * @throws OperatorError if one is missing or is not a jar
   */
  public static Extensions of(List<Path> jars) {
    List<URL> urls = new ArrayList<>();
    List<URL> whole = new ArrayList<>();
    List<String> names = new ArrayList<>();
    List<String> chosen = new ArrayList<>();
    for (Path path : jars) {
      Path jar = jarOf(path);
      if (!Files.exists(jar)) {
        throw OperatorError.usage("The file " + jar + " does not exist. Check the path.");
      }
      try {
        urls.add(jar.toUri().toURL());
        if (!jar.equals(path)) {
          String name = path.toString().substring(path.toString().lastIndexOf('#') + 1);
          if (jar.toString().endsWith(".java") && Files.isRegularFile(jar)) {
            throw OperatorError.usage(
                "A source file gives all of its classes. Remove #%s from %s."
                    .formatted(name, path));
          }
          chosen.add(name);
          continue;
        }
        whole.add(urls.getLast());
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
        whole,
        names,
        chosen);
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
    return findClasses(type).stream().<Supplier<T>>map(found -> () -> create(found)).toList();
  }

  private <T> Set<Class<? extends T>> findClasses(Class<T> type) {
    Set<Class<? extends T>> found = new LinkedHashSet<>();
    List<String> problems = new ArrayList<>();
    for (String name : Iterables.concat(chosen, classNames)) {
      try {
        Class<?> candidate = Class.forName(name, false, loader);
        if (type.isAssignableFrom(candidate)
            && (chosen.contains(name) || isConcreteNamedClass(candidate))) {
          found.add(candidate.asSubclass(type));
        }
      } catch (UnsupportedClassVersionError e) {
        throw OperatorError.usage(
            "The class " + name + " is for a newer Java. Compile it with --release 25.");
      } catch (ClassNotFoundException | LinkageError e) {
        problems.add(
            "Cannot load the class %s (%s). Compile it for this version of adn. Its directory must match its package, and its libraries need --with too."
                .formatted(name, e));
        if (chosen.contains(name)) {
          throw OperatorError.usage(problems.getLast());
        }
      }
    }
    try {
      ServiceLoader.load(type, services).stream().forEach(provider -> found.add(provider.type()));
    } catch (ServiceConfigurationError e) {
      throw OperatorError.usage(
          e.getMessage() + ". Correct META-INF/services/" + type.getName() + ", or delete it.");
    }
    // A library in a jar often has classes for optional dependencies, which nobody will load.
    if (!problems.isEmpty() && problems.size() == classNames.size()) {
      throw OperatorError.usage(problems.getFirst());
    }
    return found;
  }

  /** Throws an {@link OperatorError} if a path names a class with none of these interfaces. */
  public void requireChosenAmong(List<Class<?>> types) {
    for (String name : chosen) {
      if (types.stream()
          .noneMatch(
              type -> findClasses(type).stream().anyMatch(found -> found.getName().equals(name)))) {
        throw OperatorError.usage(
            "The class %s implements none of %s. Correct the name after #. A nested class is called Outer$Inner, in single quotes for a shell."
                .formatted(
                    name, String.join(", ", types.stream().map(Class::getSimpleName).toList())));
      }
    }
  }

  /**
   * Returns whether another process can create a {@code role} from the {@link #pathOf} a class. The
   * class must be public, have a public constructor without parameters, and inherit its role only
   * from its own jar or from adn's.
   */
  public static boolean canCreate(Class<?> type, Class<?> role) {
    List<Path> known = List.of(jarOf(pathOf(type)), jarOf(pathOf(role)));
    return Modifier.isPublic(type.getModifiers())
        && Arrays.stream(type.getConstructors()).anyMatch(one -> one.getParameterCount() == 0)
        && TypeToken.of(type).getTypes().rawTypes().stream()
            .filter(role::isAssignableFrom)
            .allMatch(base -> known.contains(jarOf(pathOf(base))));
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
      throw OperatorError.usage(
          "Cannot create "
              + type.getName()
              + ". Make the class public, and give it a public constructor without parameters.");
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
