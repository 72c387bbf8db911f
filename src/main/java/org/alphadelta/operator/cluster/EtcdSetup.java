package org.alphadelta.operator.cluster;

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
import org.alphadelta.core.text.UserText;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileStatus;

/**
 * The certificate authority of an etcd for one validator's signers. Its folder is an {@link
 * EtcdAccess}: a signer's own, or one that also has a folder for each member.
 *
 * <p>The certificates never expire, because nothing would renew them.
 */
public record EtcdSetup(Path folder, SecureRandom random) {
  private static final String AUTHORITY_KEY = "ca.key";
  static final int DEFAULT_PORT = 2379;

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

    String endpoint() {
      return "https://" + address;
    }

    String peerUrl() {
      return "https://" + peerAddress();
    }

    /** Returns its entry in {@code initial-cluster}. */
    String entry() {
      return name + "=" + peerUrl();
    }

    ListenAddress peerAddress() {
      return new ListenAddress(address.host(), address.port() + 1);
    }

    boolean hasHostName() {
      return !InetAddresses.isInetAddress(address.host());
    }

    /** etcd listens only on IP addresses. */
    ListenAddress listenOn(ListenAddress advertised) {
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
    if (!hasAuthorityKey()) {
      if (joins) {
        throw OperatorError.usage(
            "--join needs the folder that was written for the running etcd, with its ca.key. Give that with --out.");
      }
      HomeFiles.requireAbsentOrEmpty(folder);
      createAuthority();
    }
    var start =
        new MemberFolder.FirstStart(members.stream().map(Member::entry).toList(), !joins, random);
    for (Member member : members) {
      MemberFolder own = new MemberFolder(folder.resolve(member.name()));
      issueCertificate(member, own);
      own.writeSettings(member, start);
    }
    writeEndpoints(members.stream().map(Member::endpoint).toList());
  }

  /** Returns whether this folder can issue certificates. */
  public boolean hasAuthorityKey() {
    return FileStatus.exists(folder.resolve(AUTHORITY_KEY));
  }

  /** Lets another signer's folder issue certificates too, if this one can. */
  public void copyAuthorityKeyTo(Path target) throws IOException {
    if (hasAuthorityKey()) {
      writeFile(target.resolve(AUTHORITY_KEY), Files.readString(folder.resolve(AUTHORITY_KEY)));
    }
  }

  /** Writes a new authority and a client's certificate, in place of any earlier ones. */
  void createAuthority() throws IOException {
    SyncedFiles.createPrivateDirectory(folder);
    CertificateAuthority.Issued created = CertificateAuthority.create(random);
    AtomicFile.ownerOnly(folder.resolve(EtcdAccess.KEY)).delete();
    writePair(folder.resolve(EtcdAccess.AUTHORITY), folder.resolve(AUTHORITY_KEY), created);
  }

  /** Fails with exit code 2 if the authority's key is missing, or belongs to another one. */
  CertificateAuthority readAuthority() {
    if (!hasAuthorityKey()) {
      throw OperatorError.usage(
          "A new member needs a certificate. Copy ca.key to "
              + folder.resolve(AUTHORITY_KEY)
              + ", from another signer or from the folder that 'adn cluster etcd' has written.");
    }
    return new CertificateAuthority(
        PemTls.readKey(pem(EtcdAccess.AUTHORITY), pem(AUTHORITY_KEY)), random);
  }

  /** Writes a member's certificate, and the client's if that is missing. */
  void issueCertificate(Member member, MemberFolder own) throws IOException {
    CertificateAuthority authority = readAuthority();
    if (!FileStatus.exists(folder.resolve(EtcdAccess.KEY))) {
      writePair(
          folder.resolve(EtcdAccess.CERTIFICATE),
          folder.resolve(EtcdAccess.KEY),
          authority.issueClient("adn signer"));
    }
    SyncedFiles.createPrivateDirectory(own.root());
    // A member is also a client: of the other members, and of itself for the JSON API.
    writePair(
        own.root().resolve("member.pem"),
        own.root().resolve("member.key"),
        authority.issueServer(member.name(), member.address().host()));
    writeFile(
        own.root().resolve(EtcdAccess.AUTHORITY),
        Files.readString(folder.resolve(EtcdAccess.AUTHORITY)));
  }

  void writeEndpoints(List<String> urls) {
    writeFile(folder.resolve(EtcdAccess.ENDPOINTS), String.join("\n", urls) + "\n");
  }

  /** Returns the members whose addresses the folder's list lacks, or none if it has no list. */
  public List<Member> findUnlisted(List<Member> members) throws IOException {
    Path file = folder.resolve(EtcdAccess.ENDPOINTS);
    if (!Files.exists(file)) {
      return List.of();
    }
    List<String> listed =
        UserText.read(file, EtcdAccess.MAX_ENDPOINTS_BYTES).lines().map(String::strip).toList();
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

  /** The key comes last, because it marks the pair as complete. */
  private static void writePair(Path certificate, Path key, CertificateAuthority.Issued issued) {
    writeFile(certificate, issued.certificate());
    writeFile(key, issued.key());
  }

  private static void writeFile(Path file, String text) {
    AtomicFile.ownerOnly(file).replace(Bytes.utf8(text));
  }

  private PemTls.Source pem(String name) {
    return new PemTls.Source("etcd", folder.resolve(name));
  }
}
