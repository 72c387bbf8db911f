package org.alphadelta.node.runtime;

import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.setup.Setup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/** Starts actor systems with a node's settings, without the work that is the same for each. */
public final class TestSystems {
  /** Akka would read the manifest of every jar for each system, only to compare its versions. */
  private static final ClassLoader WITHOUT_MANIFESTS =
      new ClassLoader(TestSystems.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
          return name.equals(JarFile.MANIFEST_NAME)
              ? Collections.emptyEnumeration()
              : super.getResources(name);
        }
      };

  private static final Config OF_A_NODE =
      ConfigFactory.parseResources("adn-akka.conf")
          .withFallback(ConfigFactory.defaultReferenceUnresolved(WITHOUT_MANIFESTS))
          .resolve();

  private TestSystems() {}

  /** Starts a system in which these settings replace those of a node. */
  public static ActorTestKit start(String name, Config settings, Setup... more) {
    BootstrapSetup bootstrap =
        BootstrapSetup.create(settings.withFallback(OF_A_NODE)).withClassloader(WITHOUT_MANIFESTS);
    return ActorTestKit.create(
        Adapter.toTyped(
            ActorSystem.create(name, ActorSystemSetup.create(more).withSetup(bootstrap))));
  }

  /**
   * Like {@link #start}, but the kit is the user guardian, so its actors stop before the system's.
   */
  public static ActorTestKit startTyped(String name, Config settings) {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    thread.setContextClassLoader(WITHOUT_MANIFESTS);
    try {
      return ActorTestKit.create(name, settings.withFallback(OF_A_NODE));
    } finally {
      thread.setContextClassLoader(usual);
    }
  }
}
