package org.alphadelta.operator.cluster;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.stream.Collectors.joining;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.CertificateAuthority;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.storage.disk.AtomicFile;

/**
 * Writes the settings and certificates of an etcd for one validator's signers. The folder itself is
 * an {@link EtcdAccess}, and has a folder for each member.
 *
 * <p>The certificates never expire, because nothing would renew them. To replace them, write a new
 * folder.
 */
public record EtcdSetup(Path folder, SecureRandom random) {
  private static final String AUTHORITY_KEY = "ca.key";
  private static final int DEFAULT_PORT = 2379;

  private static final String SETTINGS =
      """
      # One member of the etcd in which a validator's signers share their state.
      # Run 'etcd --config-file etcd.yml' in this folder. Never restore its data from a copy.
      name: "%s"
      data-dir: data
      listen-client-urls: https://%s
      advertise-client-urls: https://%s
      listen-peer-urls: https://%s
      initial-advertise-peer-urls: https://%s
      initial-cluster: %s
      initial-cluster-state: %s

      # Only the owners of this authority's certificates may connect.
      client-transport-security: &tls
        cert-file: member.pem
        key-file: member.key
        trusted-ca-file: ca.pem
        client-cert-auth: true
      peer-transport-security: *tls

      # adn uses the JSON form of the API.
      enable-grpc-gateway: true
      max-request-bytes: 4194304

      # A lost leader stops the signing for one or two election timeouts. Both values are in
      # milliseconds, and suit members that are less than 25 ms apart.
      heartbeat-interval: 50
      election-timeout: 500
      pre-vote: true

      # Each vote is a write, and etcd keeps old values until it compacts them.
      auto-compaction-mode: periodic
      auto-compaction-retention: 1m
      snapshot-count: 10000
      logger: zap
      log-level: warn
      """;

  /** A member, which takes clients on its address, and other members on the next port. */
  public record Member(String name, ListenAddress address) {
    /** Parses {@code NAME=HOST[:PORT]}. Fails with exit code 2 if it is malformed. */
    public static Member parse(String text) {
      String name = text.substring(0, Math.max(0, text.indexOf('=')));
      String place = text.substring(text.indexOf('=') + 1);
      return ListenAddress.parse(place)
          .or(() -> ListenAddress.parse(place + ":" + DEFAULT_PORT))
          .filter(address -> !NodeConfig.isWildcard(address.host()) && address.port() < 65_535)
          .filter(any -> name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,62}"))
          .map(address -> new Member(name, address))
          .orElseThrow(
              () ->
                  OperatorError.usage(
                      "MEMBER",
                      "'" + text + "'",
                      "NAME=HOST or NAME=HOST:PORT, as in m1=10.0.0.1"));
    }

    private String endpoint() {
      return "https://" + address;
    }

    private ListenAddress peerAddress() {
      return new ListenAddress(address.host(), address.port() + 1);
    }

    private boolean hasHostName() {
      return !InetAddresses.isInetAddress(address.host());
    }

    /** etcd listens only on IP addresses. */
    private ListenAddress listenOn(ListenAddress advertised) {
      return hasHostName() ? new ListenAddress("0.0.0.0", advertised.port()) : advertised;
    }
  }

  /**
   * Writes all files. A folder that was written before keeps its authority and the client's key, so
   * running members and signers accept the new certificates.
   *
   * @param joins whether a member without data will join a running etcd, or else found a new one
   */
  public void write(List<Member> members, boolean joins) throws IOException {
    requireUsable(members, joins);
    boolean isNew = Files.notExists(folder.resolve(AUTHORITY_KEY));
    if (isNew && joins) {
      throw OperatorError.usage(
          "--join needs the folder that was written for the running etcd, with its ca.key. Give that with --out.");
    }
    if (isNew) {
      createAuthority();
    }
    var authority =
        new CertificateAuthority(
            PemTls.readKey(pem(EtcdAccess.AUTHORITY), pem(AUTHORITY_KEY)), random);
    if (Files.notExists(folder.resolve(EtcdAccess.KEY))) {
      writePair(
          folder.resolve(EtcdAccess.CERTIFICATE),
          folder.resolve(EtcdAccess.KEY),
          authority.issueClient("adn signer"));
    }
    for (Member member : members) {
      Path own = folder.resolve(member.name());
      SyncedFiles.createPrivateDirectory(own);
      // A member is also a client: of the other members, and of itself for the JSON API.
      writePair(
          own.resolve("member.pem"),
          own.resolve("member.key"),
          authority.issueServer(member.name(), member.address().host()));
      writeFile(
          own.resolve(EtcdAccess.AUTHORITY),
          Files.readString(folder.resolve(EtcdAccess.AUTHORITY)));
      writeFile(own.resolve("etcd.yml"), formatSettings(member, members, joins));
    }
    writeFile(
        folder.resolve(EtcdAccess.ENDPOINTS),
        members.stream().map(one -> one.endpoint() + "\n").collect(joining()));
  }

  /** Returns the members whose addresses the folder's list lacks, or none if it has no list. */
  public List<Member> findUnlisted(List<Member> members) throws IOException {
    Path file = folder.resolve(EtcdAccess.ENDPOINTS);
    if (!Files.exists(file)) {
      return List.of();
    }
    List<String> listed = Files.readAllLines(file).stream().map(String::strip).toList();
    return members.stream().filter(one -> !listed.contains(one.endpoint())).toList();
  }

  private static void requireUsable(List<Member> members, boolean joins) {
    if (joins && members.size() != 3) {
      throw OperatorError.usage(
          "With --join, name all three members: the two that run, and the new one.");
    }
    if (members.size() != 1 && members.size() != 3) {
      throw OperatorError.usage(
          "Name one member or three. etcd needs a majority, so two members survive no more than one does.");
    }
    if (members.stream().map(Member::name).distinct().count() < members.size()
        || members.stream()
                .flatMap(one -> Stream.of(one.address(), one.peerAddress()))
                .distinct()
                .count()
            < 2L * members.size()) {
      throw OperatorError.usage(
          "Give each member a name and an address of its own. A member also uses the next port.");
    }
  }

  private void createAuthority() throws IOException {
    HomeFiles.requireAbsentOrEmpty(folder);
    SyncedFiles.createPrivateDirectory(folder);
    writePair(
        folder.resolve(EtcdAccess.AUTHORITY),
        folder.resolve(AUTHORITY_KEY),
        CertificateAuthority.create(random));
  }

  private static String formatSettings(Member member, List<Member> all, boolean joins) {
    return lenientFormat(
        SETTINGS,
        member.name(),
        member.listenOn(member.address()),
        member.address(),
        member.listenOn(member.peerAddress()),
        member.peerAddress(),
        all.stream().map(one -> one.name() + "=https://" + one.peerAddress()).collect(joining(",")),
        joins ? "existing" : "new");
  }

  /** The key comes last, because it marks the pair as complete. */
  private static void writePair(Path certificate, Path key, CertificateAuthority.Issued issued) {
    writeFile(certificate, issued.certificate());
    writeFile(key, issued.key());
  }

  private static void writeFile(Path file, String text) {
    AtomicFile.ownerOnly(file).replace(Bytes.utf8(text));
  }

  private PemTls.Source pem(String name) {
    return new PemTls.Source("--out", folder.resolve(name));
  }
}
