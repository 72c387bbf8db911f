package org.alphadelta.operator.cluster;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.stream.Collectors.joining;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.storage.disk.AtomicFile;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * Writes the settings and certificates of an etcd for one validator's signers. The folder itself is
 * an {@link EtcdAccess}, and has a folder for each member.
 *
 * <p>The certificates never expire, because nothing would renew them. To replace them, write a new
 * folder.
 */
public record EtcdSetup(Path folder, SecureRandom random) {
  private static final String AUTHORITY_KEY = "ca.key";
  private static final X500Name AUTHORITY = new X500Name("CN=adn etcd authority");
  private static final int DEFAULT_PORT = 2379;
  private static final int SERIAL_BITS = 127;
  private static final Date NOT_BEFORE = Date.from(Instant.parse("2020-01-01T00:00:00Z"));
  private static final Date NOT_AFTER = Date.from(Instant.parse("9999-12-31T23:59:59Z"));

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
    requireUsable(members);
    boolean isNew = Files.notExists(folder.resolve(AUTHORITY_KEY));
    if (isNew && joins) {
      throw OperatorError.usage(
          "--join needs the folder that was written for the running etcd, with its ca.key. Give that with --out.");
    }
    try {
      if (isNew) {
        createAuthority();
      }
      PrivateKey authority = PemTls.readKey(pem(EtcdAccess.AUTHORITY), pem(AUTHORITY_KEY));
      for (Member member : members) {
        writeMember(member, authority);
        writeFile(
            folder.resolve(member.name()).resolve("etcd.yml"),
            formatSettings(member, members, joins));
      }
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("every JDK supports ECDSA on P-256", e);
    }
    writeFile(
        folder.resolve(EtcdAccess.ENDPOINTS),
        members.stream().map(one -> "https://" + one.address() + "\n").collect(joining()));
  }

  private static void requireUsable(List<Member> members) {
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

  /** The authority's key comes last, because it marks the other files as complete. */
  private void createAuthority()
      throws IOException, GeneralSecurityException, OperatorCreationException {
    HomeFiles.requireAbsentOrEmpty(folder);
    SyncedFiles.createPrivateDirectory(folder);
    KeyPair authority = generateKey();
    writeCertificate(
        folder.resolve(EtcdAccess.AUTHORITY),
        describe(AUTHORITY, authority)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)),
        authority.getPrivate());
    KeyPair client = generateKey();
    writeCertificate(
        folder.resolve(EtcdAccess.CERTIFICATE),
        describe(new X500Name("CN=adn signer"), client)
            .addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)),
        authority.getPrivate());
    writeKey(folder.resolve(EtcdAccess.KEY), client);
    writeKey(folder.resolve(AUTHORITY_KEY), authority);
  }

  /** A member is also a client: of the other members, and of itself for the JSON API. */
  private void writeMember(Member member, PrivateKey authority)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    Path own = folder.resolve(member.name());
    SyncedFiles.createPrivateDirectory(own);
    KeyPair key = generateKey();
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    var host =
        new GeneralName(
            member.hasHostName() ? GeneralName.dNSName : GeneralName.iPAddress,
            member.address().host());
    writeCertificate(
        own.resolve("member.pem"),
        describe(new X500Name("CN=" + member.name()), key)
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(host)),
        authority);
    writeKey(own.resolve("member.key"), key);
    writeFile(
        own.resolve(EtcdAccess.AUTHORITY), Files.readString(folder.resolve(EtcdAccess.AUTHORITY)));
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

  private KeyPair generateKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), random);
    return generator.generateKeyPair();
  }

  private X509v3CertificateBuilder describe(X500Name subject, KeyPair key) {
    BigInteger serial = new BigInteger(SERIAL_BITS, random).add(BigInteger.ONE);
    return new JcaX509v3CertificateBuilder(
        AUTHORITY, serial, NOT_BEFORE, NOT_AFTER, subject, key.getPublic());
  }

  private static void writeCertificate(
      Path file, X509v3CertificateBuilder content, PrivateKey authority)
      throws IOException, OperatorCreationException {
    var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(authority);
    writePem(file, "CERTIFICATE", content.build(signer).getEncoded());
  }

  private static void writeKey(Path file, KeyPair key) throws IOException {
    writePem(file, "PRIVATE KEY", key.getPrivate().getEncoded());
  }

  private static void writePem(Path file, String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter out = new PemWriter(text)) {
      out.writeObject(new PemObject(type, content));
    }
    writeFile(file, text.toString());
  }

  private static void writeFile(Path file, String text) {
    AtomicFile.ownerOnly(file).replace(Bytes.utf8(text));
  }

  private PemTls.Source pem(String name) {
    return new PemTls.Source("--out", folder.resolve(name));
  }
}
