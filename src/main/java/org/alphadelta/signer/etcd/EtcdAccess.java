package org.alphadelta.signer.etcd;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.SettingsFile;

/**
 * A folder with all that a client of etcd needs. The file {@code endpoints} has the URL of one
 * member on each line. For mutual TLS, the folder also has three PEM files.
 */
public record EtcdAccess(Path folder, List<URI> endpoints) {
  public static final String ENDPOINTS = "endpoints";
  public static final String AUTHORITY = "ca.pem";
  public static final String CERTIFICATE = "client.pem";
  public static final String KEY = "client.key";

  private static final int MAX_MEMBERS = 7;
  public static final int MAX_ENDPOINTS_BYTES = 16 * 1024;

  public EtcdAccess {
    endpoints = List.copyOf(endpoints);
  }

  /** Fails with exit code 2 if the folder has no usable list of endpoints. */
  public static EtcdAccess read(Path folder) {
    Path file = folder.resolve(ENDPOINTS);
    List<URI> endpoints =
        SettingsFile.readIfPresent(file, MAX_ENDPOINTS_BYTES)
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        file
                            + " does not exist. Give a folder that 'adn cluster etcd' has written."))
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .distinct()
            .map(line -> parseEndpoint(file, line))
            .toList();
    if (endpoints.isEmpty() || endpoints.size() > MAX_MEMBERS) {
      throw OperatorError.usage(
          file + " must list 1 to " + MAX_MEMBERS + " members of etcd, with one URL on each line.");
    }
    return new EtcdAccess(folder, endpoints);
  }

  /** Returns this access with the voters' own addresses before those of the folder. */
  public EtcdAccess withVotersOf(MemberList list) {
    Stream<URI> advertised =
        list.voters().stream()
            .flatMap(voter -> voter.clientUrls().stream())
            .flatMap(url -> parseUrl(url).stream())
            .filter(url -> isSecure(url) == isSecure(endpoints.getFirst()));
    return new EtcdAccess(
        folder, Stream.concat(advertised, endpoints.stream()).distinct().toList());
  }

  private static URI parseEndpoint(Path file, String line) {
    return parseUrl(line)
        .orElseThrow(
            () ->
                OperatorError.usage(
                    file.toString(),
                    "'" + line + "'",
                    "https://HOST:PORT, or http:// with a loopback address"));
  }

  /** Whoever can answer in etcd's place can make two signers sign twice, hence TLS. */
  private static Optional<URI> parseUrl(String text) {
    try {
      return Optional.of(URI.create(text))
          .filter(url -> url.getHost() != null)
          .filter(
              url ->
                  isSecure(url) || ("http".equals(url.getScheme()) && isLoopback(url.getHost())));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isSecure(URI endpoint) {
    return "https".equals(endpoint.getScheme());
  }

  private static boolean isLoopback(String host) {
    return InetAddresses.isUriInetAddress(host)
        && InetAddresses.forUriString(host).isLoopbackAddress();
  }

  /** Returns empty if no endpoint uses TLS. Fails with exit code 2 if a PEM file is unusable. */
  Optional<PemTls> loadTls() {
    return endpoints.stream().anyMatch(EtcdAccess::isSecure)
        ? Optional.of(PemTls.mutualClient(pem(CERTIFICATE), pem(KEY), pem(AUTHORITY)))
        : Optional.empty();
  }

  private PemTls.Source pem(String name) {
    return new PemTls.Source("etcd", folder.resolve(name));
  }

  /** Copies the client's files, and nothing else, into a folder that only its owner can read. */
  public void copyTo(Path target) throws IOException {
    SyncedFiles.createPrivateDirectory(target);
    for (Path file :
        Stream.of(AUTHORITY, CERTIFICATE, KEY, ENDPOINTS).map(folder::resolve).toList()) {
      if (FileStatus.exists(file)) {
        AtomicFile.ownerOnly(target.resolve(file.getFileName()))
            .replace(Bytes.of(Files.readAllBytes(file)));
      }
    }
  }
}
