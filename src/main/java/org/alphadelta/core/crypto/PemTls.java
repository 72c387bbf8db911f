package org.alphadelta.core.crypto;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.text.UserText;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * TLS for the public HTTP port, its clients and those of etcd, from PEM files (RFC 7468). An
 * unusable file causes an {@link OperatorError} with exit code 2.
 *
 * @param fingerprint the SHA-256 hash of its own certificate
 * @param expiry the first end of validity in its chain
 */
public record PemTls(SSLContext context, Hash fingerprint, Instant expiry) {
  private static final int MAX_FILE_BYTES = 4 << 20;

  /** The key store exists only in memory, so its password protects nothing. */
  private static final String PASSWORD = "unused";

  /** A PEM file, and the setting that names it in error messages. */
  public record Source(String setting, Path file) {
    private OperatorError error(String problem) {
      return OperatorError.usage(setting + ": " + file + " " + problem);
    }
  }

  /**
   * Reads a server's certificate chain, own certificate first, and its key. The key is an
   * unencrypted RSA, EC or EdDSA key in PKCS #8, PKCS #1 or SEC 1 form.
   */
  public static PemTls loadServer(Source certificates, Source key) {
    return load(certificates, key, new TrustManager[0]);
  }

  /**
   * Returns TLS for a client that shows a certificate, and trusts only the file's authorities. The
   * first two files are read as by {@link #loadServer}. It expires with the last authority at the
   * latest.
   */
  public static PemTls mutualClient(Source certificates, Source key, Source authorities) {
    List<X509Certificate> trusted = readCertificates(authorities);
    PemTls own = load(certificates, key, trustOnly(trusted, authorities));
    Instant trustEnds = endsOf(trusted).max(Comparator.naturalOrder()).orElseThrow();
    return trustEnds.isBefore(own.expiry)
        ? new PemTls(own.context, own.fingerprint, trustEnds)
        : own;
  }

  private static Stream<Instant> endsOf(List<X509Certificate> certificates) {
    return certificates.stream().map(one -> one.getNotAfter().toInstant());
  }

  private static PemTls load(Source certificates, Source key, TrustManager[] trust) {
    List<X509Certificate> chain = readCertificates(certificates);
    X509Certificate own = chain.getFirst();
    PrivateKey secret = readMatchingKey(own, key, certificates.file());
    try {
      KeyStore store = emptyStore();
      store.setKeyEntry(
          "server", secret, PASSWORD.toCharArray(), chain.toArray(X509Certificate[]::new));
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, PASSWORD.toCharArray());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust, null);
      return new PemTls(
          context, fingerprint(own), endsOf(chain).min(Comparator.naturalOrder()).orElseThrow());
    } catch (GeneralSecurityException | IOException e) {
      throw certificates.error(
          "is not a certificate chain. Put the server's certificate first, then each issuer.");
    }
  }

  /** Returns a client context that trusts the file's certificates and Java's own authorities. */
  public static SSLContext clientTrusting(Source authorities) {
    List<X509Certificate> trusted = new ArrayList<>(readCertificates(authorities));
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init((KeyStore) null);
      trusted.addAll(
          List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has a trust store", e);
    }
    return clientContext(trustOnly(trusted, authorities));
  }

  private static TrustManager[] trustOnly(List<X509Certificate> trusted, Source authorities) {
    try {
      KeyStore store = emptyStore();
      for (X509Certificate certificate : trusted) {
        store.setCertificateEntry(fingerprint(certificate).hex(), certificate);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      return trust.getTrustManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw authorities.error("cannot be used: " + e.getMessage());
    }
  }

  /** Returns a client context that accepts only the certificate with this hash, for any host. */
  public static SSLContext clientPinnedTo(Hash fingerprint) {
    return clientContext(
        new ChainTrustManager() {
          @Override
          void check(X509Certificate[] chain) throws CertificateException {
            if (chain.length == 0 || !fingerprint(chain[0]).equals(fingerprint)) {
              throw new CertificateException(
                  "the certificate is not the one that the node has loaded");
            }
          }
        });
  }

  private static SSLContext clientContext(TrustManager... trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports TLS", e);
    }
  }

  static Hash fingerprint(X509Certificate certificate) throws CertificateException {
    return Sha256.plain(Bytes.of(certificate.getEncoded()));
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static List<X509Certificate> readCertificates(Source source) {
    List<X509Certificate> all = new ArrayList<>();
    for (Object block : readPemBlocks(source)) {
      if (block instanceof X509CertificateHolder holder) {
        try {
          InputStream encoded = new ByteArrayInputStream(holder.getEncoded());
          all.add(
              (X509Certificate)
                  CertificateFactory.getInstance("X.509").generateCertificate(encoded));
        } catch (CertificateException | IOException e) {
          throw source.error("has a malformed certificate. Copy the file again.");
        }
      }
    }
    if (all.isEmpty()) {
      throw source.error("has no certificate. Give a PEM file with a line BEGIN CERTIFICATE.");
    }
    return all;
  }

  /** Reads the key of a file's first certificate, as {@link #loadServer} does. */
  public static PrivateKey readKey(Source certificates, Source key) {
    return readMatchingKey(readCertificates(certificates).getFirst(), key, certificates.file());
  }

  private static PrivateKey readMatchingKey(
      X509Certificate certificate, Source source, Path chainFile) {
    PrivateKeyInfo info = readPrivateKey(source);
    String algorithm = certificate.getPublicKey().getAlgorithm();
    String mismatch =
        "is not the key of the first certificate in "
            + chainFile
            + ". Give the RSA, EC or EdDSA key for which that certificate was issued.";
    try {
      PrivateKey key =
          KeyFactory.getInstance(algorithm)
              .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
      Signature signature =
          Signature.getInstance(
              switch (algorithm) {
                case "RSA" -> "SHA256withRSA";
                case "EC" -> "SHA256withECDSA";
                default -> algorithm;
              });
      signature.initSign(key);
      signature.update((byte) 0);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update((byte) 0);
      if (!signature.verify(signed)) {
        throw source.error(mismatch);
      }
      return key;
    } catch (GeneralSecurityException | IOException e) {
      throw source.error(mismatch);
    }
  }

  private static PrivateKeyInfo readPrivateKey(Source source) {
    for (Object block : readPemBlocks(source)) {
      if (block instanceof PrivateKeyInfo info) {
        return info;
      }
      if (block instanceof PEMKeyPair pair) {
        return pair.getPrivateKeyInfo();
      }
      if (block instanceof PKCS8EncryptedPrivateKeyInfo || block instanceof PEMEncryptedKeyPair) {
        throw source.error("is encrypted. Decrypt it with 'openssl pkey -in FILE -out NEW'.");
      }
    }
    throw source.error("has no private key. Give a PEM file with a line BEGIN PRIVATE KEY.");
  }

  private static List<Object> readPemBlocks(Source source) {
    List<Object> blocks = new ArrayList<>();
    try (PEMParser parser = new PEMParser(new StringReader(readText(source)))) {
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        blocks.add(block);
      }
      return blocks;
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      throw source.error("is not a valid PEM file. Check that it was copied completely.");
    }
  }

  private static String readText(Source source) {
    try {
      // A chain that was joined from files has their byte order marks in the middle.
      return UserText.read(source.file(), MAX_FILE_BYTES).replace("\uFEFF", "");
    } catch (UserText.TooLarge e) {
      throw source.error(
          "has more than " + MAX_FILE_BYTES + " bytes. Give the path of a PEM file.");
    } catch (NoSuchFileException e) {
      throw source.error("does not exist. Give the path of a PEM file.").causedBy(e);
    } catch (AccessDeniedException e) {
      throw source.error("is not readable. Give this user permission to read it.").causedBy(e);
    } catch (IOException e) {
      throw source
          .error("cannot be read (" + e.getMessage() + "). Give the path of a PEM file.")
          .causedBy(e);
    }
  }
}
