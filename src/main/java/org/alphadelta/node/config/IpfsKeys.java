package org.alphadelta.node.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.ipfs.IpfsUrl;

/** The configuration keys for fetching parameter files from IPFS. */
public final class IpfsKeys {
  static final SettingList KEYS = new SettingList();

  public static final Duration STANDARD_TIMEOUT = Duration.ofSeconds(20);

  public static final Setting<List<IpfsUrl>> GATEWAYS =
      KEYS.add(
          "adn.ipfs.gateways",
          "[]",
          ValueFormat.urls(),
          "IPFS gateways from which the node fetches a proposal's parameter files if its peers "
              + "do not supply them. They are asked in order, and need not be trusted. A user and "
              + "password in a URL are sent as basic authentication.");
  public static final Setting<Duration> TIMEOUT =
      KEYS.add(
          "adn.ipfs.timeout",
          STANDARD_TIMEOUT.toSeconds() + "s",
          ValueFormat.duration(Duration.ofMillis(100)),
          "How long a gateway may take to send one parameter file, of up to 2 MiB. The next "
              + "gateway is then asked.");

  private IpfsKeys() {}

  /** Returns the configured gateways, given the variables of the process. */
  public static Gateways gateways(Settings settings, Map<String, String> environment) {
    return new Gateways(settings.get(GATEWAYS), settings.get(TIMEOUT), environment);
  }
}
