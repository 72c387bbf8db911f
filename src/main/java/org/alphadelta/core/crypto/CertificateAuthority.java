package org.alphadelta.core.crypto;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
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
 * A private authority that issues X.509 certificates for mutual TLS, with ECDSA keys on P-256. They
 * never expire, because nothing would renew them.
 */
public record CertificateAuthority(PrivateKey key, SecureRandom random) {
  private static final X500Name ISSUER = new X500Name("CN=adn authority");
  private static final int SERIAL_BITS = 127;

  /** A certificate and its unencrypted private key, both as PEM text (RFC 7468). */
  public record Issued(String certificate, String key) {
    @Override
    public String toString() {
      return certificate;
    }
  }

  /** Returns the files of a new authority, whose key {@link PemTls#readKey} reads. */
  public static Issued create(SecureRandom random) throws IOException {
    KeyPair pair = generateKey(random);
    return new CertificateAuthority(pair.getPrivate(), random)
        .issue(
            ISSUER,
            pair,
            List.of(
                Extension.create(Extension.basicConstraints, true, new BasicConstraints(0)),
                Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))));
  }

  /** Issues a certificate that only a client can use. */
  public Issued issueClient(String name) throws IOException {
    return issue(
        new X500Name("CN=" + name),
        generateKey(random),
        List.of(describePurposes(KeyPurposeId.id_kp_clientAuth)));
  }

  /**
   * Issues a certificate for a server that is also a client. {@code host} is a name or an address.
   */
  public Issued issueServer(String name, String host) throws IOException {
    int kind = InetAddresses.isInetAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName;
    return issue(
        new X500Name("CN=" + name),
        generateKey(random),
        List.of(
            describePurposes(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
            Extension.create(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(kind, host)))));
  }

  private static Extension describePurposes(KeyPurposeId... purposes) throws IOException {
    return Extension.create(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
  }

  private Issued issue(X500Name subject, KeyPair pair, List<Extension> extensions)
      throws IOException {
    X509v3CertificateBuilder content =
        new JcaX509v3CertificateBuilder(
            ISSUER,
            new BigInteger(SERIAL_BITS, random).add(BigInteger.ONE),
            NodeCertificate.NOT_BEFORE,
            NodeCertificate.NOT_AFTER,
            subject,
            pair.getPublic());
    for (Extension extension : extensions) {
      content.addExtension(extension);
    }
    try {
      var signer =
          new JcaContentSignerBuilder("SHA256withECDSA").setSecureRandom(random).build(key);
      return new Issued(
          toPem("CERTIFICATE", content.build(signer).getEncoded()),
          toPem("PRIVATE KEY", pair.getPrivate().getEncoded()));
    } catch (OperatorCreationException e) {
      throw new IOException("the authority's key is no ECDSA key", e);
    }
  }

  private static KeyPair generateKey(SecureRandom random) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has the curve P-256", e);
    }
  }

  private static String toPem(String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter out = new PemWriter(text)) {
      out.writeObject(new PemObject(type, content));
    }
    return text.toString();
  }
}
