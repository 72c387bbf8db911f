package org.alphadelta.operator.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.operator.cluster.EtcdSetup.Member;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;

/** The folder in which one member of etcd runs, with its settings, certificate and data. */
public record MemberFolder(Path root) {
  static final String SETTINGS_FILE = "etcd.yml";

  private static final int MAX_SETTINGS_BYTES = 64 * 1024;
  private static final int TOKEN_BYTES = 16;

  /** etcd 3.4.23 serves its JSON API by default only if it is started without a settings file. */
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
      initial-cluster-token: "%s"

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

      # A member keeps the requests since its last snapshot in memory.
      snapshot-count: 1000
      logger: zap
      log-level: warn
      """;

  /**
   * What a member does if it starts without data. With data, etcd ignores all of this.
   *
   * @param entries each member as {@code NAME=PEER_URL}
   * @param token etcd derives the ids of a new cluster and its members from it. With the same ids,
   *     a member of an earlier founding could overwrite the new one.
   */
  record FirstStart(List<String> entries, boolean founds, String token) {
    FirstStart(List<String> entries, boolean founds, SecureRandom random) {
      this(entries, founds, Bytes.random(TOKEN_BYTES, random).hex());
    }
  }

  void writeSettings(Member member, FirstStart start) {
    settings().replace(formatSettings(member, start));
  }

  /**
   * Writes settings that name no other member, so that a start without data fails. Otherwise a
   * member that has lost its disk would return under its old id, without what it has promised.
   */
  void forbidStartWithoutData(Member member) {
    writeSettings(member, new FirstStart(List.of(member.entry()), false, "unused"));
  }

  /** Returns whether the settings let a member without data join others. */
  boolean isJoining() {
    return findValue("initial-cluster: (.*,.*)").isPresent();
  }

  static Bytes formatSettings(Member member, FirstStart start) {
    return Bytes.utf8(
        lenientFormat(
            SETTINGS,
            member.name(),
            member.listenOn(member.address()),
            member.address(),
            member.listenOn(member.peerAddress()),
            member.peerAddress(),
            String.join(",", start.entries()),
            start.founds() ? "new" : "existing",
            start.token()));
  }

  /** Returns the member that the settings describe, if there are any. */
  Optional<Member> findMember() {
    Optional<ListenAddress> address =
        findValue("advertise-client-urls: https://(.*)").flatMap(ListenAddress::parse);
    return findValue("name: \"(.*)\"").flatMap(name -> address.map(at -> new Member(name, at)));
  }

  private Optional<String> findValue(String line) {
    Pattern pattern = Pattern.compile("(?m)^" + line + "$");
    return settings()
        .read(MAX_SETTINGS_BYTES)
        .flatMap(text -> pattern.matcher(text.utf8()).results().findFirst())
        .map(found -> found.group(1));
  }

  AtomicFile settings() {
    return AtomicFile.ownerOnly(root.resolve(SETTINGS_FILE));
  }

  boolean hasData() {
    return data("member/wal").containsAnyFile();
  }

  /** Keeps the data of the previous member as evidence, in place of any older. */
  void setDataAside() {
    if (hasData()) {
      data("former-member").delete();
      data("member").moveTo(data("former-member").root());
    }
    data("member").delete();
  }

  private FileTree data(String name) {
    return new FileTree(new FileDisk(), root.resolve("data").resolve(name));
  }
}
