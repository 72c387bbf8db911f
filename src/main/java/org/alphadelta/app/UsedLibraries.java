package org.alphadelta.app;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A class loader that hides the {@code reference.conf} of libraries that a node does not use. Akka
 * starts every serializer named in those files, so the cluster libraries would slow down every
 * start.
 */
final class UsedLibraries extends ClassLoader {
  static final ClassLoader OF_NODE = new UsedLibraries();

  private static final Pattern HIDDEN =
      Pattern.compile(
          "/akka-(cluster|remote|distributed-data|coordination)[^/]*\\.jar!/reference\\.conf$");

  private UsedLibraries() {
    super(UsedLibraries.class.getClassLoader());
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> found = Collections.list(super.getResources(name));
    found.removeIf(url -> HIDDEN.matcher(url.toString()).find());
    return Collections.enumeration(found);
  }
}
