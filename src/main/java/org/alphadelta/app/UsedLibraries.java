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
  private static final String CLUSTER = "akka-(cluster|remote|distributed-data|coordination)";

  static final ClassLoader ALONE = new UsedLibraries(CLUSTER + "|akka-persistence-jdbc|slick");
  static final ClassLoader WITH_DATABASE = new UsedLibraries(CLUSTER);

  private final Pattern hidden;

  private UsedLibraries(String jars) {
    super(UsedLibraries.class.getClassLoader());
    this.hidden = Pattern.compile("/(" + jars + ")[^/]*\\.jar!/reference\\.conf$");
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> found = Collections.list(super.getResources(name));
    found.removeIf(url -> hidden.matcher(url.toString()).find());
    return Collections.enumeration(found);
  }
}
