package org.alphadelta.node.config;

import java.util.Optional;
import org.alphadelta.core.PublicKey;

/** The configuration keys of a validator whose key is at a signer. */
public final class RemoteSignerKeys {
  static final SettingList KEYS = new SettingList();

  public static final Setting<Boolean> BUILT_IN =
      KEYS.add(
          "adn.signer.built-in",
          "false",
          ValueFormat.bool(),
          "Whether the built-in signer has the validator's keys and state in the home's folder signer/, and not in keys/ and signing/. 'adn cluster init --etcd' sets it.");
  public static final Setting<Optional<PublicKey>> LINK_KEY =
      KEYS.add(
          "adn.signer.link-key",
          "\"\"",
          ValueFormat.optionalKey(),
          "Link key of this validator's remote signer ('adn signer serve'). If it is set, the "
              + "home holds only the validator's public keys, in keys/validator.pub.");
  public static final Setting<String> HOST =
      KEYS.add(
          "adn.signer.host",
          "127.0.0.1",
          ValueFormat.host(),
          "Address on which the node listens for its remote signer.");
  public static final Setting<Integer> PORT =
      KEYS.add(
          "adn.signer.port",
          "4135",
          ValueFormat.integer(1, 65_535),
          "TCP port that the remote signer dials. A node without a remote signer does not open "
              + "it.");

  private RemoteSignerKeys() {}
}
