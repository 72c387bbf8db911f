package org.alphadelta.app;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Hides the settings of libraries that a node does not use. Akka reads those of every jar and
 * starts each serializer that they name, which would make every node pay for the cluster.
 */
final class UsedLibraries extends ClassLoader {
  private static final String CLUSTER =
      "akka-(cluster|remote|distributed-data|coordination|discovery|management|http|parsing)";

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
