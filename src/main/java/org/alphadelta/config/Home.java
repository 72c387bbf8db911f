package org.alphadelta.config;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The paths of the configuration and key files in a node's home directory. {@code HomeLayout} has
 * the paths of the node's data.
 */
public record Home(Path root) {
  public Home {
    root = root.toAbsolutePath().normalize();
  }

  /** Returns whether {@code adn init} has initialized this directory. */
  public boolean exists() {
    return Files.exists(configFile());
  }

  public Path configDirectory() {
    return root.resolve("config");
  }

  public Path configFile() {
    return configDirectory().resolve("adn.conf");
  }

  public Path pinFile() {
    return configDirectory().resolve("pins.json");
  }

  public Path keys() {
    return root.resolve("keys");
  }

  public Path nodeKey() {
    return keys().resolve("node.key");
  }

  public Path validatorKey() {
    return keys().resolve("validator.key");
  }

  public Path passphrase() {
    return keys().resolve("passphrase");
  }

  /** Returns the file with the running node's admin port, token and process id (mode 0600). */
  public Path adminFile() {
    return root.resolve("run").resolve("admin.json");
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
