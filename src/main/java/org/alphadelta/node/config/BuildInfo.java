package org.alphadelta.node.config;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.NetworkId;

/**
 * Describes the running build: its kind, its version and its optional modules. The kind decides
 * which networks it may run.
 */
public record BuildInfo(Kind kind, String version, List<Module> modules) {
  private static final String RESOURCE = "/adn-build.properties";

  /**
   * The three variants of the jar that are compiled from this source tree. The variant decides
   * which networks a node can run.
   */
  public enum Kind implements Labeled {
    MAINNET,
    NETWORK_UPGRADES,
    DEV;

    public boolean canRun(NetworkId network) {
      return switch (this) {
        case MAINNET -> network == NetworkId.MAINNET;
        case NETWORK_UPGRADES -> network == NetworkId.TESTNET || network == NetworkId.DEVNET;
        case DEV -> network == NetworkId.DEVNET;
      };
    }

    /** Returns the networks that this build runs, such as "testnet, devnet", for error messages. */
    public String describeNetworks() {
      return List.of(NetworkId.values()).stream()
          .filter(this::canRun)
          .map(NetworkId::label)
          .collect(Collectors.joining(", "));
    }

    public static Optional<Kind> ofLabel(String label) {
      return Labeled.of(Kind.class, label);
    }

    @Override
    public String toString() {
      return label();
    }
  }

  /** An optional module, and whether this build contains it. */
  public record Module(String name, boolean present) {}

  public BuildInfo {
    modules = List.copyOf(modules);
  }

  /**
   * Reads the build's kind and version from the jar.
   *
   * @throws IllegalStateException if the jar's build properties are missing or invalid
   */
  public static BuildInfo ofJar(List<Module> modules) {
    Properties properties = new Properties();
    try (InputStream in = BuildInfo.class.getResourceAsStream(RESOURCE)) {
      if (in == null) {
        throw new IllegalStateException("the jar has no " + RESOURCE);
      }
      properties.load(in);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + RESOURCE, e);
    }
    String label = properties.getProperty("build", "");
    Kind kind =
        Kind.ofLabel(label)
            .orElseThrow(
                () -> new IllegalStateException(RESOURCE + ": unknown build '" + label + "'"));
    return new BuildInfo(kind, properties.getProperty("version", "unknown"), modules);
  }
}
