package org.alphadelta.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Secrets;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.core.text.UserText;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Removes the credentials from a configuration file, for a backup. Only the URLs of IPFS gateways
 * can have any, because all other settings name the file of their secret.
 */
public final class ConfigSecrets {
  private static final String KEY = IpfsKeys.GATEWAYS.key();

  /** Begins the comment that names a gateway whose credentials were removed. */
  private static final String REMINDER =
      "# A backup left out this gateway's credentials. Add them again, and delete this line: ";

  private ConfigSecrets() {}

  /**
   * Returns a file in which such gateways have only their scheme, host and port. URLs in comments
   * and in overridden values are masked. A file without credentials stays as it is.
   */
  public static byte[] removeFrom(byte[] file) {
    String text = UserText.decode(Bytes.of(file));
    String cleaned = Secrets.maskUrls(withBareGateways(text));
    return cleaned.equals(text) ? file : cleaned.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the gateways that still lack their credentials, by the home's configuration file. */
  public static Map<Path, List<String>> findRemoved(HomeLayout home) throws IOException {
    List<Path> files = new ArrayList<>(List.of(home.config()));
    files.addAll(ConfigLoader.listIncludes(home));
    Map<Path, List<String>> removed = new LinkedHashMap<>();
    for (Path file : files.stream().filter(Files::isReadable).toList()) {
      String text = UserText.read(file, Hocon.MAX_BYTES);
      List<String> lacking =
          readGateways(text).stream()
              .filter(url -> text.lines().anyMatch((REMINDER + url)::equals))
              .distinct()
              .toList();
      if (!lacking.isEmpty()) {
        removed.put(file, lacking);
      }
    }
    return removed;
  }

  /** Works on the parsed value, because escapes and concatenation can hide a URL in the text. */
  private static String withBareGateways(String text) {
    List<String> gateways = readGateways(text);
    if (gateways.stream().noneMatch(ConfigSecrets::mayHoldCredentials)
        && readGateways(Secrets.maskUrls(text)).equals(gateways)) {
      return text;
    }
    List<String> quoted = new ArrayList<>();
    Set<String> reminders = new LinkedHashSet<>();
    for (String url : gateways) {
      Optional<String> bare = IpfsUrl.parse(url).map(IpfsUrl::toString);
      if (!mayHoldCredentials(url)) {
        quoted.add(ConfigUtil.quoteString(url));
      } else if (bare.isPresent()) {
        quoted.add(ConfigUtil.quoteString(bare.get()));
        reminders.add(REMINDER + bare.get());
      }
    }
    text.lines().forEach(reminders::remove);
    StringBuilder edited =
        new StringBuilder(
            ConfigFile.edit(
                text, file -> file.withValueText(KEY, "[" + String.join(", ", quoted) + "]")));
    reminders.forEach(line -> edited.append('\n').append(line).append('\n'));
    return edited.toString();
  }

  private static boolean mayHoldCredentials(String url) {
    return IpfsUrl.parse(url).isEmpty() || !Secrets.maskUrls(url).equals(url);
  }

  /** An archive's file may be malformed. It is then only masked, and does not stop a backup. */
  private static List<String> readGateways(String text) {
    try {
      Config own = ConfigFile.parseWithoutIncludes(text);
      return own.hasPath(KEY) ? ValueFormat.splitElements(own.getAnyRef(KEY)) : List.of();
    } catch (com.typesafe.config.ConfigException malformed) {
      return List.of();
    }
  }
}
